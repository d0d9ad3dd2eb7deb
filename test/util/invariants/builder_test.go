// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strconv"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	key  = "work-item:u1:status:Overdue:1:ops"
	body = `{"id":"1"}`
)

// historyBuilder builds a history one write at a time.
type historyBuilder struct {
	t       *testing.T
	start   time.Time
	rv      uint64
	history *history
	world   World

	item     *v1alpha1.WorkItem
	outbox   *v1alpha1.NotificationOutbox
	lease    *coordinationv1.Lease
	provider *v1alpha1.NotificationProvider
}

func newHistoryBuilder(t *testing.T) *historyBuilder {
	t.Helper()
	s := &historyBuilder{t: t, start: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC), history: newHistory()}
	s.world.Effects = map[string]int{}
	s.item = wrappers.MakeWorkItem("report", "").UID("u1").Notify("ops").Phase(v1alpha1.PhaseOpen).Obj()
	sum := sha256.Sum256([]byte(body))
	s.outbox = wrappers.MakeOutbox("report-overdue", "").Spec(v1alpha1.NotificationOutboxSpec{
		WorkItemRef: v1alpha1.WorkItemReference{Name: "report", UID: "u1"}, Transition: v1alpha1.TransitionOverdue, Occurrence: 1,
		ProviderName: "ops", IdempotencyKey: key, Payload: v1alpha1.Payload{Body: body}, PayloadDigest: "sha256:" + hex.EncodeToString(sum[:]),
	}).Obj()
	s.outbox.UID = "u2"
	s.lease = wrappers.MakeLease("report-overdue", "").Owner("report-overdue", "u2").Obj()
	s.provider = wrappers.MakeProvider("ops", "").Keyed(24 * time.Hour).Obj()
	return s
}

func (s *historyBuilder) at(seconds float64) time.Time {
	return s.start.Add(time.Duration(seconds * float64(time.Second)))
}

// write commits the current state of an object.
func (s *historyBuilder) write(obj client.Object) {
	s.t.Helper()
	s.rv++
	obj.SetResourceVersion(strconv.FormatUint(s.rv, 10))
	copied, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		s.t.Fatalf("%T is not an object", obj)
	}
	if err := s.history.add(copied, false); err != nil {
		s.t.Fatal(err)
	}
}

// commitOverdue commits the transition with its intent.
func (s *historyBuilder) commitOverdue() {
	s.t.Helper()
	s.item.Status.Phase, s.item.Status.Occurrence = v1alpha1.PhaseOverdue, 1
	s.item.Status.Notifications = []v1alpha1.Intent{{
		OutboxName: s.outbox.Name, IdempotencyKey: key, Transition: v1alpha1.TransitionOverdue, Occurrence: 1,
		ProviderName: "ops", Phase: v1alpha1.NotificationRecorded,
	}}
	s.write(s.item)
}

// acquireClaim acquires the claim for five seconds.
func (s *historyBuilder) acquireClaim(holder string, at float64) {
	s.t.Helper()
	s.lease.Spec = coordinationv1.LeaseSpec{
		HolderIdentity: &holder, LeaseDurationSeconds: new(int32(5)),
		AcquireTime: &metav1.MicroTime{Time: s.at(at)}, RenewTime: &metav1.MicroTime{Time: s.at(at)},
	}
	s.write(s.lease)
}

func (s *historyBuilder) addRequest(holder string, at float64, effects int) {
	nth := len(s.world.Calls) + 1
	s.world.Calls = append(s.world.Calls, deliverytest.Call{
		Time: s.at(at), Key: key, Body: []byte(body), Header: http.Header{"User-Agent": {holder}}, NthForKey: nth,
	})
	s.world.Effects[key] += effects
}

// beginSecondAttempt counts the second attempt.
func (s *historyBuilder) beginSecondAttempt(holder string, at float64) {
	s.t.Helper()
	const number = 2
	s.outbox.Status.Attempts = number
	s.outbox.Status.LastAttempt = &v1alpha1.Attempt{Number: number, Holder: holder, StartTime: &metav1.Time{Time: s.at(at)}}
	s.write(s.outbox)
}

// recordOutcome records the outcome of an attempt.
func (s *historyBuilder) recordOutcome(holder string, number int32, outcome v1alpha1.AttemptOutcome, phase v1alpha1.OutboxPhase) {
	s.t.Helper()
	a := v1alpha1.Attempt{Number: number, Holder: holder, StartTime: &metav1.Time{Time: s.at(0)}, Outcome: outcome}
	st := &s.outbox.Status
	st.Attempts, st.LastAttempt, st.Phase, st.Guarantee = number, &a, phase, v1alpha1.GuaranteeEffectivelyOnce
	st.History = append(st.History, a)
	s.write(s.outbox)
}

func (s *historyBuilder) report(phase v1alpha1.NotificationPhase, reason string) {
	s.t.Helper()
	s.item.Status.Notifications[0].Phase, s.item.Status.Notifications[0].Reason = phase, reason
	s.write(s.item)
}

// runFirstAttempt builds the history up to the outcome of the first attempt.
func (s *historyBuilder) runFirstAttempt(outcome v1alpha1.AttemptOutcome, phase v1alpha1.OutboxPhase, effects int) {
	s.t.Helper()
	s.write(s.provider)
	s.write(s.item)
	s.commitOverdue()
	s.write(s.outbox)
	s.acquireClaim("a", 1)
	s.addRequest("a", 1.1, effects)
	s.recordOutcome("a", 1, outcome, phase)
}

// replaceOutboxUID makes later writes of the outbox belong to a different object.
func (s *historyBuilder) replaceOutboxUID(uid types.UID) { s.outbox.UID = uid }

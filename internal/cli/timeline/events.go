// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
)

// eventTimeTolerance is how far the time of an Event may be from that of the write that it tells of:
// it is recorded afterwards, and most other times are in whole seconds.
const eventTimeTolerance = 5 * time.Second

func isNear(a, b metav1.Time) bool { return a.Sub(b.Time).Abs() <= eventTimeTolerance }

// addEvents tells of what only an Event still knows: former phases, what a replay has undone,
// outcomes that came too late, decisions that were refused.
func (t *builder) addEvents() {
	for i := range t.Events {
		ev := &t.Events[i]
		label := ""
		if ob := t.Outbox(ev.InvolvedObject.Name); ob != nil && ob.UID == ev.InvolvedObject.UID {
			label = snapshot.Label(ob.Spec.IdempotencyKey)
		}
		if t.hasFactForEvent(ev, label) {
			continue
		}
		t.addFact(Fact{
			Time: snapshot.TimeOf(ev), What: What(ev.Reason), Notification: label, Detail: truncateMessage(ev.Message),
			By:     strings.TrimPrefix(ev.ReportingInstance, ev.ReportingController+"-"),
			Source: Source{Kind: snapshot.KindEvent, Name: ev.Name},
		})
	}
}

// hasFactForEvent tells whether an object has told already what an Event says.
func (t *builder) hasFactForEvent(ev *corev1.Event, label string) bool {
	for _, f := range t.facts {
		if f.What == What(ev.Reason) && f.Notification == label && isNear(f.Time, snapshot.TimeOf(ev)) {
			return true
		}
	}
	return false
}

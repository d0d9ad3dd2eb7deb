// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// eventTimeTolerance is the maximum difference between an Event and the write it reports. Events are recorded after the
// write, and most other timestamps are truncated to seconds.
const eventTimeTolerance = 5 * time.Second

func isNear(a, b metav1.Time) bool { return a.Sub(b.Time).Abs() <= eventTimeTolerance }

// addEvents adds facts that only Events record: earlier phases, results undone by a replay, late outcomes and rejected
// decisions.
func (t *builder) addEvents() {
	for i := range t.Events {
		ev := &t.Events[i]
		label := ""
		if ob := t.Outbox(ev.InvolvedObject.Name); ob != nil && ob.UID == ev.InvolvedObject.UID {
			label = snapshot.NotificationLabel(ob.Spec.IdempotencyKey)
		}
		if t.hasFactForEvent(ev, label) {
			continue
		}
		t.addFact(Fact{
			Time:         snapshot.EventTime(ev),
			What:         FactType(ev.Reason),
			Notification: label,
			Detail:       apiutil.Shorten(ev.Message, maxMessageLength),
			By:           strings.TrimPrefix(ev.ReportingInstance, ev.ReportingController+"-"),
			Source:       Source{Kind: snapshot.KindEvent, Name: ev.Name},
		})
	}
}

// hasFactForEvent reports whether an Event duplicates an existing fact.
func (t *builder) hasFactForEvent(ev *corev1.Event, label string) bool {
	return slices.ContainsFunc(t.facts, func(f Fact) bool {
		return f.What == FactType(ev.Reason) && f.Notification == label && isNear(f.Time, snapshot.EventTime(ev))
	})
}

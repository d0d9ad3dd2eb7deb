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

// nearby is how far the time of an Event may be from that of the write that it tells of:
// it is recorded afterwards, and most other times are in whole seconds.
const nearby = 5 * time.Second

func near(a, b metav1.Time) bool { return a.Sub(b.Time).Abs() <= nearby }

// events tells of what only an Event still knows: former phases, what a replay has undone,
// outcomes that came too late, decisions that were refused.
func (t *teller) events() {
	for i := range t.Events {
		ev := &t.Events[i]
		about := ""
		if ob := t.Outbox(ev.InvolvedObject.Name); ob != nil && ob.UID == ev.InvolvedObject.UID {
			about = snapshot.Label(ob.Spec.IdempotencyKey)
		}
		if t.known(ev, about) {
			continue
		}
		t.tell(Fact{
			Time: snapshot.TimeOf(ev), What: What(ev.Reason), Notification: about, Detail: shorten(ev.Message),
			By:     strings.TrimPrefix(ev.ReportingInstance, ev.ReportingController+"-"),
			Source: Source{Kind: snapshot.KindEvent, Name: ev.Name},
		})
	}
}

// known tells whether an object has told already what an Event says.
func (t *teller) known(ev *corev1.Event, about string) bool {
	for _, f := range t.facts {
		if f.What == What(ev.Reason) && f.Notification == about && near(f.Time, snapshot.TimeOf(ev)) {
			return true
		}
	}
	return false
}

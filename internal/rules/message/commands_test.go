// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

func TestCommandsNameTheDeadline(t *testing.T) {
	t.Parallel()
	at := func(offset time.Duration) *metav1.Time { return &metav1.Time{Time: noon.Add(offset)} }
	for name, tc := range map[string]struct {
		due, snoozed *metav1.Time
		transition   v1alpha1.Transition
		want         string
	}{
		"overdue":                     {at(-time.Hour), nil, v1alpha1.TransitionOverdue, "2026-12-01T11:00:00Z"},
		"after a snooze":              {at(-3 * time.Hour), at(-time.Hour), v1alpha1.TransitionOverdue, "2026-12-01T09:00:00Z"},
		"moved to another past time":  {at(-time.Minute), nil, v1alpha1.TransitionRepeated, "2026-12-01T11:59:00Z"},
		"moved to the following year": {at(365 * 24 * time.Hour), nil, v1alpha1.TransitionOverdue, "2026-12-01T11:00:00Z"},
	} {
		item, in := newOverdueItem()
		item.Spec.DueTime, item.Spec.SnoozedUntil, item.Status.OccurrenceTime, in.Transition = tc.due, tc.snoozed, at(0), tc.transition
		want := []message.Action{
			{Label: "Acknowledge", Command: "kubectl workitem ack renew -n ops --due " + tc.want + " --for 24h"},
			{Label: "Snooze", Command: "kubectl workitem snooze renew -n ops --due " + tc.want + " --for 2h"},
			{Label: "Mark as done", Command: "kubectl workitem complete renew -n ops --due " + tc.want},
		}
		if diff := cmp.Diff(want, message.NewEvent(item, in).Notice().Actions); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

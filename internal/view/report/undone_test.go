// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestUndoneCompletionOfAFormerDueTimeDoesNotCount(t *testing.T) {
	t.Parallel()
	const former, current = "2026-03-10", "2027-09-01"
	byUser := newStory("x", former).edit("2026-03-01", func(item *v1alpha1.WorkItem) {
		deadline.Reschedule(item, metaAt(current), at("2026-03-01"))
		deadline.Attribute(item, v1alpha1.ActionRescheduled, deadline.Author{By: "bob", Time: at("2026-03-01")})
	})
	for name, s := range map[string]story{"user": byUser, "manifest": newStory("x", former).move("2026-03-01", current)} {
		want := summarizeDeadlines(newReport(t, "", s))
		s.edit("2026-03-02", func(item *v1alpha1.WorkItem) {
			deadline.Complete(item, metaAt(former), deadline.Author{By: "ada", Time: at("2026-03-02")})
		})
		s.reopen(func(item *v1alpha1.WorkItem) {
			item.Spec.State = v1alpha1.StateActive
			item.Spec.Completion = nil
		})
		if diff := cmp.Diff(want, summarizeDeadlines(newReport(t, "", s))); diff != "" {
			t.Errorf("moved by a %s (-want +got):\n%s", name, diff)
		}
	}
}

func TestRenewalThatIsUndoneAfterAZoneChangeDoesNotCount(t *testing.T) {
	t.Parallel()
	take := func(s story, when string, a action.Action) {
		s.edit(when, func(item *v1alpha1.WorkItem) {
			request := action.Request{Action: a, Actor: action.User{Name: "ada"}, SeenDue: deadline.CurrentDueTime(item), Time: at(when)}
			item.Spec = *action.Apply(item, request).Spec
		})
	}
	for _, zone := range []string{"Pacific/Auckland", "Pacific/Pago_Pago"} {
		s := newStory("x", "").edit("2026-01-01", func(item *v1alpha1.WorkItem) {
			item.Spec.DueDate = "2026-03-10"
			item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
		})
		take(s, "2026-03-01", action.Complete{})
		s.edit("2026-03-02", func(item *v1alpha1.WorkItem) { item.Spec.TimeZone = zone })
		take(s, "2026-03-03", action.Reopen{})
		if got := summarizeDeadlines(newReport(t, "", s)); len(got) != 1 || !strings.Contains(got[0], "Overdue") {
			t.Errorf("%s: got %q, want only the overdue deadline", zone, got)
		}
	}
}

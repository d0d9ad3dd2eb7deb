// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// extend reschedules the item as the plugin and the board do.
func (s story) extend(when, due string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		deadline.Reschedule(item, metaAt(due), at(when))
		deadline.Attribute(item, v1alpha1.ActionRescheduled, deadline.Author{By: "bob", Time: at(when)})
	})
}

// completeFor runs the command from a message that names a due time.
func (s story) completeFor(when, due string) story {
	return s.edit(when, func(item *v1alpha1.WorkItem) {
		deadline.Complete(item, metaAt(due), deadline.Author{By: "ada", Time: at(when)})
	})
}

func TestWorkThatWasCompletedForItsFormerDateTooHasOneCompletedRow(t *testing.T) {
	t.Parallel()
	const first = "2026-03-10"
	once := func() story { return newStory("x", first) }
	monthly := func() story {
		return once().edit("2026-02-01", func(item *v1alpha1.WorkItem) { item.Spec.Renewal = &v1alpha1.Renewal{Every: "1mo"} })
	}
	const done = " CompletedOnTime ada"
	for name, tc := range map[string]struct {
		story story
		want  []string
	}{
		"an extension": {
			once().extend("2026-03-01", "2026-03-15").completeFor("2026-03-02", first).completeFor("2026-03-02", "2026-03-15"),
			[]string{"03-15" + done},
		},
		"a long extension": {
			once().extend("2026-03-01", "2026-09-15").completeFor("2026-03-02", first).completeFor("2026-03-03", "2026-09-15"),
			[]string{"09-15" + done},
		},
		"two extensions, and both old messages": {
			once().extend("2026-03-01", "2026-03-15").extend("2026-03-02", "2026-03-20").
				completeFor("2026-03-03", first).completeFor("2026-03-04", "2026-03-15").completeFor("2026-03-05", "2026-03-20"),
			[]string{"03-20" + done},
		},
		"a second extension between the completions": {
			once().extend("2026-03-01", "2026-03-15").completeFor("2026-03-02", first).
				extend("2026-03-03", "2026-03-20").completeFor("2026-03-05", "2026-03-20"),
			[]string{"03-20" + done},
		},
		"a manifest's correction": {
			monthly().move("2026-03-01", "2026-03-15").completeFor("2026-03-02", first).completeFor("2026-03-02", "2026-03-15"),
			[]string{"03-15" + done},
		},
		"only the former date is completed": {
			once().extend("2026-03-01", "2027-09-15").completeFor("2026-03-02", first),
			[]string{"03-10" + done, "09-15 Open"},
		},
		"completed before the move": {
			monthly().completeFor("2026-03-01", first).move("2026-03-02", "2026-03-15").completeFor("2026-03-03", "2026-03-15"),
			[]string{"03-10" + done, "03-15" + done},
		},
		"a manifest's next deadline": {
			monthly().move("2026-03-01", "2026-04-10").completeFor("2026-03-02", first).completeFor("2026-03-03", "2026-04-10"),
			[]string{"03-10" + done, "04-10" + done},
		},
		"a user's next deadline, completed in its own time": {
			monthly().extend("2026-03-01", "2026-04-10").completeFor("2026-03-09", first).completeFor("2026-04-05", "2026-04-10"),
			[]string{"03-10" + done, "04-10" + done},
		},
		"months between the completions": {
			once().extend("2026-03-01", "2026-09-15").completeFor("2026-03-02", first).completeFor("2026-09-10", "2026-09-15"),
			[]string{"03-10" + done, "09-15" + done},
		},
	} {
		if diff := cmp.Diff(tc.want, summarizeDeadlines(newReport(t, "", tc.story))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

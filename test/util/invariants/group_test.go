// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestMembersOfGroupedRequestsAreChecked(t *testing.T) {
	t.Parallel()
	const list = "2 work items are overdue\nOverdue: Report https://example.com/a/1\nOverdue: Invoice"
	entry := &v1alpha1.GroupEntry{Headline: "Overdue: Report", AnswerURL: "https://example.com/a/1"}
	for name, c := range map[string]struct {
		entry           *v1alpha1.GroupEntry
		message, holder string
		effects         int
		want            string
	}{
		"a valid member":           {entry, list, "a", 1, ""},
		"another headline":         {entry, strings.Replace(list, "Report", "Review", 1), "a", 1, "I4: "},
		"another link":             {entry, strings.Replace(list, "/a/1", "/a/2", 1), "a", 1, "I4: "},
		"a member without entry":   {nil, list, "a", 1, "I4: "},
		"a member without a claim": {entry, list, "b", 1, "I5: "},
		"an invisible repeat":      {entry, list, "a", 2, "I12: "},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newHistoryBuilder(t)
			s.outbox.Spec.Payload.Entry = c.entry
			s.runFirstAttempt(accepted, sent, c.effects)
			s.report(v1alpha1.NotificationSent, "")
			s.world.Calls, s.world.GroupedCalls = nil, s.world.Calls
			s.world.GroupedCalls[0].Body = []byte(c.message)
			s.world.GroupedCalls[0].Header.Set("User-Agent", c.holder)
			violations := findViolations(s.history, s.world)
			if c.want == "" && len(violations) > 0 {
				t.Errorf("violations = %q, want none", violations)
			}
			if c.want != "" && !slices.ContainsFunc(violations, func(line string) bool { return strings.HasPrefix(line, c.want) }) {
				t.Errorf("violations = %q, want one that begins with %q", violations, c.want)
			}
		})
	}
}

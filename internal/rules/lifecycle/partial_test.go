// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// countRemindersByMove moves a due time that is 25 days away, and returns how many reminders each move sends. The first
// number is for the item's creation. Every attempt has the given result.
func countRemindersByMove(result outcome.Result, offsets []time.Duration) []int {
	start := noon.AddDate(0, 0, 25)
	item := wrappers.MakeWorkItem("renew", "ops").Due(start).Notify(team).Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}}
	s := stage.New(noon, item, wrappers.MakeProvider(team, "ops").Obj())
	var counts []int
	for _, offset := range slices.Concat([]time.Duration{0}, offsets) {
		before := len(s.Outboxes)
		s.AdvanceTime(time.Hour).UpdateSpec(wrappers.Due(start.Add(offset))).Reconcile()
		s.AdvanceTime(time.Minute).Reconcile()
		added := len(s.Outboxes) - before
		if added > 0 {
			s.RunAttempt("a", team, result, 0).Reconcile()
		}
		counts = append(counts, added)
	}
	return counts
}

func TestOneDeadAddressRepeatsNoReminderWhenTheDateMoves(t *testing.T) {
	t.Parallel()
	const twoDays = 48 * time.Hour
	for name, tc := range map[string]struct {
		offsets []time.Duration
		want    []int
	}{
		"later":          {[]time.Duration{time.Hour, 2 * time.Hour, twoDays}, []int{1, 0, 0, 0}},
		"earlier":        {[]time.Duration{-time.Hour, -2 * time.Hour}, []int{1, 0, 0}},
		"an earlier day": {[]time.Duration{-twoDays, -twoDays + time.Hour}, []int{1, 1, 0}},
		"away and back":  {[]time.Duration{-twoDays, 0, -twoDays, 0}, []int{1, 1, 0, 0, 0}},
	} {
		delivered := countRemindersByMove(httpcall.FromStatus(200), tc.offsets)
		partial := countRemindersByMove(stage.PartialResult(outcome.RecipientRejected), tc.offsets)
		if !slices.Equal(delivered, tc.want) || !slices.Equal(partial, tc.want) {
			t.Errorf("%s: got the reminders %v, and %v with a dead address, want %v", name, delivered, partial, tc.want)
		}
	}
}

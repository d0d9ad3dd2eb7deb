// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSchedule_EndsWithAnExclusionAlthoughItMovesDueTimes(t *testing.T) {
	t.Parallel()
	for policy, days := range map[v1alpha1.ExclusionPolicy][]string{
		v1alpha1.ExclusionNextWorkingDay:     {"0120", "0222", "0322", "0420", "0520", "0621"},
		v1alpha1.ExclusionPreviousWorkingDay: {"0120", "0219", "0319", "0420", "0520", "0618"},
	} {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			p := newSteppedPlanner(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Schedule, s.Digest = "0 9 20 * *", nil })
			editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) {
				s.Schedule, s.Recurrence = "", &v1alpha1.Recurrence{
					Cron: s.Schedule, Exclude: []v1alpha1.ExcludedDate{"SAT-SUN", "2021-07-01/2099-12-31"}, OnExcluded: policy,
				}
			})
			for month := time.January; month <= time.December; month++ {
				p.expectReady(time.Date(2021, month, 1, 12, 0, 0, 0, time.UTC))
			}
			var want []string
			for _, day := range days {
				want = append(want, "review-2021"+day+"t0900")
			}
			if got := itemNames(env); !slices.Equal(got, want) {
				t.Errorf("got the items %v, want %v", got, want)
			}
			awaitSchedule(env, "review", "no due time is left", func(st *v1alpha1.WorkItemScheduleStatus) bool { return st.NextDueTime == nil })
		})
	}
}

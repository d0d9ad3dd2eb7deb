// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSchedule_RepairCatchesUpAsAfterAnOutage(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	p := newSteppedPlanner(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Digest = nil })
	p.expectReady(dueOn(1))
	var working string
	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { working, s.Schedule = s.Schedule, "0 9 * * MOM" })
	p.expectStalled(dueOn(1).Add(time.Hour), v1alpha1.ReasonScheduleInvalid, "MOM")
	p.reconcileAt(dueOn(3))

	editReviewSchedule(env, func(s *v1alpha1.WorkItemScheduleSpec) { s.Schedule = working })
	missed := meta.FindStatusCondition(p.reconcileAt(dueOn(3).Add(time.Hour)), v1alpha1.ConditionMissedTimes)

	if got, want := itemNames(env), []string{nameOn(1), nameOn(3)}; !slices.Equal(got, want) {
		t.Errorf("got the items %v, want %v", got, want)
	}
	if missed == nil || !strings.Contains(missed.Message, "2021-01-02T09:00:00Z") {
		t.Errorf("got %+v, want MissedTimes for 2 January", missed)
	}
}

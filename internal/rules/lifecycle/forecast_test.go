// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The forecast is compared with what the simulated controller then records.
func TestForecastMatchesWhatTheControllerDoes(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		due := noon.Add(time.Duration(rapid.IntRange(-120, 120).Draw(t, "due")) * time.Minute)
		w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(due).Obj(), "p0", "p1", "p2", "never")
		w.capabilities = lifecycle.Providers{"p0": pagerCapabilities, "p1": chatCapabilities}
		spec := &w.item.Spec
		spec.Notify, spec.Escalations = genTargets(t, 1), genSteps(t)
		spec.Reminders = []v1alpha1.Reminder{{Before: "90m"}, {Before: "10m"}}
		spec.RepeatEvery = rapid.SampledFrom([]string{"", "20m", "1h"}).Draw(t, "repeat")
		if rapid.Bool().Draw(t, "acknowledged") {
			spec.Acknowledgement = &v1alpha1.Acknowledgement{
				UID: w.item.UID, Phase: v1alpha1.PhaseOverdue, Occurrence: 1, DueTime: deadline.CurrentDueTime(w.item),
				Time: metaTime(noon), Until: metaTime(noon.Add(150 * time.Minute)),
			}
		}
		got := slices.Collect(lifecycle.Forecast(w.item, w.capabilities, noon))

		var want []lifecycle.Upcoming
		hasRepeated := false
		for d := w.decide(); !w.now.IsZero() && w.now.Before(noon.Add(12*time.Hour)); d = w.decide() {
			for _, fired := range d.Fired {
				isRepeat := fired.Transition == v1alpha1.TransitionRepeated
				if w.now.After(noon) && (!isRepeat || !hasRepeated) {
					want = append(want, lifecycle.Upcoming{Firing: fired, At: w.now})
					hasRepeated = hasRepeated || isRepeat
				}
			}
			for range 2 { // A follow-up gets its outbox only after its trigger was sent.
				w.reconcile(t)
				w.finishAll(v1alpha1.OutboxSent)
			}
			w.now = d.NextCheck
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("(-controller +forecast):\n%s", diff)
		}
	})
}

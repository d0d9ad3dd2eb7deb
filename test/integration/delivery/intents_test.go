// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// summarizeIntents returns a sorted line for each of an item's notifications, such as "Repeated/Reassigned slack". It
// omits superseded notifications, and appends the phase to those that are not sent.
func summarizeIntents(item *v1alpha1.WorkItem) []string {
	var lines []string
	for _, in := range item.Status.Notifications {
		line := string(in.Transition)
		switch {
		case in.Phase == v1alpha1.NotificationSuperseded:
			continue
		case in.Cause != "":
			line += "/" + string(in.Cause)
		case in.Cleared != nil:
			line += "/" + string(in.Cleared.Reason)
		}
		line += " " + in.ProviderName
		if intent.IsPending(in.Phase) {
			line += " Pending" // The status may still show Recorded.
		} else if in.Phase != v1alpha1.NotificationSent {
			line += " " + string(in.Phase)
		}
		lines = append(lines, line)
	}
	return slices.Sorted(slices.Values(lines))
}

// awaitIntents waits until summarizeIntents returns want, and then checks that another reconcile adds nothing. It
// causes each reconcile by changing the description, because timers do not follow a step of the manager's clock.
func awaitIntents(env *framework.Env, name string, want ...string) *v1alpha1.WorkItem {
	env.T.Helper()
	want = slices.Sorted(slices.Values(want))
	var item *v1alpha1.WorkItem
	for range 2 {
		env.ChangeItem(name, func(it *v1alpha1.WorkItem) { it.Spec.Description = strconv.FormatInt(it.Generation, 10) })
		env.Eventually("the notifications of "+name, framework.Soon, func() error {
			item = env.GetItem(name)
			if got := summarizeIntents(item); item.Status.ObservedGeneration != item.Generation || !slices.Equal(got, want) {
				return fmt.Errorf("generation %d of %d has %q, want %q", item.Status.ObservedGeneration, item.Generation, got, want)
			}
			return nil
		})
	}
	return item
}

// wantIncidentEvents compares the events that a PagerDuty service received with lines such as "trigger 1". Incidents
// are numbered in the order in which their keys first appear.
func wantIncidentEvents(t *testing.T, pager *deliverytest.Endpoint, want ...string) {
	t.Helper()
	var keys, got []string
	for _, event := range listIncidentEvents(t, pager) {
		if !slices.Contains(keys, event.Dedup) {
			keys = append(keys, event.Dedup)
		}
		got = append(got, fmt.Sprintf("%s %d", event.Action, slices.Index(keys, event.Dedup)+1))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the events in PagerDuty (-want +got):\n%s", diff)
	}
}

// acknowledgeAsAda acknowledges an overdue item. A zero until means indefinitely.
func acknowledgeAsAda(until time.Time) wrappers.ItemChange {
	return func(it *v1alpha1.WorkItem) {
		it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "Ada", UID: it.UID, Occurrence: it.Status.Occurrence, Phase: v1alpha1.PhaseOverdue}
		if !until.IsZero() {
			it.Spec.Acknowledgement.Until = wrappers.DueTime(until)
		}
	}
}

func removeAcknowledgement(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = nil }

func repeatHourly(it *v1alpha1.WorkItem) { it.Spec.RepeatEvery = "1h" }

func markCompleted(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted }

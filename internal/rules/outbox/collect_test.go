// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newFinished returns the outbox of a notification to PagerDuty that finished at noon, and its reported intent.
func newFinished(
	item *v1alpha1.WorkItem, transition v1alpha1.Transition, occurrence int32, detail string, phase v1alpha1.OutboxPhase,
) (*v1alpha1.NotificationOutbox, v1alpha1.Intent) {
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: transition, Detail: detail, Occurrence: occurrence, Provider: "hook",
	}, noon)
	in.Phase = v1alpha1.NotificationPhase(phase)
	ob := outbox.New(item, &in, v1alpha1.Payload{Format: v1alpha1.ProviderPagerDuty})
	return wrappers.OutboxFrom(ob).Finished(phase, noon).Obj(), in
}

func makeOverdueItem() *v1alpha1.WorkItem {
	return wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Phase(v1alpha1.PhaseOverdue).Occurrence(2).Obj()
}

func TestCollectionKeepsWhatAnOpenIncidentNeeds(t *testing.T) {
	t.Parallel()
	item := makeOverdueItem()
	trigger, first := newFinished(item, v1alpha1.TransitionOverdue, 2, "", v1alpha1.OutboxSent)
	retrigger, second := newFinished(item, v1alpha1.TransitionRepeated, 2, "1", v1alpha1.OutboxSent)
	second.IncidentKey = first.IdempotencyKey
	item.Status.Notifications = []v1alpha1.Intent{first, second}
	failed, _ := newFinished(item, v1alpha1.TransitionCleared, 1, "1", v1alpha1.OutboxDeadLettered)
	abandoned, _ := newFinished(item, v1alpha1.TransitionCleared, 1, "1", v1alpha1.OutboxSuperseded)
	failedAfterDeletion, _ := newFinished(item, v1alpha1.TransitionCleared, 1, "deletion-1", v1alpha1.OutboxDeadLettered)
	for name, tc := range map[string]struct {
		facts outbox.Facts
		want  outbox.Action
	}{
		"a trigger without a provider":       {outbox.Facts{Outbox: trigger, Item: item}, outbox.Wait},
		"a trigger with another type":        {outbox.Facts{Outbox: trigger, Item: item, Provider: makeProvider().Obj()}, outbox.Wait},
		"a retrigger":                        {outbox.Facts{Outbox: retrigger, Item: item}, outbox.Collect},
		"a failed resolve":                   {outbox.Facts{Outbox: failed, Item: item}, outbox.Wait},
		"a failed resolve that was orphaned": {outbox.Facts{Outbox: failed}, outbox.Collect},
		"a failed deletion resolve":          {outbox.Facts{Outbox: failedAfterDeletion}, outbox.Wait},
		"an abandoned resolve":               {outbox.Facts{Outbox: abandoned, Item: item}, outbox.Collect},
	} {
		tc.facts.IsItemLive, tc.facts.Now = true, noon.AddDate(1, 0, 0)
		if got := outbox.Decide(tc.facts); got.Action != tc.want {
			t.Errorf("%s: got %+v, want action %d", name, got, tc.want)
		}
	}
}

func TestCollectionCapsRepeats(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change func(*outbox.Facts, v1alpha1.Intent)
		later  int
		want   outbox.Action
	}{
		"the tenth newest":       {func(*outbox.Facts, v1alpha1.Intent) {}, 9, outbox.Wait},
		"the eleventh newest":    {func(*outbox.Facts, v1alpha1.Intent) {}, 10, outbox.Collect},
		"before the minimum TTL": {func(f *outbox.Facts, _ v1alpha1.Intent) { f.Now = f.Now.Add(-time.Second) }, 10, outbox.Wait},
		"with a cached item":     {func(f *outbox.Facts, _ v1alpha1.Intent) { f.IsItemLive = false }, 10, outbox.Confirm},
		"held":                   {func(f *outbox.Facts, _ v1alpha1.Intent) { f.Outbox.Status.Phase = v1alpha1.OutboxHeld }, 10, outbox.Wait},
		"still in the status": {
			func(f *outbox.Facts, in v1alpha1.Intent) { f.Item.Status.Notifications = []v1alpha1.Intent{in} }, 10, outbox.Wait,
		},
	} {
		item := makeOverdueItem()
		ob, in := newFinished(item, v1alpha1.TransitionRepeated, 1, "9", v1alpha1.OutboxSent)
		earlier, _ := newFinished(item, v1alpha1.TransitionRepeated, 1, "8", v1alpha1.OutboxSent)
		next, _ := newFinished(item, v1alpha1.TransitionRepeated, 1, "10", v1alpha1.OutboxSent)
		repeats := []v1alpha1.NotificationOutbox{*earlier, *ob, *next}
		for number := 1; number < tc.later; number++ {
			later, _ := newFinished(item, v1alpha1.TransitionRepeated, 2, strconv.Itoa(number), v1alpha1.OutboxSent)
			repeats = append(repeats, *later)
		}
		f := outbox.Facts{
			Outbox: ob, Item: item, IsItemLive: true, Now: noon.Add(outbox.MinTTL),
			ListRepeats: func() []v1alpha1.NotificationOutbox { return repeats },
		}
		tc.change(&f, in)
		if got := outbox.Decide(f); got.Action != tc.want {
			t.Errorf("%s: got %+v, want action %d", name, got, tc.want)
		}
	}
}

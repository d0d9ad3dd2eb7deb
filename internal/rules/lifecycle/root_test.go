// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"strconv"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPruningKeepsTheRootOfTheLatestMessage(t *testing.T) {
	t.Parallel()
	now := minute(0)
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(now).Obj()
	for n, receipt := range []string{"C1/1.1@1.1", "C1/1.1@1.2", "C2/1.3/#ops@1.3", "C2/1.3/#ops@1.4", "C2/1.3/#ops@1.5"} {
		in := intent.New(intent.Identity{
			WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(n + 1),
			Occurrence: 1, Provider: "chat",
		}, now)
		in.Phase = v1alpha1.NotificationSent
		in.Receipt = receipt
		item.Status.Notifications = append(item.Status.Notifications, in)
	}
	providers := lifecycle.Providers{"chat": {UpdatesInPlace: true}}
	plan := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now, Providers: providers}, lifecycle.Evaluate(item, providers, now))
	var got []string
	for _, in := range plan.Status.Notifications {
		got = append(got, in.Receipt)
	}
	if want := []string{"C2/1.3/#ops@1.3", "C2/1.3/#ops@1.5"}; !slices.Equal(got, want) {
		t.Errorf("the status has the receipts %q, want %q", got, want)
	}
}

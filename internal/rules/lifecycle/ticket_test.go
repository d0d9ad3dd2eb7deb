// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPruningKeepsTheLastReceiptOfATicket(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("renew", "ops").Due(now).Phase(v1alpha1.PhaseOverdue).Occurrence(1).OverdueTime(now).Obj()
	// The later repeat may have arrived, which makes the earlier ones obsolete.
	for n, receipt := range []string{"17", "17", ""} {
		in := intent.New(intent.Identity{
			WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionRepeated, Detail: strconv.Itoa(n + 1), Occurrence: 1, Provider: "tracker",
		}, now)
		in.Phase, in.Receipt = v1alpha1.NotificationSent, receipt
		if receipt == "" {
			in.Phase = v1alpha1.NotificationDeadLettered
		}
		item.Status.Notifications = append(item.Status.Notifications, in)
	}
	providers := lifecycle.Providers{"tracker": {UpdatesInPlace: true}}
	kept := lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now, Providers: providers}, lifecycle.Evaluate(item, providers, now)).Status.Notifications
	if !slices.EqualFunc(kept, []int{2, 3}, func(in v1alpha1.Intent, n int) bool { return intent.SequenceNumber(&in) == n }) {
		t.Errorf("got %+v, want the last two repeats", kept)
	}
}

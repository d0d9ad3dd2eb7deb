// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDigest_OnlyIncidentsGetAFollowUp(t *testing.T) {
	t.Parallel()
	providers := lifecycle.Providers{
		"hook":  {SendsResolved: true, SendsAcknowledged: true},
		"pager": {SendsResolved: true, SendsAcknowledged: true, OpensIncidents: true},
	}
	for name, c := range map[string]struct {
		change func(*v1alpha1.WorkItemSpec)
		want   []string
	}{
		"completed":    {state(v1alpha1.StateCompleted), []string{"Cleared/pager"}},
		"cancelled":    {state(v1alpha1.StateCancelled), []string{"Cleared/pager"}},
		"acknowledged": {acknowledged(v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOverdue}), nil},
	} {
		obj := item().Due(noon).Notify("pager").Obj()
		wrappers.Digest(obj)
		obj = reconciled(t, obj, lifecycle.Facts{Providers: providers})
		outboxes := outboxesOf(obj, outboxChanges{"Overdue/hook": sent, "Overdue/pager": sent})
		c.change(&obj.Spec)
		var got []string
		for _, in := range reconciled(t, obj, lifecycle.Facts{Outboxes: outboxes, Providers: providers}).Status.Notifications {
			if intent.IsFollowUp(in.Transition) {
				got = append(got, string(in.Transition)+"/"+in.ProviderName)
			}
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// restoredCluster has no outboxes, and has a provider only if providerType is set.
type restoredCluster struct {
	client.Client

	providerType v1alpha1.ProviderType
	createErr    error
	// requested has the incident keys of the resolves that the controller has tried to create.
	requested []string
}

func (c *restoredCluster) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	found, isProvider := obj.(*v1alpha1.NotificationProvider)
	if !isProvider || c.providerType == "" {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	found.Spec.Type = c.providerType
	return nil
}

func (*restoredCluster) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return nil
}

func (c *restoredCluster) Create(_ context.Context, obj client.Object, _ ...client.CreateOption) error {
	c.requested = append(c.requested, provider.ParseResolve(obj.(*v1alpha1.NotificationOutbox)))
	return c.createErr
}

func TestOpenIncidentGetsADeletionResolveWithoutItsProvider(t *testing.T) {
	t.Parallel()
	const key = "work-item:former:status:Overdue:1:pager"
	denied := errors.New("exceeded quota")
	for name, tc := range map[string]struct {
		providerType v1alpha1.ProviderType
		incidentKey  string
		onEnd        v1alpha1.EndPolicy
		createErr    error
		want         []string
	}{
		"provider missing":            {incidentKey: key, want: []string{key}},
		"provider of another type":    {providerType: v1alpha1.ProviderSlack, incidentKey: key, want: []string{key}},
		"onEnd was Ignore":            {incidentKey: key, onEnd: v1alpha1.EndIgnore},
		"no incident":                 {},
		"denied without the provider": {incidentKey: key, createErr: denied, want: []string{key}},
		"denied with the provider": {
			providerType: v1alpha1.ProviderPagerDuty, incidentKey: key, createErr: denied, want: []string{key},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clk := clocktesting.NewFakeClock(time.Now())
			item := wrappers.MakeWorkItem("renew", "ops").Notify("pager").Due(clk.Now()).Obj()
			id := intent.Identity{WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "pager"}
			trigger := intent.New(id, clk.Now())
			trigger.Phase = v1alpha1.NotificationSent
			trigger.IncidentKey = tc.incidentKey
			trigger.OnEnd = tc.onEnd
			item.Status = v1alpha1.WorkItemStatus{
				UID: item.UID, Phase: v1alpha1.PhaseOverdue, Occurrence: 1, Notifications: []v1alpha1.Intent{trigger},
			}
			cluster := &restoredCluster{providerType: tc.providerType, createErr: tc.createErr}
			r := New(Options{Client: cluster, API: cluster, Clock: clk, Providers: sharing.New(cluster, nil, nil)})
			p := &reconciliation{Reconciler: r, item: item, now: clk.Now(), committed: true}
			if err := p.gatherFacts(t.Context()); err != nil {
				t.Fatal(err)
			}

			p.createDeletionResolves(t.Context())

			if !slices.Equal(cluster.requested, tc.want) {
				t.Errorf("requested resolves for %q, want %q", cluster.requested, tc.want)
			}
			conditions := lifecycle.NextStatus(p.facts, p.decision).Status.Conditions
			degraded := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded)
			if isShown := degraded != nil && degraded.Reason == v1alpha1.ConditionDeletionResolveMissing; isShown != (tc.createErr != nil) {
				t.Errorf("Degraded is %+v, want it to report a denial, and only that", degraded)
			}
			if hasCondition := meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionDeletionResolveMissing); hasCondition != (tc.createErr != nil) {
				t.Errorf("reports DeletionResolveMissing: got %t, want it only for a denial", hasCondition)
			}
		})
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestProviderIsSharedAcrossNamespaces references one provider from items in two namespaces, using the installed RBAC. The item
// in the selected namespace is notified. The other item reports the provider as missing.
func TestProviderIsSharedAcrossNamespaces(t *testing.T) {
	team, unselected := framework.In(t, cluster.config), framework.In(t, cluster.config)
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		for _, env := range []*framework.Env{team, unselected} {
			if err := env.Client.Delete(ctx, &corev1.Namespace{Name: env.Namespace}); err != nil {
				t.Error("deleting a namespace:", err)
			}
		}
	})
	platform := newWorld(t, 2, 0, func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(team.Namespace),
		}}}
	})
	name := platform.Namespace + "/" + provider
	for _, env := range []*framework.Env{team, unselected} {
		env.Item("report", wrappers.Notify(name))
	}
	key := team.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].IdempotencyKey
	unselected.EventuallyItem("report", "reports the provider as missing", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		c := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
		return c != nil && c.Reason == v1alpha1.ReasonNotTold && strings.Contains(c.Message, name)
	})
	if effects := platform.endpoint.ledger().Effects; len(effects) != 1 || effects[key] != 1 || len(unselected.Outboxes()) > 0 {
		t.Errorf("got effects %v, want one for %s", effects, key)
	}
}

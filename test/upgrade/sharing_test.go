// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestSharedProviderAlongsideTheReleasedManager sends notifications through a provider in another namespace while a
// released dispatcher also runs. That dispatcher finds no provider with such a name and waits: it must neither send
// nor finish a notification, and the managers must not keep overwriting each other. This is the only test of the
// dispatcher's versionSkewDelay for shared providers.
func TestSharedProviderAlongsideTheReleasedManager(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, firstRelease)
	env, platform := framework.New(t), framework.New(t)
	shared := func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(env.Namespace),
		}}}
	}
	pager := platform.Provider("pager", nil, shared)
	platform.Provider("suspended", nil, shared, wrappers.Suspended)
	env.Provider("accepting", nil, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	both := "--watch-namespaces=" + env.Namespace + "," + platform.Namespace
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old, Controllers: 2, Flags: []string{both, "--controllers=dispatcher"}})
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current, Flags: []string{both}})
	const items = 8
	for i := range items {
		env.Item(fmt.Sprintf("item-%02d", i), wrappers.Notify(platform.Namespace+"/pager"))
	}
	suspended := platform.Namespace + "/suspended"
	env.Item("waits", wrappers.Notify(suspended))
	for i := range items {
		env.AwaitReported(fmt.Sprintf("item-%02d", i), v1alpha1.NotificationSent, 1)
	}
	if calls, keys := len(pager.Calls()), len(pager.EffectsByKey()); calls != items || keys != items {
		t.Errorf("the provider received %d requests with %d keys, want %d and %d", calls, keys, items, items)
	}
	env.EventuallyOutbox(env.OutboxOf("waits", suspended).Name, "blocked", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return apiutil.DeliveredCondition(&ob.Status).Reason != ""
	})
	checkNoSpuriousWrites(t, env, old, current)
	if ob := env.OutboxOf("waits", suspended); apiutil.IsFinished(&ob.Status) {
		t.Errorf("the blocked outbox finished as %s", ob.Status.Phase)
	}
	platform.ChangeProvider("suspended", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.AwaitReported("waits", v1alpha1.NotificationSent, 1)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package story

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func shareWith(namespace string) wrappers.ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		selector := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{corev1.LabelMetadataName: v1alpha1.LabelValue(namespace)}}
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: selector}
	}
}

func TestMissingProviderHintNamesOnlyASharedNamesake(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	platform := framework.New(t)
	unrelated := framework.New(t)
	platform.Provider("team-chat", nil, shareWith(env.Namespace))
	unrelated.Provider("team-chat", nil, shareWith(platform.Namespace))
	want := platform.Namespace + "/team-chat"
	check := func(view, got string) {
		t.Helper()
		if !strings.Contains(got, want) || strings.Contains(got, unrelated.Namespace+"/") {
			t.Errorf("%s: want a hint at only %s, got:\n%s", view, want, got)
		}
	}
	env.Item("report", wrappers.Notify("team-chat"))
	check("explain before the item has a status", login(env, framework.Config()).run("explain", "report"))

	env.StartManager(framework.AlsoWatch(platform), framework.AlsoWatch(unrelated))
	check("the Event", env.EventuallyEvent(v1alpha1.KindWorkItem, "report", v1alpha1.ReasonNotTold).Note)
	for _, condition := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionProviderMissing} {
		check(condition, framework.Condition(env.GetItem("report"), condition).Message)
	}
	env.Create(&corev1.ServiceAccount{Namespace: env.Namespace, Name: "tenant"})
	tenant := login(env, env.Account(env.Namespace, "tenant"))
	env.Allow("tenant", rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"*"}, Verbs: []string{"get", "list"}})
	check("explain for a tenant", tenant.awaitCause("report", "does not exist").Do)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// yearlyAhead is a schedule whose next due time is months away, so that it has no items.
func yearlyAhead() string { return day(150).Format("0 9 1 Jan *") }

var lacksProvider = hasReason(v1alpha1.ConditionProviderMissing, v1alpha1.ReasonProviderNotFound)

func hasItsProviders(st *v1alpha1.WorkItemScheduleStatus) bool {
	return st.ObservedGeneration > 0 && meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionProviderMissing) == nil
}

func TestSchedule_ReportsADeletedProviderBeforeItHasItems(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("owner", nil)
	env.Create(newSchedule(env, "review", yearlyAhead(), func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Template.Spec.Notify = wrappers.Targets([]string{"owner"})
	}))
	env.StartManager(framework.Run(options.Schedule))
	awaitSchedule(env, "review", "it is reconciled", hasItsProviders)

	env.Await("deleting the provider", env.Client.Delete(t.Context(), env.NewProvider("owner")))
	s := awaitSchedule(env, "review", "the provider is reported", lacksProvider)
	if !meta.IsStatusConditionTrue(s.Status.Conditions, v1alpha1.ConditionReady) {
		t.Errorf("got the conditions %+v, want Ready", s.Status.Conditions)
	}
	event := env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, "review", v1alpha1.ReasonProviderNotFound)
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "owner") {
		t.Errorf("got the %s Event %q, want a warning that names the provider", event.Type, event.Note)
	}
	for _, args := range [][]string{{"schedule", "list"}, {"list", "--scheduled"}} {
		streams, _, stdout, stderr := genericiooptions.NewTestIOStreams()
		code := cli.Run(t.Context(), append(args, "--kubeconfig", env.Kubeconfig(), "--cache-dir", t.TempDir(), "-n", env.Namespace), streams)
		if code != 0 || !strings.Contains(stdout.String(), v1alpha1.ReasonProviderNotFound) {
			t.Errorf("%v exits with %d and prints\n%s%s\nwant ProviderNotFound", args, code, stdout, stderr)
		}
	}

	env.Provider("owner", nil)
	awaitSchedule(env, "review", "the provider is back", hasItsProviders)
}

func TestSchedule_ReportsAProviderThatIsNotSharedWithIt(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	platform := framework.New(t)
	platform.Provider("pager", nil)
	env.Create(newSchedule(env, "review", yearlyAhead(), func(s *v1alpha1.WorkItemScheduleSpec) {
		s.Template.Spec.Notify = wrappers.Targets([]string{platform.Namespace + "/pager"})
	}))
	env.StartManager(framework.Run(options.Schedule), framework.AlsoWatch(platform))
	awaitSchedule(env, "review", "the provider is not shared", lacksProvider)

	setTier := func(tier string) {
		framework.Change(env, &corev1.Namespace{}, env.Namespace, func(ns *corev1.Namespace) { ns.Labels["tier"] = tier })
	}
	setTier("product")
	platform.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": "product"}}}
	})
	awaitSchedule(env, "review", "the provider is shared", hasItsProviders)

	setTier("sandbox")
	awaitSchedule(env, "review", "the namespace is no longer selected", lacksProvider)
}

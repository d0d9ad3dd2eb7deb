// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// listStatusWrites runs a plan, and returns the problem that each write of an item's status shows.
func listStatusWrites(t *testing.T, plan []step) []string {
	t.Helper()
	var problems []string
	_, err := simulate(t, func(ctx context.Context, w *world) error {
		w.store.watch = func(kind string, c change) {
			w.observeChange(kind, c)
			item, isItem := c.after.(*v1alpha1.WorkItem)
			if !isItem || c.before == nil {
				return
			}
			problem := ""
			if degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
				problem = degraded.Reason
			}
			problems = append(problems, problem)
		}
		return w.run(ctx, plan)
	})
	if err != nil {
		t.Fatal(err)
	}
	return problems
}

func TestWaitingNotificationCostsOneWriteHoweverManyAttemptsFail(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		fault oracle.Kind
		lasts time.Duration
		want  []string
	}{
		"receiver is down": {oracle.Disconnect, time.Hour, []string{"", v1alpha1.ReasonNotDelivered, ""}},
		"suspended":        {oracle.Suspend, time.Hour, []string{"", v1alpha1.ReasonNotDelivered, ""}},
		"brief fault":      {oracle.Disconnect, 20 * time.Second, []string{"", ""}},
	} {
		create := step{kind: oracle.Create, items: []string{"a"}, offset: time.Minute, isVariant: true, wait: tc.lasts}
		create.policy.Notify = []string{oracle.Hook}
		restart := []step{{kind: oracle.Stop, wait: time.Second}, {kind: oracle.Start, wait: time.Second}}
		plan := slices.Concat([]step{{kind: addReplica}, {kind: tc.fault, provider: oracle.Hook, wait: time.Second}, create}, restart)
		if got := listStatusWrites(t, plan); !slices.Equal(got, tc.want) {
			t.Errorf("%s: the status writes show the problems %q, want %q", name, got, tc.want)
		}
	}
}

func TestWaitForAMissingProviderDoesNotCountOnceItExists(t *testing.T) {
	t.Parallel()
	quiet := step{kind: oracle.SetQuietHours, provider: oracle.Hook, duration: time.Hour, wait: time.Second}
	grouping := step{kind: oracle.SetGrouping, provider: oracle.Chat, duration: 5 * time.Minute, wait: time.Second}
	for name, tc := range map[string]struct {
		provider string
		settings []step
		// afterwards is a fault that begins as soon as the provider exists.
		afterwards oracle.Kind
		isStalled  bool
	}{
		"ready":                        {provider: oracle.Hook},
		"quiet hours":                  {provider: oracle.Hook, settings: []step{quiet}},
		"grouping":                     {provider: oracle.Chat, settings: []step{grouping}},
		"suspended during quiet hours": {provider: oracle.Hook, settings: []step{quiet}, afterwards: oracle.Suspend},
		"suspended":                    {provider: oracle.Hook, afterwards: oracle.Suspend, isStalled: true},
	} {
		create := step{kind: oracle.Create, items: []string{"a"}, offset: time.Minute, isVariant: true, wait: 10 * time.Minute}
		create.policy.Notify = []string{tc.provider}
		plan := slices.Concat(tc.settings, []step{{kind: oracle.Rename, provider: tc.provider, wait: time.Second}, create})
		if tc.afterwards == "" {
			plan = append(plan, step{kind: oracle.Repair, provider: tc.provider, wait: 10 * time.Minute})
		} else {
			plan = append(plan, step{kind: oracle.Repair, provider: tc.provider})
			plan = append(plan, step{kind: tc.afterwards, provider: tc.provider, wait: 10 * time.Minute})
		}
		got := listStatusWrites(t, plan)
		if !slices.Contains(got, v1alpha1.ReasonProviderNotFound) || slices.Contains(got, v1alpha1.ReasonNotDelivered) != tc.isStalled {
			t.Errorf("%s: the status writes show the problems %q, want ProviderNotFound, and then NotDelivered: %t", name, got, tc.isStalled)
		}
	}
}

func TestProblemStaysWhenAnotherNotificationReplacesTheStalledOne(t *testing.T) {
	t.Parallel()
	reminders := []time.Duration{15 * time.Minute, 5 * time.Minute}
	for name, tc := range map[string]struct {
		fault oracle.Kind
		// after is when the fault begins. The item is due after 20 minutes.
		after  time.Duration
		policy oracle.Policy
	}{
		"repeats":              {oracle.Disconnect, 22 * time.Minute, oracle.Policy{RepeatEvery: 5 * time.Minute}},
		"reminders":            {oracle.Disconnect, time.Minute, oracle.Policy{Reminders: reminders}},
		"a suspended provider": {oracle.Suspend, time.Minute, oracle.Policy{Reminders: reminders, RepeatEvery: 5 * time.Minute}},
	} {
		create := step{kind: oracle.Create, items: []string{"a"}, offset: 20 * time.Minute, policy: tc.policy, wait: tc.after}
		create.policy.Notify = []string{oracle.Hook}
		fault := step{kind: tc.fault, provider: oracle.Hook, wait: 30 * time.Minute}
		repair := step{kind: oracle.Repair, provider: oracle.Hook, wait: 20 * time.Minute}
		got := slices.Compact(listStatusWrites(t, []step{create, fault, repair}))
		if want := []string{"", v1alpha1.ReasonNotDelivered, ""}; !slices.Equal(got, want) {
			t.Errorf("%s: the problem changes as %q, want %q", name, got, want)
		}
	}
}

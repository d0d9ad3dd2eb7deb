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

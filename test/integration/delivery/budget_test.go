// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// isNotWatch matches all requests except watches and discovery.
func isNotWatch(r *wire.Request) bool { return r.Verb != "watch" && r.Verb != "discover" }

func TestBudget_FourWritesToSentAndOneToReportIt(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"plain", "signed", "applied"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			secret, writeItem, annotate := name == "signed", "update workitems/status", func(*v1alpha1.WorkItem) {}
			if name == "applied" {
				writeItem = "patch workitems/status"
				annotate = func(it *v1alpha1.WorkItem) {
					it.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
				}
			}
			var options []wrappers.ProviderChange
			if secret {
				env.Create(signingSecret(env, keyA))
				options = append(options, wrappers.SignedWith("hook", "whsec"))
			}
			env.Provider("ops", ok, options...)
			clk := &pausedClock{at: time.Now()}
			m := env.StartManager(framework.WithClock(clk))
			env.Eventually("the provider is Ready", framework.Soon, func() error {
				if c := providerReady(env); c.Status != metav1.ConditionTrue {
					return errUnexpected(c)
				}
				return nil
			})
			env.Item("report", clk.dueSoon(), wrappers.Notify("ops"), annotate)
			env.EventuallyItem("report", "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
			mark := m.Wire.Mark()
			clk.isResumed.Store(true)
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			// Later requests would also count against the budget.
			env.Consistently("the delivery is over", 2*time.Second, func() error { return nil })

			var got []string
			reads, confirmed := 0, false
			for _, r := range m.Wire.Since(mark, isNotWatch) {
				switch {
				case r.IsWrite():
					got = append(got, r.Verb+" "+r.Resource)
				case r.Resource == "events":
				case secret && r.Resource == "secrets":
				case readOutbox(&r) && !confirmed:
					// A reconcile that runs before the outbox's event is handled confirms the
					// cache with one read. make bench-gate checks that this stays rare.
					confirmed = true
				default:
					reads++
				}
			}
			want := []string{writeItem, "create notificationoutboxes", "create leases", "update notificationoutboxes/status", writeItem}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("the writes of a delivery (-want +got):\n%s", diff)
			}
			if reads != 0 {
				t.Errorf("a delivery took %d reads beyond the cache, want none: %v", reads, m.Wire.Since(mark, wire.AnyRead))
			}
		})
	}
}

func TestBudget_NearbyOutcomesAreReportedTogether(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	names := []string{"a", "b", "c", "d"}
	for _, name := range names {
		env.Provider(name, ok)
	}
	m := env.StartManager()
	env.Item("report", wrappers.Notify(names...))
	env.AwaitReported("report", v1alpha1.NotificationSent, len(names))
	writes := m.Wire.Requests(succeeded(commitItem))
	outcomes := m.Wire.Requests(succeeded(recordOutbox))
	if len(outcomes) != len(names) {
		t.Fatalf("%d outcomes were recorded for %d notifications", len(outcomes), len(names))
	}
	// Allow one write for the transition, one for the outcomes, and one more for each second between the first and the
	// last outcome, which can be far apart on a slow machine.
	span := outcomes[len(outcomes)-1].Time.Sub(outcomes[0].Time)
	if n, most := len(writes), 2+int(span/lifecycle.ReportWithin); n > most {
		t.Errorf("the item's status was written %d times for %d notifications that finished within %s, want at most %d", n, len(names), span, most)
	}
}

func TestIdleItemsCauseNoAPIRequests(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, wrappers.MaxInFlight(50))
	m := env.StartManager()
	const items = 100
	for n := range items {
		env.Item(fmt.Sprintf("report-%d", n), wrappers.Notify("ops"))
	}
	env.Item("later", wrappers.DueIn(time.Hour), wrappers.Notify("ops"))
	env.Item("never", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = nil })
	for n := range items {
		env.AwaitReported(fmt.Sprintf("report-%d", n), v1alpha1.NotificationSent, 1)
	}
	awaitIdle(env)
	before := listVersions(env)
	mark := m.Wire.Mark()
	env.Consistently("there are no API requests", selectDuration(20*time.Second, 60*time.Second), func() error {
		if got := m.Wire.Since(mark, isNotWatch); len(got) != 0 {
			return fmt.Errorf("there are %d requests: %v", len(got), got[:min(len(got), 5)])
		}
		return nil
	})
	if diff := cmp.Diff(before, listVersions(env)); diff != "" {
		t.Errorf("objects changed (-before +after):\n%s", diff)
	}
	wantCalls(t, provider, items, items)
	wantNoErrorsOrWarnings(t, env, m)
}

// awaitIdle waits until no new Event has appeared for a while.
func awaitIdle(env *framework.Env) {
	env.T.Helper()
	last, since := -1, time.Now()
	env.Eventually("the operator is idle", framework.Later, func() error {
		if n := len(env.Events()); n != last {
			last, since = n, time.Now()
		}
		if quiet := time.Since(since); quiet < 3*time.Second {
			return fmt.Errorf("idle for only %s", quiet)
		}
		return nil
	})
}

// listVersions returns the resourceVersions of the test's outboxes, Leases and items.
func listVersions(env *framework.Env) []string {
	env.T.Helper()
	var out []string
	for _, ob := range env.Outboxes() {
		out = append(out, "outbox "+ob.Name+" "+ob.ResourceVersion, "lease "+ob.Name+" "+env.GetLease(ob.Name).ResourceVersion)
	}
	for _, item := range env.Items() {
		out = append(out, "item "+item.Name+" "+item.ResourceVersion)
	}
	slices.Sort(out)
	return out
}

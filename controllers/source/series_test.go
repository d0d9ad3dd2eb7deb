// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/promclient"
)

// seriesCluster is a fakeCluster with a source of series. It is its own Prometheus.
type seriesCluster struct {
	*fakeCluster

	resultMu sync.Mutex
	result   func() ([]datesource.Sample, error)
}

func (c *seriesCluster) Query(context.Context, string) ([]datesource.Sample, error) {
	c.resultMu.Lock()
	defer c.resultMu.Unlock()
	return c.result()
}

// runSeriesTest runs a test in a synctest bubble, whose time starts on 1 January 2000.
func runSeriesTest(t *testing.T, test func(c *seriesCluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &seriesCluster{fakeCluster: newFakeCluster(t), result: func() ([]datesource.Sample, error) { return nil, nil }}
		c.prometheus = c
		team := &unstructured.Unstructured{}
		team.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
		team.SetName("team")
		team.SetLabels(map[string]string{"deadlines": "enabled"})
		c.must(c.objects.Tracker().Add(team))
		c.must(c.client.Create(t.Context(), &v1alpha1.WorkItemSource{Name: "cm", Generation: 1, Spec: v1alpha1.WorkItemSourceSpec{
			Prometheus: &v1alpha1.SourcePrometheus{
				Query: "expiry", IdentityLabels: []v1alpha1.SeriesLabel{"instance"}, Interval: "5m", Tolerance: "1h",
			},
			ItemNamespace: "platform", LimitPerNamespace: 10, NamespaceExpression: "series.labels.?namespace",
			NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"deadlines": "enabled"}},
			Template:          v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Notify: []v1alpha1.NotifyTarget{{ProviderName: "ops"}}}},
		}}))
		c.startReconciler()
		test(c)
	})
}

// serve changes the result, and waits for the next query.
func (c *seriesCluster) serve(result func() ([]datesource.Sample, error)) {
	c.resultMu.Lock()
	c.result = result
	c.resultMu.Unlock()
	advanceTime(6 * time.Minute)
}

func (c *seriesCluster) serveSamples(samples ...datesource.Sample) {
	c.serve(func() ([]datesource.Sample, error) { return samples, nil })
}

func (c *seriesCluster) restart() {
	c.stopReconciler()
	c.startReconciler()
	advanceTime(time.Minute)
}

// sampleOf returns a sample with the first day of a year. more has further labels, as pairs of a name and a value.
func sampleOf(instance string, year int, more ...string) datesource.Sample {
	labels := map[string]string{"instance": instance}
	for pair := range slices.Chunk(more, 2) {
		labels[pair[0]] = pair[1]
	}
	return datesource.Sample{Labels: labels, Value: float64(time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC).Unix())}
}

func (c *seriesCluster) items() []v1alpha1.WorkItem {
	var list v1alpha1.WorkItemList
	c.must(c.client.List(c.t.Context(), &list))
	return list.Items
}

func (c *seriesCluster) source() *v1alpha1.WorkItemSource {
	src := &v1alpha1.WorkItemSource{}
	c.must(c.client.Get(c.t.Context(), client.ObjectKey{Name: "cm"}, src))
	return src
}

// expectOpen compares the open items with "NAMESPACE TITLE YEAR" entries.
func (c *seriesCluster) expectOpen(when string, want ...string) {
	c.t.Helper()
	var got []string
	for _, item := range c.items() {
		if deadline.Of(&item).IsActive() {
			got = append(got, fmt.Sprint(item.Namespace, " ", item.Spec.Title, " ", item.Spec.DueTime.UTC().Year()))
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		c.t.Errorf("%s, the open items differ (-want +got):\n%s", when, diff)
	}
}

// expectCondition expects a condition whose "REASON: MESSAGE" contains want. An empty want expects no condition.
func (c *seriesCluster) expectCondition(kind, want string) {
	c.t.Helper()
	got := ""
	if found := meta.FindStatusCondition(c.source().Status.Conditions, kind); found != nil {
		got = found.Reason + ": " + found.Message
	}
	if !strings.Contains(got, want) || (want == "" && got != "") {
		c.t.Errorf("the condition %s is %q, want %q", kind, got, want)
	}
}

// versions changes with each write of an item or the source.
func (c *seriesCluster) versions() []string {
	all := []string{c.source().ResourceVersion}
	for _, item := range c.items() {
		all = append(all, item.Name+"@"+item.ResourceVersion)
	}
	return all
}

func (c *seriesCluster) setState(state v1alpha1.WorkItemState) {
	for _, item := range c.items() {
		item.Spec.State = state
		c.must(c.client.Update(c.t.Context(), &item))
	}
	advanceTime(time.Minute)
}

func TestItemFollowsItsSeriesAcrossPods(t *testing.T) {
	t.Parallel()
	runSeriesTest(t, func(c *seriesCluster) {
		c.serveSamples(sampleOf("a", 2031, "pod", "1"), sampleOf("a", 2030, "pod", "2"), sampleOf("b", 2032, "pod", "1"))
		c.expectOpen("with duplicates", `platform {instance="a"} 2030`, `platform {instance="b"} 2032`)
		c.serveSamples(sampleOf("a", 2033, "pod", "3"), sampleOf("b", 2032, "pod", "3"))
		c.expectOpen("after a renewal", `platform {instance="a"} 2033`, `platform {instance="b"} 2032`)
		if got := len(c.items()); got != 2 {
			t.Errorf("got %d items, want the first two", got)
		}
		c.expectCondition(v1alpha1.ConditionDegraded, "")
	})
}

func TestMissingSeriesKeepsItsItemUntilAUserCancelsIt(t *testing.T) {
	t.Parallel()
	runSeriesTest(t, func(c *seriesCluster) {
		c.serveSamples(sampleOf("a", 2030))
		before := c.versions()[1:]
		c.serveSamples()
		advanceTime(48 * time.Hour)
		c.restart()
		if diff := cmp.Diff(before, c.versions()[1:]); diff != "" {
			t.Errorf("the items have changed (-want +got):\n%s", diff)
		}
		if status := c.source().Status; status.MissingSeries != 1 || status.Objects != 0 || status.OpenItems != 1 {
			t.Errorf("got %+v, want one missing series with an open item", status)
		}
		c.expectCondition(v1alpha1.ConditionSeriesMissing, `1 series, including platform/{instance="a"}`)
		c.expectCondition(v1alpha1.ConditionDegraded, v1alpha1.ReasonNoSeries)

		c.setState(v1alpha1.StateCancelled)
		c.expectCondition(v1alpha1.ConditionSeriesMissing, "")
		c.serveSamples(sampleOf("a", 2030))
		c.expectOpen("when the cancelled date returns")
		c.serveSamples(sampleOf("a", 2031))
		c.expectOpen("with a new date", `platform {instance="a"} 2031`)
	})
}

func TestFailedQueryChangesNoItem(t *testing.T) {
	t.Parallel()
	runSeriesTest(t, func(c *seriesCluster) {
		c.serveSamples(sampleOf("a", 2030))
		before := c.versions()[1:]
		c.serve(func() ([]datesource.Sample, error) { return nil, errInjected })
		c.expectCondition(v1alpha1.ConditionReconciling, "QueryFailed: cannot query Prometheus")
		c.restart()
		c.expectCondition(v1alpha1.ConditionDegraded, "injected")
		c.expectCondition(v1alpha1.ConditionSeriesMissing, "")
		c.serve(func() ([]datesource.Sample, error) { return nil, promclient.ErrUnusableQuery })
		c.expectCondition(v1alpha1.ConditionStalled, "QueryFailed: spec.prometheus.query")
		c.serveSamples(sampleOf("a", 2030))
		c.expectCondition(v1alpha1.ConditionReady, v1alpha1.ReasonReconciled)
		c.expectCondition(v1alpha1.ConditionDegraded, "")
		if diff := cmp.Diff(before, c.versions()[1:]); diff != "" {
			t.Errorf("the items have changed (-want +got):\n%s", diff)
		}
	})
}

func TestDriftCausesNoWrite(t *testing.T) {
	t.Parallel()
	for _, state := range []v1alpha1.WorkItemState{v1alpha1.StateActive, v1alpha1.StateCompleted, v1alpha1.StateCancelled} {
		runSeriesTest(t, func(c *seriesCluster) {
			c.serve(func() ([]datesource.Sample, error) {
				drifting := sampleOf("a", 2030)
				drifting.Value += float64(time.Now().Unix() % 3500)
				countdown := datesource.Sample{Labels: map[string]string{"instance": "b"}, Value: float64(1e9 - time.Now().Unix())}
				unknown := datesource.Sample{Labels: map[string]string{"instance": "c"}, Value: math.NaN()}
				return []datesource.Sample{drifting, countdown, unknown}, nil
			})
			c.setState(state)
			c.expectCondition(v1alpha1.ConditionObjectsFailed, `platform/{instance="c"}: the value is no date in Unix seconds: it is NaN`)
			before := c.versions()
			advanceTime(24 * time.Hour)
			c.restart()
			if diff := cmp.Diff(before, c.versions()); diff != "" || len(before) != 2 {
				t.Errorf("%s: got %v, want one item and no write (-want +got):\n%s", state, before, diff)
			}
		})
	}
}

func TestItemMovesOnlyToASelectedNamespace(t *testing.T) {
	t.Parallel()
	runSeriesTest(t, func(c *seriesCluster) {
		for namespace, cause := range map[string]string{"shop": "does not match the namespace shop", "typo": `"typo" does not exist`} {
			c.serveSamples(sampleOf("a", 2030, "namespace", namespace))
			c.expectOpen("with the label "+namespace, `platform {instance="a"} 2030`)
			c.expectCondition(v1alpha1.ConditionDegraded, cause)
		}

		c.rejectsWrites.Store(true)
		c.serveSamples(sampleOf("a", 2030, "namespace", "team"))
		c.expectOpen("while the new item is rejected", `platform {instance="a"} 2030`)
		c.rejectsWrites.Store(false)
		advanceTime(time.Minute)
		c.expectOpen("in a selected namespace", `team {instance="a"} 2030`)
		c.expectCondition(v1alpha1.ConditionSeriesMissing, "")
		c.expectCondition(v1alpha1.ConditionDegraded, "")

		c.serveSamples(sampleOf("a", 2040))
		c.expectOpen("when another namespace has another date", `platform {instance="a"} 2040`, `team {instance="a"} 2030`)
	})
}

func TestSourceOfSeriesNeedsAServer(t *testing.T) {
	t.Parallel()
	runSeriesTest(t, func(c *seriesCluster) {
		c.serveSamples(sampleOf("a", 2030))
		c.prometheus = nil
		c.restart()
		c.expectCondition(v1alpha1.ConditionStalled, "PrometheusNotConfigured: spec.prometheus is set")
		c.expectOpen("without a server", `platform {instance="a"} 2030`)
	})
}

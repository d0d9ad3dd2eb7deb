// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

var sequences = flag.Int("sequences", 15, "number of random sequences; each is seeded with its index")

func TestMain(m *testing.M) {
	// A default handler sleeps until a wall-clock time, which is decades away in a synctest bubble.
	utilruntime.ErrorHandlers = nil
	os.Exit(m.Run()) //nolint:forbidigo // TestMain is the main of the test binary.
}

const (
	correctExpression  = "object.metadata.annotations['expires']"
	optionalExpression = "object.metadata.?annotations[?'expires']"
	typoExpression     = "object.metadata.annotation['expires']"
	invalidExpression  = "object.metadata.annotations["
)

// dueDays are the valid values of the annotation expires. Virtual time begins in 2000.
var dueDays = map[string]string{"1999-03-01": "1999-03-01", "15 Mar 2027": "2027-03-15", "2028-6-1": "2028-06-01"}

// objectModel is what the test has done to one ConfigMap and its item.
type objectModel struct {
	exists               bool
	expires, owner, tier string
	uid                  types.UID
	// editedItem is the item that a user has snoozed and given the priority Critical.
	editedItem types.UID
	// hasMissedDeadline is set if the item has become overdue.
	hasMissedDeadline bool
}

type simulation struct {
	*fakeCluster
	random *rand.Rand
	spec   v1alpha1.WorkItemSourceSpec
	models map[string]*objectModel
	steps  []string
}

// Every selected object has an up-to-date item, has no date, or is reported as failing. No error that lasts less
// than a day destroys user state.
func TestEveryObjectIsAccountedFor(t *testing.T) {
	t.Parallel()
	count := *sequences
	if testing.Short() {
		count = min(count, 5)
	}
	for seed := range count {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := newSimulation(t, seed)
				for range 30 {
					for range 1 + s.random.IntN(3) {
						s.takeRandomStep()
						advanceTime(pick(s, 0, time.Second, 7*time.Second))
					}
					s.settleAndCheck()
				}
				s.checkRecovery()
			})
		})
	}
}

func newSimulation(t *testing.T, seed int) *simulation {
	t.Helper()
	s := &simulation{fakeCluster: newFakeCluster(t), random: rand.New(rand.NewPCG(uint64(seed), 0))}
	s.models = map[string]*objectModel{"a": {}, "b": {}, "c": {}}
	s.spec = v1alpha1.WorkItemSourceSpec{
		Resource: v1alpha1.SourceResource(configMaps), LimitPerNamespace: 10, KeepWithdrawn: "30h",
		DueTimeExpression: correctExpression, AssigneeExpression: "object.metadata.annotations['owner']",
	}
	s.onPatch = s.checkSnooze
	s.createSource()
	return s
}

// checkSnooze expects a snooze to end exactly if the date moves from after the snooze's end to before it, or a missed deadline
// gets a future date. It checks each patch, because a date can move and return between two calls of settleAndCheck.
func (s *simulation) checkSnooze(before, after *v1alpha1.WorkItem) {
	end := before.Spec.SnoozedUntil
	if end == nil {
		return
	}
	from, to := before.Spec.DueTime, after.Spec.DueTime
	movesIntoSnooze := end.Before(from) && to.Before(end)
	renewsMissed := !from.After(time.Now()) && to.After(time.Now())
	want := end
	if movesIntoSnooze || renewsMissed {
		want = nil
	}
	if got := after.Spec.SnoozedUntil; !got.Equal(want) {
		s.t.Errorf("%s was due %s and is due %s: got the snooze %v, want %v", after.Name, from, to, got, want)
	}
}

func pick[T any](s *simulation, options ...T) T { return options[s.random.IntN(len(options))] }

func (s *simulation) logStep(format string, args ...any) {
	s.steps = append(s.steps, fmt.Sprintf(format, args...))
}

func (s *simulation) require(holds bool, format string, args ...any) {
	s.t.Helper()
	if !holds {
		s.t.Fatalf("%s\nstatus: %+v\nsteps:\n%s", fmt.Sprintf(format, args...), s.getSource().Status, strings.Join(s.steps, "\n"))
	}
}

func (s *simulation) takeRandomStep() {
	name := pick(s, "a", "b", "c")
	switch s.random.IntN(13) {
	case 0, 1, 2, 3:
		s.changeObject(name)
	case 4:
		s.logStep("delete object %s", name)
		s.must(client.IgnoreNotFound(s.objects.Tracker().Delete(configMaps, "shop", name)))
		s.models[name].exists = false
		if pick(s, true, false) {
			advanceTime(time.Second)
			s.changeObject(name)
		}
	case 5, 6:
		s.spec.DueTimeExpression = pick(s, correctExpression, correctExpression, correctExpression, optionalExpression, typoExpression, invalidExpression, "null")
		s.spec.Selector = pick(s, nil, nil, &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": "prod"}})
		s.spec.Template.Spec.Description = pick(s, "", "Renew it")
		s.updateSource()
	case 7:
		s.logStep("recreate the source")
		s.must(s.client.Delete(s.t.Context(), s.getSource()))
		synctest.Wait()
		s.createSource()
	case 8:
		s.setFault(pick(s, noFault, s.random.Int32N(faultCount)))
		s.logStep("watch fault %d", s.fault.Load())
	case 9:
		s.rejectsWrites.Store(pick(s, false, false, true))
		s.logStep("writes fail: %t", s.rejectsWrites.Load())
	case 10:
		s.logStep("stop the reconciler")
		s.stopReconciler()
	default:
		s.changeItem(name)
	}
}

func (s *simulation) changeObject(name string) {
	m := s.models[name]
	m.expires = pick(s, append(slices.Sorted(maps.Keys(dueDays)), m.expires, "", "soon")...)
	m.owner, m.tier = pick(s, "ada", "bob"), pick(s, "prod", "prod", "test")
	if !m.exists {
		m.uid = s.newUID()
	}
	s.logStep("set object %s to %+v", name, *m)
	annotations := map[string]any{"owner": m.owner}
	if m.expires != "" {
		annotations["expires"] = m.expires
	}
	object := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{
		"namespace": "shop", "name": name, "uid": string(m.uid), "resourceVersion": fmt.Sprint(len(s.steps)),
		"annotations": annotations, "labels": map[string]any{"tier": m.tier},
	}}}
	if m.exists {
		s.must(s.objects.Tracker().Update(configMaps, object, "shop"))
	} else {
		s.must(s.objects.Tracker().Create(configMaps, object, "shop"))
	}
	m.exists = true
}

func (s *simulation) changeItem(object string) {
	switch item := s.getItem(object); {
	case item == nil:
	case s.random.IntN(3) == 0:
		s.logStep("delete the item of %s", object)
		s.must(s.client.Delete(s.t.Context(), item))
		s.models[object].editedItem = ""
		s.models[object].hasMissedDeadline = false
	default:
		s.logStep("edit the item of %s", object)
		item.Spec.Priority, item.Spec.SnoozedUntil = v1alpha1.PriorityCritical, &metav1.Time{Time: time.Now().AddDate(1, 0, 0)}
		s.must(s.client.Update(s.t.Context(), item))
		s.models[object].editedItem = item.UID
	}
}

func (s *simulation) createSource() {
	s.must(s.client.Create(s.t.Context(), &v1alpha1.WorkItemSource{Name: "cm", UID: s.newUID(), Generation: 1, Spec: s.spec}))
}

func (s *simulation) updateSource() {
	s.logStep("set the source to %+v", s.spec)
	src := s.getSource()
	src.Spec = s.spec
	src.Generation++
	s.must(s.client.Update(s.t.Context(), src))
}

func (s *simulation) getSource() *v1alpha1.WorkItemSource {
	src := &v1alpha1.WorkItemSource{}
	s.must(s.client.Get(s.t.Context(), client.ObjectKey{Name: "cm"}, src))
	return src
}

func (s *simulation) getItem(object string) *v1alpha1.WorkItem {
	var list v1alpha1.WorkItemList
	s.must(s.client.List(s.t.Context(), &list, client.MatchingFields{indexSource: "cm/" + object}))
	s.require(len(list.Items) <= 1, "%s has %d items", object, len(list.Items))
	if len(list.Items) == 0 {
		return nil
	}
	return &list.Items[0]
}

// settleAndCheck waits out all backoffs and the wait for a successor, stands in for the WorkItem controller, and checks the rule.
func (s *simulation) settleAndCheck() {
	s.logStep("settle")
	s.startReconciler()
	advanceTime(6 * time.Minute)
	for name := range s.models {
		if item := s.getItem(name); item != nil {
			item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: time.Now()}, lifecycle.Evaluate(item, nil, time.Now())).Status
			s.must(s.client.Status().Update(s.t.Context(), item))
			s.models[name].hasMissedDeadline = item.Status.Occurrence > 0
		}
	}
	advanceTime(10 * time.Second)
	for name, m := range s.models {
		item := s.getItem(name)
		isIntact := item != nil && item.UID == m.editedItem && item.Spec.Priority == v1alpha1.PriorityCritical
		s.require(m.editedItem == "" || isIntact, "user state of %s is lost: %+v", name, item)
	}
	src := s.getSource()
	ready := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionReady)
	s.require(ready != nil && ready.ObservedGeneration == src.Generation, "the status is stale")
	switch {
	case s.fault.Load() != noFault || s.spec.DueTimeExpression == invalidExpression:
		s.require(ready.Status == metav1.ConditionFalse, "a broken source is Ready")
	case ready.Reason == v1alpha1.ReasonNothingSelected:
		s.require(s.spec.DueTimeExpression != "null", "an explicit null is an error")
		for name, m := range s.models {
			s.require(s.expectedDate(m) == "", "the source is blocked although it selects %s", name)
		}
	case ready.Reason == v1alpha1.ReasonDateFieldMissing:
		s.require(s.spec.DueTimeExpression == typoExpression || s.spec.DueTimeExpression == correctExpression, "an explicit null is an error")
		for name, m := range s.models {
			s.require(!isOpen(s.getItem(name)) || dueDays[s.expectedDate(m)] == "", "the source is blocked although %s has a date", name)
		}
	default:
		s.require(ready.Status == metav1.ConditionTrue || ready.Reason == v1alpha1.ReasonObjectsFailed, "a working source is not Ready")
		s.checkObjects(&src.Status)
	}
}

func isOpen(item *v1alpha1.WorkItem) bool {
	return item != nil && item.Spec.State != v1alpha1.StateCancelled
}

// expectedDate returns the text that the source should read from an object; empty for none.
func (s *simulation) expectedDate(m *objectModel) string {
	isSelected := m.exists && (s.spec.Selector == nil || m.tier == "prod")
	if !isSelected || s.spec.DueTimeExpression == typoExpression || s.spec.DueTimeExpression == "null" {
		return ""
	}
	return m.expires
}

func (s *simulation) checkObjects(status *v1alpha1.WorkItemSourceStatus) {
	isNamedIn := func(kind, name string) bool {
		c := meta.FindStatusCondition(status.Conditions, kind)
		return c != nil && strings.Contains(c.Message, "shop/"+name)
	}
	var failed int32
	for name, m := range s.models {
		item, date := s.getItem(name), s.expectedDate(m)
		switch {
		case isNamedIn(v1alpha1.ConditionObjectsFailed, name):
			failed++
			s.require(date == "soon" || s.rejectsWrites.Load(), "%s is reported without a cause", name)
		case date == "":
			s.require(!isOpen(item), "%s has no date, but an open item", name)
		default:
			s.require(isOpen(item) && item.Spec.DueTime.UTC().Format(time.DateOnly) == dueDays[date] && item.Spec.Assignee == m.owner,
				"%s is not reported and has no up-to-date item: %+v", name, item)
			isOutdated := item.Spec.Description != s.spec.Template.Spec.Description
			s.require(isOutdated == isNamedIn(v1alpha1.ConditionItemsOutdated, name), "%s is outdated: %t", name, isOutdated)
		}
	}
	s.require(status.Failed == failed, "%d objects failed", failed)
}

// checkRecovery removes all faults. Withdrawn items must then expire without any further event.
func (s *simulation) checkRecovery() {
	s.spec.DueTimeExpression = optionalExpression
	s.spec.Selector = nil
	s.updateSource()
	synctest.Wait()
	s.rejectsWrites.Store(false)
	s.setFault(noFault)
	s.settleAndCheck()
	advanceTime(20 * time.Hour) // The sequence itself takes less than four hours.
	s.settleAndCheck()
	advanceTime(4 * time.Hour)
	for name, m := range s.models {
		item := s.getItem(name)
		s.require(!m.hasMissedDeadline || item != nil, "the missed deadline of %s is lost", name)
	}
	advanceTime(6 * time.Hour)
	for name, m := range s.models {
		s.require(s.expectedDate(m) != "" || s.getItem(name) == nil, "the withdrawn item of %s did not expire", name)
	}
}

// newSimulationWithFixedDate returns a simulation whose source gives every object the same date.
func newSimulationWithFixedDate(t *testing.T) *simulation {
	t.Helper()
	s := newSimulation(t, 0)
	s.spec.DueTimeExpression = "'2027-03-01'"
	s.updateSource()
	return s
}

func TestItemIsNotWithdrawnWhileASuccessorCouldBeUnnoticed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := newSimulationWithFixedDate(t)
		s.changeObject("a")
		s.startReconciler()
		advanceTime(time.Minute)
		s.must(s.objects.Tracker().Delete(configMaps, "shop", "a"))
		advanceTime(time.Second)
		s.setFault(everyRequestFails)
		advanceTime(10 * time.Minute)
		s.require(isOpen(s.getItem("a")), "the item is withdrawn while the watch fails")
		s.setFault(noFault)
		advanceTime(5 * time.Minute)
		s.require(!isOpen(s.getItem("a")), "the item is still open after the watch has recovered")
	})
}

func TestFailedWithdrawalStaysReportedWhileWatchesAreRenewed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := newSimulationWithFixedDate(t)
		s.changeObject("a")
		s.startReconciler()
		advanceTime(time.Minute)
		s.rejectsWrites.Store(true)
		s.spec.DueTimeExpression = "null"
		s.updateSource()
		advanceTime(time.Minute)
		for end := time.Now().Add(time.Hour); time.Now().Before(end); advanceTime(5 * time.Second) {
			s.require(s.getSource().Status.Failed == 1, "the failed withdrawal is not reported at %s", time.Now())
		}
	})
}

func TestChangeBehindASilentWatchIsNoticedAfterItsTimeout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := newSimulationWithFixedDate(t)
		s.setFault(watchIsSilent)
		s.startReconciler()
		advanceTime(time.Minute)
		s.setFault(noFault) // The silent watch stays open.
		s.changeObject("a")
		advanceTime(time.Minute)
		s.require(s.getItem("a") == nil, "the silent watch has delivered an event")
		advanceTime(10 * time.Minute)
		s.require(isOpen(s.getItem("a")), "the object has no item after the watch's timeout")
	})
}

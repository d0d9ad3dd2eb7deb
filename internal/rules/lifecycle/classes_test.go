// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// inherit does what the controller does before it evaluates the item. class is nil if it is missing.
func (w *world) inherit(t *testing.T, class *v1alpha1.WorkItemClass) {
	t.Helper()
	stored := w.item
	if lifecycle.KeepsInherited(stored) {
		return
	}
	findClass := func(string) *v1alpha1.WorkItemClass { return class }
	next := inheritance.Resolve(stored, inheritance.Defaults{FindClass: findClass, Namespace: &inheritance.Namespace{}}).Inherited
	if !equality.Semantic.DeepEqual(next, stored.Status.Inherited) {
		w.item = inheritance.Apply(stored, next)
	}
}

// randomSettings returns settings whose fields differ from the given ones with some probability.
func randomSettings(rnd *rand.Rand, s v1alpha1.WorkItemClassSpec) v1alpha1.WorkItemClassSpec {
	random := randomSpec(rnd)
	var item v1alpha1.WorkItem
	applySpec(&item, &random)
	if s.Notify == nil || rnd.IntN(3) == 0 {
		s.Notify = item.Spec.Notify
	}
	if rnd.IntN(3) == 0 {
		s.Reminders = item.Spec.Reminders
	}
	if rnd.IntN(3) == 0 {
		s.Escalations = item.Spec.Escalations
	}
	if rnd.IntN(3) == 0 {
		s.RepeatEvery = []string{"", "1d", "1w"}[rnd.IntN(3)]
	}
	if rnd.IntN(3) == 0 {
		s.TimeZone = []string{"", "Europe/Berlin", "Pacific/Kiritimati", "America/Los_Angeles"}[rnd.IntN(4)]
	}
	return s
}

// randomEdit returns what a user or a manifest does to an item.
func randomEdit(rnd *rand.Rand, item *v1alpha1.WorkItem, now time.Time) func(*v1alpha1.WorkItemSpec) {
	later := now.Add(time.Duration(rnd.IntN(45*24)-5*24) * time.Hour)
	period := lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence)
	edits := []func(*v1alpha1.WorkItemSpec){
		func(s *v1alpha1.WorkItemSpec) { s.DueDate = v1alpha1.DateOf(later) },
		func(s *v1alpha1.WorkItemSpec) { s.SnoozedUntil = metaTime(later) },
		func(s *v1alpha1.WorkItemSpec) {
			s.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: period.Occurrence, Phase: period.Phase, Time: metaTime(now)}
		},
		state(v1alpha1.StateCompleted),
		state(v1alpha1.StateActive),
	}
	return edits[rnd.IntN(len(edits))]
}

// runUntil delivers what becomes due up to a time.
func (w *world) runUntil(t *testing.T, end time.Time) (sent []string) {
	t.Helper()
	for {
		at := w.now
		delivered, next := w.runUntilIdle(t)
		for _, m := range delivered {
			sent = append(sent, at.Format(time.DateTime)+" "+m.provider+": "+m.what)
		}
		if next.IsZero() || next.After(end) {
			w.now = end
			return sent
		}
		w.now = next
	}
}

// Twins get the same edits. One has its settings in its spec, and the other in a class, which is deleted at times.
func TestItemWithAClassSendsWhatItsTwinWithoutOneSends(t *testing.T) {
	t.Parallel()
	messages := 0
	for seed := range uint64(*yearItems) * 3 {
		rnd := rand.New(rand.NewPCG(chooseFirstSeed()+seed, 0))
		newTwin := func() *world {
			w := newWorld(wrappers.MakeWorkItem("renew", "ops").UID("5d0c3a52").Generation(1).Obj(), "team", "boss", pager)
			w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
			w.item.Spec.DueTime = nil
			w.item.Spec.DueDate = v1alpha1.DateOf(minute(20 * day))
			w.now = minute(0)
			return w
		}
		plain := newTwin()
		heir := newTwin()
		class := &v1alpha1.WorkItemClass{Name: v1alpha1.DefaultClassName}
		for step := range 20 {
			isFinished := plain.item.Status.Phase == v1alpha1.PhaseCompleted
			found := class
			switch choice := rnd.IntN(5); {
			case step == 0 || (choice < 2 && !isFinished):
				class.Spec = randomSettings(rnd, class.Spec)
				plain.edit(func(s *v1alpha1.WorkItemSpec) {
					c := class.Spec
					s.TimeZone, s.Notify, s.Reminders, s.RepeatEvery, s.Escalations = c.TimeZone, c.Notify, c.Reminders, c.RepeatEvery, c.Escalations
				})
			default:
				edit := randomEdit(rnd, plain.item, plain.now)
				plain.edit(edit)
				heir.edit(edit)
				if choice == 2 {
					found = nil
				}
			}
			heir.inherit(t, found)
			end := plain.now.Add(time.Duration(1+rnd.IntN(10*24)) * time.Hour)
			want := plain.runUntil(t, end)
			messages += len(want)
			if diff := cmp.Diff(want, heir.runUntil(t, end)); diff != "" {
				t.Fatalf("seed %d, step %d: the item with a class differs (-want +got):\n%s", seed, step, diff)
			}
		}
	}
	if messages == 0 {
		t.Error("no notification was sent")
	}
}

// edit changes the item's spec as the API server does.
func (w *world) edit(change func(*v1alpha1.WorkItemSpec)) {
	edited := w.item.DeepCopy()
	change(&edited.Spec)
	if !equality.Semantic.DeepEqual(edited.Spec, w.item.Spec) {
		edited.Generation++
	}
	w.item = edited
}

func TestItemThatNotifiesNoOneIsDegraded(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change func(*v1alpha1.WorkItemSpec)
		want   bool
	}{
		"no notify":          {func(*v1alpha1.WorkItemSpec) {}, true},
		"an empty notify":    {func(s *v1alpha1.WorkItemSpec) { s.Notify = []v1alpha1.NotifyTarget{} }, false},
		"no date":            {func(s *v1alpha1.WorkItemSpec) { s.DueTime = nil }, false},
		"completed":          {completeItem, false},
		"only an escalation": {func(s *v1alpha1.WorkItemSpec) { s.Escalations = []v1alpha1.EscalationStep{{Notify: targets(team)}} }, false},
	} {
		w := upcomingWorld(team)
		w.item.Spec.Notify = nil
		w.item.Spec.DueTime = metaTime(minute(40 * day))
		w.runDay(t, 0, tc.change)
		conditions := w.item.Status.Conditions
		c := meta.FindStatusCondition(conditions, v1alpha1.ConditionDegraded)
		if got := c != nil && c.Reason == v1alpha1.ReasonNobodyToNotify; got != tc.want {
			t.Errorf("%s: got the problem %+v, want NobodyToNotify to be %t", name, c, tc.want)
		}
		if !meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionReady) {
			t.Errorf("%s: the item is not Ready, which would fail a sync", name)
		}
	}
}

func TestWriteOfInheritedValuesYieldsUnlessItNotifies(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.item.Spec.Notify = nil
	w.inherit(t, &v1alpha1.WorkItemClass{Spec: v1alpha1.WorkItemClassSpec{Notify: targets(team)}})
	w.runDay(t, 40, due(40))
	stored := w.item
	for _, tc := range []struct {
		class     v1alpha1.WorkItemClassSpec
		wantYield bool
	}{
		{v1alpha1.WorkItemClassSpec{Notify: targets(team), RepeatEvery: "1w"}, true},
		{v1alpha1.WorkItemClassSpec{Notify: targets(team, "boss")}, false},
	} {
		w.item = stored
		w.inherit(t, &v1alpha1.WorkItemClass{Spec: tc.class})
		f := w.facts(w.decide())
		f.HasOnlyInherited = true
		if plan := lifecycle.NextStatus(f, w.decide()); !plan.ShouldWrite || plan.IsResultsOnly != tc.wantYield {
			t.Errorf("%+v: got a write %t that yields %t, want one that yields %t", tc.class, plan.ShouldWrite, plan.IsResultsOnly, tc.wantYield)
		}
	}
}

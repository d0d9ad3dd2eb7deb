// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	billing5, billing10 = "review-billing-20270305t0900", "review-billing-20270310t0900"
	shop5, shop10       = "review-shop-20270305t0900", "review-shop-20270310t0900"
)

func setEntries(names ...string) func(*v1alpha1.WorkItemScheduleSpec) {
	return func(spec *v1alpha1.WorkItemScheduleSpec) {
		spec.Each = nil
		for _, name := range names {
			spec.Each = append(spec.Each, v1alpha1.ScheduledFor{Name: name})
		}
	}
}

// newFixtureWithEntries returns a schedule that has created the items of the 5th and the 10th, but not of the 15th.
func newFixtureWithEntries(t *testing.T, names ...string) *fixture {
	t.Helper()
	l := newIdleFixture(t)
	l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) {
		setEntries(names...)(spec)
		spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "10d"}}
	})
	l.reconcile()
	return l
}

// apply edits the spec and reconciles after each change.
func (l *fixture) apply(changes ...func(*v1alpha1.WorkItemScheduleSpec)) {
	l.Helper()
	for _, change := range changes {
		l.editSpec(change)
		l.reconcile()
	}
}

func TestAddedEntry_GetsEachCreatedDueTimeOnce(t *testing.T) {
	t.Parallel()
	type edits = []func(*v1alpha1.WorkItemScheduleSpec)
	addShop := setEntries("billing", "shop")
	addShopWith := func(change func(*v1alpha1.WorkItemScheduleSpec)) edits {
		return edits{func(spec *v1alpha1.WorkItemScheduleSpec) { addShop(spec); change(spec) }}
	}
	for name, changes := range map[string]edits{
		"added":   {addShop},
		"renamed": {setEntries("shop")},
		"while suspended": {
			func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = true },
			addShop,
			func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Suspend = false },
		},
		"while invalid":          {mistypeZone, addShop, removeZone},
		"with other due times":   addShopWith(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Schedule = "0 9 5,10,20 * *" }),
		"with shorter reminders": addShopWith(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Reminders = nil }),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newFixtureWithEntries(t, "billing")
			l.deleteItem(billing5)
			l.apply(changes...)
			l.expectItems("after the edit", billing10, shop5, shop10)
			l.deleteItem(shop5)
			l.reconcile()
			l.expectItems("after a deletion", billing10, shop10)
		})
	}
}

func TestAddedEntry_GetsNoPastDueTime(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing")
	l.editSpec(setEntries("billing", "shop"))
	l.reconcileAt(march(5))
	l.expectItems("after the edit", billing5, billing10, "review-billing-20270315t0900", shop10, "review-shop-20270315t0900")
}

func TestAddedEntry_CatchesUpAfterARepair(t *testing.T) {
	t.Parallel()
	for _, cron := range []string{"0 9 5,10,15 * *", "0 9 5,10,25 * *"} {
		l := newFixtureWithEntries(t, "billing")
		l.deleteItem(billing10)
		l.apply(mistypeZone, setEntries("billing", "shop"))
		l.editSpec(func(spec *v1alpha1.WorkItemScheduleSpec) {
			spec.Schedule = cron
			spec.TimeZone = ""
			spec.Template.Spec.Reminders = nil
		})
		l.setQuota(0)
		l.reconcileAt(march(11))
		l.setQuota(100)
		l.expectMissed("2027-03-05T09:00:00Z")
		l.reconcile()
		l.expectItems("after the repair to "+cron, billing5, shop10)
	}
}

func TestAddedEntry_CanBeTheFirstOrNone(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ before, after []string }{{nil, []string{"shop"}}, {[]string{"shop"}, nil}} {
		l := newFixtureWithEntries(t, c.before...)
		l.apply(setEntries(c.after...))
		l.expectItems("after the edit", "review-20270305t0900", "review-20270310t0900", shop5, shop10)
	}
}

func TestAddedEntry_ThatWasRemovedGetsTheItemsThatItLacks(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing", "shop")
	l.apply(setEntries("billing"))
	l.deleteItem(shop10)
	l.deleteItem(billing10)
	l.apply(setEntries("shop", "billing"))
	l.expectItems("after the revert", billing5, shop5, shop10)
}

func TestAddedEntry_RetriesOnlyItsRejectedItem(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing")
	l.accepts = func(name string, _ []string) bool { return name != shop5 }
	l.apply(setEntries("billing", "shop"))
	l.expectItems("one is rejected", billing5, billing10, shop10)
	l.deleteItem(billing5)
	l.deleteItem(shop10)
	l.apply(setEntries("billing", "shop", "web"))
	l.setQuota(100)
	l.reconcile()
	l.expectItems("it is accepted", billing10, shop5, "review-web-20270305t0900", "review-web-20270310t0900")
	if st := l.status(); len(st.StartedDueTimes) > 0 || st.LastDueTime.UTC().Day() != 10 {
		t.Errorf("got the status %+v, want everything up to the 10th to be done", st)
	}
}

func TestAddedEntry_GetsAStartedDueTimeThatIsNoLongerNear(t *testing.T) {
	t.Parallel()
	l := newIdleFixture(t)
	l.accepts = func(name string, _ []string) bool { return name != billing5 }
	l.apply(func(spec *v1alpha1.WorkItemScheduleSpec) {
		setEntries("billing")(spec)
		spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "10d"}}
	})
	l.deleteItem(billing10)
	l.setQuota(100)
	l.apply(func(spec *v1alpha1.WorkItemScheduleSpec) { spec.Template.Spec.Reminders = nil }, setEntries("billing", "shop"))
	l.reconcileAt(march(10))
	l.expectItems("at its due time", shop10)
}

func TestAddedEntry_GetsNoDigestInAdvance(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing")
	l.apply(func(spec *v1alpha1.WorkItemScheduleSpec) {
		setEntries("shop")(spec)
		spec.Digest, spec.Template.Spec.Reminders = &v1alpha1.Digest{Within: "30d"}, nil
	})
	l.expectItems("after the edit", billing5, billing10)
}

func TestUpgrade_CreatesItemsOnlyForEntriesThatAreAddedLater(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing")
	l.editSpec(setEntries("billing", "web"))
	l.rewriteInOlderFormat()
	l.reconcile()
	l.expectItems("after the upgrade", billing5, billing10)
	l.apply(setEntries("billing", "web", "shop"))
	l.expectItems("after an edit", billing5, billing10, shop5, shop10)
}

func TestUpgrade_RecreatesNoDeletedItemOfAnAddedEntry(t *testing.T) {
	t.Parallel()
	l := newFixtureWithEntries(t, "billing")
	l.apply(setEntries("billing", "shop"))
	l.deleteItem(billing5)
	l.deleteItem(shop10)
	l.rewriteInOlderFormat()
	l.reconcile()
	l.expectItems("after the record was dropped", billing10, shop5)
	version := l.schedule().ResourceVersion
	l.reconcile()
	if l.schedule().ResourceVersion != version {
		t.Error("the status was written again, want it to be stable")
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"reflect"
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newClassTeam returns a team whose default class, and the class contracts, remind via mail in Tokyo.
func newClassTeam() Team {
	spec := v1alpha1.WorkItemClassSpec{
		TimeZone: "Asia/Tokyo", Notify: wrappers.Targets([]string{"mail"}), Reminders: []v1alpha1.Reminder{{Before: "7d"}},
	}
	classes := []v1alpha1.WorkItemClass{{Name: v1alpha1.DefaultClassName, Spec: spec}, {Name: "contracts", Spec: spec}}
	return Team{
		Providers: knownProviders("mail", "chat"),
		Defaults:  inheritance.Defaults{FindClass: inheritance.FindIn(classes), Namespace: &inheritance.Namespace{}},
	}
}

func (t *Team) add(settings Settings) *v1alpha1.WorkItem {
	item := newContractFrom(t.newOffer(settings, nil))
	t.Items = append(t.Items, item)
	return item
}

func expectOffers(t *testing.T, team Team, want ...Settings) {
	t.Helper()
	var got []Settings
	for _, offer := range team.ListOffers() {
		got = append(got, readOwnSettings(newContractFrom(offer)))
	}
	if !reflect.DeepEqual(got, want) { // It distinguishes an empty list from nil.
		t.Errorf("got items with %#v, want %#v", got, want)
	}
}

func TestClassComesFirstUnlessItLacksAProvider(t *testing.T) {
	team := newClassTeam()
	expectOffers(t, team, Settings{})
	team.add(remindVia("chat"))
	expectOffers(t, team, Settings{}, remindVia("chat"))
	team.Providers = knownProviders("chat")
	expectOffers(t, team, remindVia("chat"), Settings{})
}

func TestOffersCopyOnlyWhatASpecHas(t *testing.T) {
	for _, settings := range []Settings{
		{ClassName: "contracts"},
		{Reminders: []v1alpha1.Reminder{}},
		{ClassName: "contracts", Notify: wrappers.Targets([]string{"chat"}), Escalations: []v1alpha1.EscalationStep{}},
		remindVia("mail", "7d"), // The steps of the class.
	} {
		team := newClassTeam()
		delete(team.add(settings).Annotations, AnnotationAddedBy)
		expectOffers(t, team, Settings{}, settings)
	}
}

func TestSilenceAndMissingClassesAreNotOffered(t *testing.T) {
	team := newClassTeam()
	team.add(Settings{Notify: []v1alpha1.NotifyTarget{}})
	team.add(Settings{ClassName: "contracts"})
	team.add(Settings{ClassName: "contracts", Notify: wrappers.Targets([]string{"mail"})})
	team.add(Settings{})
	team.Defaults.FindClass = inheritance.FindIn(nil)
	expectOffers(t, team, remindVia("chat"), remindVia("mail"))
}

func TestItemsShowAClassThatTheBoardMayNotRead(t *testing.T) {
	team := newClassTeam()
	item := team.add(Settings{})
	team.Defaults = inheritance.Defaults{}
	expectOffers(t, team, Settings{})
	if got := team.DefaultClass(); got != v1alpha1.DefaultClassName {
		t.Errorf("got the default class %q, want that of the item", got)
	}

	item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDegraded, Reason: v1alpha1.ReasonClassNotFound}}
	expectOffers(t, team, remindVia("chat"), remindVia("mail"))
}

func TestExtraReminderKeepsThoseOfTheClassAndBecomesNoOffer(t *testing.T) {
	team := newClassTeam()
	class := team.ListOffers()[0]
	if same, _ := class.WithReminder("7d"); same.Settings.Reminders != nil {
		t.Errorf("got %v, want no copy for a reminder that the class has", same.Settings.Reminders)
	}
	extended, _ := class.WithReminder("3mo")
	if want := (Settings{Reminders: remindVia("", "3mo", "7d").Reminders}); !reflect.DeepEqual(extended.Settings, want) {
		t.Errorf("got %+v, want %+v", extended.Settings, want)
	}
	team.add(extended.Settings)
	expectOffers(t, team, Settings{})
}

func TestOfferWithoutItsExtraReminderHasNoEmptyList(t *testing.T) {
	team := Team{Providers: knownProviders("mail")}
	team.add(remindVia("mail", "3mo"))
	expectOffers(t, team, remindVia("mail"))
}

func TestNewItemHasAZoneOnlyIfItInheritsNone(t *testing.T) {
	for name, tc := range map[string]struct {
		settings                      Settings
		annotation, written, applying string
	}{
		"the class":                    {Settings{}, "", "", "Asia/Tokyo"},
		"the namespace":                {Settings{}, "America/Lima", "", "America/Lima"},
		"the namespace, with no class": {remindVia("chat"), "America/Lima", "", "America/Lima"},
		"neither":                      {remindVia("chat"), "", "Pacific/Auckland", "Pacific/Auckland"},
		"an invalid annotation":        {remindVia("chat"), "Lima", "Pacific/Auckland", "Pacific/Auckland"},
	} {
		team := newClassTeam()
		team.Defaults.Namespace.TimeZone = tc.annotation
		item := team.add(tc.settings)
		spec := item.Spec
		if spec.DueDate != "2027-03-01" || spec.DueTime != nil || spec.TimeZone != tc.written || spec.Renewal.TimeZone != tc.written {
			t.Errorf("%s: got %+v, want a day with the zone %q", name, spec, tc.written)
		}
		if got := deadline.CalendarOf(item).ZoneName(); got != tc.applying {
			t.Errorf("%s: got the zone %s, want %s", name, got, tc.applying)
		}
	}
}

func TestDayInAZoneWithoutANameIsAnInstant(t *testing.T) {
	s := Submission{Values: Values{FieldDate: "2027-03-01"}, Time: now.In(time.FixedZone("+05", 5*60*60))}
	spec := s.NewItem(Offer{}).Spec
	if want := time.Date(2027, 3, 1, 4, 0, 0, 0, time.UTC); spec.DueDate != "" || !spec.DueTime.Time.Equal(want) {
		t.Errorf("got %+v, want the due time %v", spec, want)
	}
}

func TestEditKeepsAnInheritedZoneAndEmptyLists(t *testing.T) {
	team := newClassTeam()
	item := team.add(Settings{Reminders: []v1alpha1.Reminder{}})
	item.Spec.Renewal = nil
	s := changeField(item, FieldRenewal, "1y")
	s.Values[FieldDate] = "2027-04-01"
	spec := s.ApplyActions(s.EditDefinition(item)).Spec
	if !spec.InheritsZone() || spec.Rescheduled.DueDate != "2027-04-01" || spec.Reminders == nil || spec.Notify != nil {
		t.Errorf("got %+v, want a new day without a zone, and the same lists", spec)
	}
}

func TestOnlyInheritedValuesAreDescribed(t *testing.T) {
	team := newClassTeam()
	team.Defaults.Namespace.TimeZone = "America/Lima"
	fromClass, fromNamespace := DescribeInherited(team.add(Settings{ClassName: "contracts", Notify: wrappers.Targets([]string{"chat"})}))
	if want := []string{"7 days before: remind via chat"}; !slices.Equal(fromClass, want) {
		t.Errorf("got %q from the class, want %q", fromClass, want)
	}
	if want := []string{"Time zone: America/Lima"}; !slices.Equal(fromNamespace, want) {
		t.Errorf("got %q from the namespace, want %q", fromNamespace, want)
	}
}

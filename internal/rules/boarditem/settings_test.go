// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func remindVia(provider string, leads ...string) Settings {
	s := Settings{Notify: wrappers.Targets([]string{provider})}
	for _, lead := range leads {
		s.Reminders = append(s.Reminders, v1alpha1.Reminder{Before: lead})
	}
	return s
}

func TestOffersAreDistinctUsableAndSortedByUse(t *testing.T) {
	digest := newContract(remindVia("digest"))
	wrappers.Digest(digest)
	missing := newContract(remindVia("typo"))
	missing.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue}}
	cancelled := newContract(remindVia("former"))
	cancelled.Spec.State = v1alpha1.StateCancelled
	escalating := newContract(Settings{RepeatEvery: "24h"})
	wrappers.Escalate(48*time.Hour, "pager", "chat")(escalating)

	var got [][]string
	for _, offer := range listOffers([]*v1alpha1.WorkItem{
		digest, missing, newContract(remindVia("typo")), cancelled, newContract(Settings{RepeatEvery: "1d"}), escalating,
		newContract(remindVia("mail", "3mo", "14d")), newContract(remindVia("mail", "2w", "3mo")),
	}, knownProviders()) {
		got = append(got, offer.Settings.Describe())
	}
	want := [][]string{
		{"3 months before: remind via mail", "14 days before: remind via mail", "When due: notify via mail"},
		{"2 days late: escalate via chat and pager", "While overdue: repeat every day"},
	}
	if !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFirstNotification(t *testing.T) {
	due := time.Date(2027, 3, 1, 9, 0, 0, 0, auckland)
	item := newContract(remindVia("mail", "7d"))
	for at, want := range map[time.Time]time.Time{now: due.AddDate(0, 0, -7), due.Add(time.Hour): due.Add(time.Hour)} {
		if first, _ := FindFirstNotification(item, at); !first.At.Equal(want) {
			t.Errorf("created at %v: got %+v, want the time %v", at, first, want)
		}
	}
}

func listOffers(items []*v1alpha1.WorkItem, providers Providers) []Offer {
	return Team{Items: items, Providers: providers}.ListOffers()
}

func knownProviders(names ...string) Providers { return Providers{Names: names, AreKnown: true} }

func TestTeamWithoutOpenItemsIsOfferedItsFormerSettings(t *testing.T) {
	item := newContract(remindVia("mail"))
	item.Spec.State = v1alpha1.StateCompleted
	if offers := listOffers([]*v1alpha1.WorkItem{item}, knownProviders("mail")); len(offers) != 1 || offers[0].Count != 1 {
		t.Errorf("got %v, want the item's settings", offers)
	}
	if offers := listOffers([]*v1alpha1.WorkItem{item}, knownProviders()); len(offers) != 0 {
		t.Errorf("got %v, want no offer of a provider that is gone", offers)
	}
	if offers := listOffers([]*v1alpha1.WorkItem{item}, Providers{}); len(offers) != 1 {
		t.Errorf("got %v, want the item's settings for a user who cannot list providers", offers)
	}
}

func TestProvidersAreOfferedUntilAnAdministratorChoosesSettings(t *testing.T) {
	added := newContract(remindVia("mail", "3mo"))
	created := newContract(remindVia("mail", "7d"))
	delete(created.Annotations, AnnotationAddedBy)
	const chat, mail = "When due: notify via chat", "When due: notify via mail"
	for name, tc := range map[string]struct {
		items []*v1alpha1.WorkItem
		want  [][]string
	}{
		"no items":                {nil, [][]string{{chat}, {mail}}},
		"an item from the board":  {[]*v1alpha1.WorkItem{added}, [][]string{{mail}, {chat}}},
		"an administrator's item": {[]*v1alpha1.WorkItem{created}, [][]string{{"7 days before: remind via mail", mail}}},
	} {
		var got [][]string
		for _, offer := range listOffers(tc.items, knownProviders("mail", "chat")) {
			got = append(got, offer.Settings.Describe())
		}
		if !slices.EqualFunc(got, tc.want, slices.Equal) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAddedReminderGoesToTheProvidersThatAreNotifiedFirst(t *testing.T) {
	mail := wrappers.Targets([]string{"mail"})
	paging := remindVia("pager", "1d", "7d")
	paging.Reminders[1].Notify = mail
	for _, settings := range []Settings{remindVia("mail"), paging, {Escalations: []v1alpha1.EscalationStep{{Notify: mail}}}} {
		extended, _ := Offer{Settings: settings}.WithReminder("3mo")
		if got, want := extended.Applied().Describe()[0], "3 months before: remind via mail"; got != want {
			t.Errorf("%+v: got %q, want %q", settings, got, want)
		}
	}
}

func TestTeamZoneIsTheMostUsedOne(t *testing.T) {
	var items []*v1alpha1.WorkItem
	for _, name := range []string{"", "", "", "Typo", "Typo", "Typo", "Asia/Tokyo", "Australia/Sydney", "Australia/Sydney"} {
		items = append(items, &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{TimeZone: name}})
	}
	if got := FindTeamZone(items, auckland).String(); got != "Australia/Sydney" {
		t.Errorf("got %s, want Australia/Sydney", got)
	}
	if got := FindTeamZone(items[:6], auckland); got != auckland {
		t.Errorf("got %s, want the board's zone", got)
	}
}

func TestFirstReminderDoesNotBecomeAnOffer(t *testing.T) {
	items := []*v1alpha1.WorkItem{newContract(remindVia("mail", "7d")), newContract(remindVia("mail", "30d", "7d"))}
	for _, item := range items {
		delete(item.Annotations, AnnotationAddedBy)
	}
	for _, first := range []string{"3mo", "6w", "30d"} {
		offer, _ := Offer{Settings: remindVia("mail", "7d")}.WithReminder(first)
		items = append(items, newContract(offer.Settings))
	}
	for state, want := range map[v1alpha1.WorkItemState][]int{v1alpha1.StateActive: {3, 2}, v1alpha1.StateCancelled: {2, 2}} {
		items[0].Spec.State = state
		var counts []int
		for _, offer := range listOffers(items, knownProviders()) {
			counts = append(counts, offer.Count)
		}
		if !slices.Equal(counts, want) {
			t.Errorf("the copied item is %s: got offers with the counts %v, want %v", state, counts, want)
		}
	}
}

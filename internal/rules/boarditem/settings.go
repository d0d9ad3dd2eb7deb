// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Settings are the fields of an item that decide who is notified, and when.
type Settings struct {
	Notify      []v1alpha1.NotifyTarget
	Reminders   []v1alpha1.Reminder
	RepeatEvery string
	Escalations []v1alpha1.EscalationStep
}

// ReadSettings returns the settings of an item. They point into the item.
func ReadSettings(item *v1alpha1.WorkItem) Settings {
	spec := &item.Spec
	return Settings{Notify: spec.Notify, Reminders: spec.Reminders, RepeatEvery: spec.RepeatEvery, Escalations: spec.Escalations}
}

// Offer is a set of settings that a new item can have.
type Offer struct {
	Settings Settings
	// ID is the same on every replica, and for settings that differ only in spelling or order.
	ID string
	// Count is the number of items that have the settings.
	Count int
}

// Providers are the providers that a namespace may use. The zero value means that they are unknown.
type Providers struct {
	Names    []string
	AreKnown bool
}

// ListOffers returns the distinct settings of one namespace's items, with the most common first. Each provider is an offer too,
// unless an administrator has chosen the team's settings by creating an item.
func ListOffers(items []*v1alpha1.WorkItem, providers Providers) []Offer {
	isTeamSetting := map[string]bool{} // By ID.
	for _, item := range items {
		if item.Annotations[AnnotationAddedBy] == "" && apiutil.IsTask(item) {
			isTeamSetting[ReadSettings(item).id()] = true
		}
	}
	isOriginal := maps.Clone(isTeamSetting) // Settings to which the form has added no reminder.
	var plain []Offer
	for _, provider := range slices.Sorted(slices.Values(providers.Names)) {
		settings := Settings{Notify: []v1alpha1.NotifyTarget{{ProviderName: provider}}}
		plain = append(plain, Offer{Settings: settings, ID: settings.id()})
		isOriginal[settings.id()] = true
	}

	isFinished := func(item *v1alpha1.WorkItem) bool { return !deadline.Of(item).IsActive() }
	offers := collectOffers(slices.DeleteFunc(slices.Clone(items), isFinished), isOriginal)
	if len(offers) == 0 {
		// A finished item does not report that its provider was deleted, or is no longer shared.
		isUnusable := func(offer Offer) bool { return providers.AreKnown && !offer.Settings.usesOnly(providers.Names) }
		offers = slices.DeleteFunc(collectOffers(items, isOriginal), isUnusable)
	}
	if slices.ContainsFunc(offers, func(offer Offer) bool { return isTeamSetting[offer.ID] }) {
		return offers
	}
	for _, offer := range plain {
		if !slices.ContainsFunc(offers, func(other Offer) bool { return other.ID == offer.ID }) {
			offers = append(offers, offer)
		}
	}
	return offers
}

func (s Settings) usesOnly(providers []string) bool {
	targets := slices.Clone(s.Notify)
	for _, reminder := range s.Reminders {
		targets = append(targets, reminder.Notify...)
	}
	for _, step := range s.Escalations {
		targets = append(targets, step.Notify...)
	}
	isUnusable := func(target v1alpha1.NotifyTarget) bool { return !slices.Contains(providers, target.ProviderName) }
	return !slices.ContainsFunc(targets, isUnusable)
}

// id returns the value for Offer.ID, or "" if the settings notify no one.
func (s Settings) id() string {
	steps := s.Describe()
	if len(steps) == 0 {
		return ""
	}
	return strings.TrimPrefix(apiutil.Hash(strings.Join(steps, "\n")), "sha256:")
}

// withoutAddedReminder undoes WithReminder. One contract's notice period is not a setting of its team.
func (s Settings) withoutAddedReminder(isOriginal map[string]bool) Settings {
	if len(s.Reminders) == 0 || isOriginal[s.id()] {
		return s
	}
	original := s
	original.Reminders = s.Reminders[1:]
	if id := original.id(); id != "" && isOriginal[id] {
		return original
	}
	return s
}

func collectOffers(items []*v1alpha1.WorkItem, isOriginal map[string]bool) []Offer {
	byID := map[string]Offer{}
	hasMissingProvider := map[string]bool{}
	for _, item := range items {
		if !apiutil.IsTask(item) {
			continue
		}
		settings := ReadSettings(item).withoutAddedReminder(isOriginal)
		id := settings.id()
		if id == "" {
			continue
		}
		byID[id] = Offer{Settings: settings, ID: id, Count: byID[id].Count + 1}
		if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionProviderMissing) {
			hasMissingProvider[id] = true // One report is enough, because a new item has no condition yet.
		}
	}
	var offers []Offer
	for id, offer := range byID {
		if !hasMissingProvider[id] {
			offers = append(offers, offer)
		}
	}
	slices.SortFunc(offers, func(a, b Offer) int { return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.ID, b.ID)) })
	return offers
}

// FindFirstNotification returns what an item would send first if it were created now. ok is false if it would send nothing.
func FindFirstNotification(item *v1alpha1.WorkItem, now time.Time) (first lifecycle.Upcoming, ok bool) {
	item = item.DeepCopy()
	item.CreationTimestamp = *apiutil.Timestamp(now)
	item.Generation = 1
	item.UID = "preview"
	for _, firing := range lifecycle.Evaluate(item, nil, now).Fired {
		if len(firing.Notify) > 0 {
			return lifecycle.Upcoming{Firing: firing, At: now}, true
		}
	}
	for upcoming := range lifecycle.Forecast(item, nil, now) {
		if len(upcoming.Notify) > 0 {
			return upcoming, true
		}
	}
	return lifecycle.Upcoming{}, false
}

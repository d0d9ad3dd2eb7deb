// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
)

// Offer is a set of settings that a new item can have.
type Offer struct {
	// Settings are written to the item's spec.
	Settings Settings
	// Inherited is what the controller will add to them, or nil.
	Inherited *v1alpha1.Inherited
	// ID is the same on every replica, and for settings that differ only in spelling or order.
	ID string
	// Count is the number of items that have the settings.
	Count int
}

// draft returns an item with the offer's settings, which is due on some day and has no time zone of its own.
func (o Offer) draft() *v1alpha1.WorkItem {
	s := o.Settings
	item := &v1alpha1.WorkItem{}
	item.Spec = v1alpha1.WorkItemSpec{
		DueDate: "2000-01-01", ClassName: s.ClassName,
		Notify: s.Notify, Reminders: s.Reminders, RepeatEvery: s.RepeatEvery, Escalations: s.Escalations,
	}
	item.Status.Inherited = o.Inherited
	return item
}

// Applied returns the settings that will apply to the item.
func (o Offer) Applied() Settings { return ReadSettings(o.draft()) }

// IsDefaultClass reports whether the item leaves all its notifications to the class of its namespace.
func (o Offer) IsDefaultClass() bool {
	s := o.Settings
	return s.ClassName == "" && s.Notify == nil && s.Reminders == nil && s.RepeatEvery == "" && s.Escalations == nil
}

// id returns the value for ID, or "" if the offer notifies no one.
func (o Offer) id() string {
	applied := o.Applied()
	steps := applied.Describe()
	if len(steps) == 0 {
		return ""
	}
	if applied.ClassName != "" {
		// The same steps are another choice if they follow other changes of a class.
		s := o.Settings
		inherits := []bool{s.ClassName == "", s.Notify == nil, s.Reminders == nil, s.RepeatEvery == "", s.Escalations == nil}
		steps = append(steps, fmt.Sprint(applied.ClassName, inherits))
	}
	return strings.TrimPrefix(apiutil.Hash(strings.Join(steps, "\n")), "sha256:")
}

// Team is what the board knows about a namespace.
type Team struct {
	Items     []*v1alpha1.WorkItem
	Providers Providers
	// Defaults has no FindClass if the board may not read classes, and no Namespace if it may not read that.
	Defaults inheritance.Defaults
}

// newOffer returns an offer of settings. seen is what an item with those settings has inherited, or nil. It stands in for the
// defaults that the board may not read.
func (t Team) newOffer(settings Settings, seen *v1alpha1.Inherited) Offer {
	offer := Offer{Settings: settings}
	if t.Defaults.FindClass == nil || t.Defaults.Namespace == nil {
		offer.Inherited = seen
	}
	offer.Inherited = inheritance.Resolve(offer.draft(), t.Defaults).Inherited
	offer.ID = offer.id()
	return offer
}

// copyOffer returns an offer of an item's own settings.
func (t Team) copyOffer(item *v1alpha1.WorkItem) Offer {
	degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	if degraded != nil && degraded.Reason == v1alpha1.ReasonClassNotFound {
		return t.newOffer(readOwnSettings(item), nil) // The item keeps values that a new one would not get.
	}
	return t.newOffer(readOwnSettings(item), item.Status.Inherited)
}

// DefaultClass returns the name of the class that an item without settings gets, or "" if there is none or it is unknown.
func (t Team) DefaultClass() string {
	if name := t.newOffer(Settings{}, nil).Applied().ClassName; name != "" {
		return name
	}
	offers := t.ListOffers()
	if i := slices.IndexFunc(offers, Offer.IsDefaultClass); i >= 0 {
		return offers[i].Applied().ClassName
	}
	return ""
}

// ListOffers returns the team's class, and then the distinct settings of its items, with the most common first. Each provider is
// an offer too, unless an administrator has chosen the team's settings with a class or by creating an item.
func (t Team) ListOffers() []Offer {
	isTeamSetting := map[string]bool{} // By ID.
	for _, item := range t.Items {
		if item.Annotations[AnnotationAddedBy] == "" && apiutil.IsTask(item) {
			isTeamSetting[t.copyOffer(item).ID] = true
		}
	}
	isOriginal := maps.Clone(isTeamSetting) // Settings to which the form has added no reminder.
	var plain []Offer
	for _, provider := range slices.Sorted(slices.Values(t.Providers.Names)) {
		offer := t.newOffer(Settings{Notify: []v1alpha1.NotifyTarget{{ProviderName: provider}}}, nil)
		plain = append(plain, offer)
		isOriginal[offer.ID] = true
	}
	class := t.newOffer(Settings{}, nil)
	isOriginal[class.ID] = true

	isFinished := func(item *v1alpha1.WorkItem) bool { return !deadline.Of(item).IsActive() }
	offers := t.collectOffers(slices.DeleteFunc(slices.Clone(t.Items), isFinished), isOriginal)
	if len(offers) == 0 {
		// A finished item does not report that its provider was deleted, or is no longer shared.
		offers = slices.DeleteFunc(t.collectOffers(t.Items, isOriginal), t.lacksProviders)
	}
	if i := slices.IndexFunc(offers, Offer.IsDefaultClass); i >= 0 {
		class = offers[i]
		offers = slices.Delete(offers, i, i+1)
	}
	hasClass := class.ID != ""
	if hasClass && !t.lacksProviders(class) {
		return slices.Insert(offers, 0, class)
	}

	if !slices.ContainsFunc(offers, func(offer Offer) bool { return isTeamSetting[offer.ID] }) {
		for _, offer := range plain {
			if !slices.ContainsFunc(offers, func(other Offer) bool { return other.ID == offer.ID }) {
				offers = append(offers, offer)
			}
		}
	}
	if hasClass {
		offers = append(offers, class) // It lacks a provider, so it must not displace settings that work.
	}
	return offers
}

func (t Team) lacksProviders(offer Offer) bool {
	return len(t.Providers.ListUnusable(offer.Applied())) > 0
}

// withoutAddedReminder undoes WithReminder. One contract's notice period is not a setting of its team.
func (t Team) withoutAddedReminder(offer Offer, isOriginal map[string]bool) Offer {
	if len(offer.Settings.Reminders) == 0 || isOriginal[offer.ID] {
		return offer
	}
	settings := offer.Settings
	settings.Reminders = settings.Reminders[1:]
	shortened := t.newOffer(settings, offer.Inherited)
	settings.Reminders = nil
	inheriting := t.newOffer(settings, offer.Inherited)

	candidates := []Offer{shortened}
	if slices.Equal(inheriting.Applied().Describe(), shortened.Applied().Describe()) {
		candidates = []Offer{inheriting, shortened} // The other reminders are a copy of the class's, or there are none.
	}
	for _, original := range candidates {
		if original.ID != "" && isOriginal[original.ID] {
			return original
		}
	}
	return offer
}

func (t Team) collectOffers(items []*v1alpha1.WorkItem, isOriginal map[string]bool) []Offer {
	byID := map[string]Offer{}
	hasMissingProvider := map[string]bool{}
	for _, item := range items {
		if !apiutil.IsTask(item) {
			continue
		}
		offer := t.withoutAddedReminder(t.copyOffer(item), isOriginal)
		lacksClass := offer.Settings.ClassName != "" && offer.Applied().ClassName == ""
		if offer.ID == "" || lacksClass {
			continue
		}
		offer.Count = byID[offer.ID].Count + 1
		byID[offer.ID] = offer
		if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionProviderMissing) {
			hasMissingProvider[offer.ID] = true // One report is enough, because a new item has no condition yet.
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

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Settings are the fields of a spec that decide who is notified, and when. A nil list is inherited, and an empty one means none.
type Settings struct {
	ClassName   string
	Notify      []v1alpha1.NotifyTarget
	Reminders   []v1alpha1.Reminder
	RepeatEvery string
	Escalations []v1alpha1.EscalationStep
}

// ReadSettings returns the settings that apply to an item, including those that it inherits. They point into the item.
func ReadSettings(item *v1alpha1.WorkItem) Settings {
	s := item.Settings()
	applied := Settings{Notify: s.Notify, Reminders: s.Reminders, RepeatEvery: s.RepeatEvery, Escalations: s.Escalations}
	if item.Status.Inherited != nil {
		applied.ClassName = item.Status.Inherited.ClassName
	}
	return applied
}

func readOwnSettings(item *v1alpha1.WorkItem) Settings {
	spec := &item.Spec
	return Settings{
		ClassName: spec.ClassName, Notify: spec.Notify, Reminders: spec.Reminders, RepeatEvery: spec.RepeatEvery, Escalations: spec.Escalations,
	}
}

// Providers are the providers that a namespace may use. The zero value means that they are unknown.
type Providers struct {
	Names    []string
	AreKnown bool
}

// ListUnusable returns the providers of some settings that the namespace is known not to have.
func (p Providers) ListUnusable(s Settings) []v1alpha1.NotifyTarget {
	if !p.AreKnown {
		return nil
	}
	targets := slices.Clone(s.Notify)
	for _, reminder := range s.Reminders {
		targets = append(targets, reminder.Notify...)
	}
	for _, step := range s.Escalations {
		targets = append(targets, step.Notify...)
	}
	var unusable []v1alpha1.NotifyTarget
	for _, target := range targets {
		if !slices.Contains(p.Names, target.ProviderName) && !slices.Contains(unusable, target) {
			unusable = append(unusable, target)
		}
	}
	return unusable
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

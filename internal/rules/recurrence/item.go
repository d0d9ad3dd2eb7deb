// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/period"
)

const (
	maxNameLength  = 253
	maxLabelLength = 63
	// nameTimeLayout is how a due time stands at the end of an item's name, in UTC.
	nameTimeLayout = "20060102t1504"
)

// ItemName is the name of the item of a schedule for a due time, and for one of those in each; an empty
// name is for a schedule without each. Two controllers that make the same item give it the same name, and
// the API server accepts that only once.
func ItemName(schedule, each string, due time.Time) string {
	name := schedule
	if each != "" {
		name += "-" + each
	}
	return shortenName(name, maxNameLength-len("-"+nameTimeLayout)) + "-" + due.UTC().Format(nameTimeLayout)
}

// LabelOf is the value of the label v1alpha1.LabelSchedule of the items of a schedule: its name, or what
// is left of a long one.
func LabelOf(schedule string) string { return shortenName(schedule, maxLabelLength) }

// shortenName cuts a name that is too long. A digest of it keeps it unique.
func shortenName(name string, limit int) string {
	if len(name) <= limit {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	digest := "-" + hex.EncodeToString(sum[:4])
	return strings.TrimRight(name[:limit-len(digest)], "-.") + digest
}

// Entries are those for whom a schedule makes items; one without a name if it does not say.
func Entries(s *v1alpha1.WorkItemSchedule) []v1alpha1.ScheduledFor {
	if len(s.Spec.Each) == 0 {
		return []v1alpha1.ScheduledFor{{}}
	}
	return s.Spec.Each
}

// Owed are those of the Entries whose items for a due time were not made yet, according to the status. Some may
// exist all the same: whoever made them ended before the status was written.
func Owed(s *v1alpha1.WorkItemSchedule, due time.Time) []v1alpha1.ScheduledFor {
	entries := Entries(s)
	for _, started := range s.Status.StartedDueTimes {
		if started.DueTime.Time.Equal(due) {
			return slices.DeleteFunc(slices.Clone(entries), func(entry v1alpha1.ScheduledFor) bool {
				return !slices.Contains(started.Missing, v1alpha1.EntryName(entry.Name))
			})
		}
	}
	return entries
}

// Item is the item of a schedule for a due time and one of its Entries. Nobody owns it: it is the evidence
// that something was done, and outlives the schedule.
func Item(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, due time.Time) *v1alpha1.WorkItem {
	from := s.Spec.Template.DeepCopy()
	meta := from.Metadata.ObjectMeta()
	meta.Name, meta.Namespace = ItemName(s.Name, entry.Name, due), s.Namespace
	meta.Labels[v1alpha1.LabelSchedule] = LabelOf(s.Name)
	return &v1alpha1.WorkItem{
		ObjectMeta: meta,
		Spec: v1alpha1.WorkItemSpec{
			Title: from.Spec.Title, Description: from.Spec.Description, Links: from.Spec.Links,
			DueTime:  &metav1.Time{Time: due},
			Assignee: cmp.Or(entry.Assignee, from.Spec.Assignee), Priority: from.Spec.Priority,
			Notify: from.Spec.Notify, Reminders: from.Spec.Reminders, RepeatEvery: from.Spec.RepeatEvery, Escalations: from.Spec.Escalations,
		},
	}
}

// Made tells whether an item is one of a schedule: it has its label, and a name that the schedule gives.
func Made(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) bool {
	end := len(item.Name) - len("-"+nameTimeLayout)
	if end < 1 || item.Namespace != s.Namespace || item.Labels[v1alpha1.LabelSchedule] != LabelOf(s.Name) || item.Name[end] != '-' {
		return false
	}
	if _, err := time.Parse(nameTimeLayout, item.Name[end+1:]); err != nil {
		return false
	}
	// What follows the schedule's name is one of each, perhaps one that it does not have any more.
	name := item.Name[:end]
	return name == shortenName(s.Name, maxNameLength-len("-"+nameTimeLayout)) || strings.HasPrefix(name, s.Name+"-") ||
		len(s.Name) > maxNameLength-2*maxLabelLength && strings.HasPrefix(name, s.Name[:maxNameLength-2*maxLabelLength])
}

// Expires is when an item is deleted that the schedule has made; zero if it is kept. It has to be done,
// and everybody who has to hear of that must have heard.
func Expires(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) time.Time {
	keep, err := period.Of(s.Spec.KeepFinished)
	if err != nil || !Made(s, item) || lifecycle.IsActive(item) || item.Status.ObservedGeneration != item.Generation ||
		item.Status.Phase != v1alpha1.PhaseCompleted && item.Status.Phase != v1alpha1.PhaseCancelled || !lifecycle.IsFullyDelivered(&item.Status) {
		return time.Time{}
	}
	finished := item.CreationTimestamp.Time
	if item.Status.TransitionTime != nil {
		finished = item.Status.TransitionTime.Time
	}
	return finished.Add(keep)
}

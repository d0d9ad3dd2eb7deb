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
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	maxNameLength  = 253
	maxLabelLength = 63
	// nameTimeLayout formats the UTC due time at the end of an item's name.
	nameTimeLayout = "20060102t1504"
)

// ItemName returns the name of a schedule's item for a due time and an entry of spec.each, which is empty if the
// schedule has no entries. The name is deterministic, so the API server rejects a duplicate from another replica.
func ItemName(schedule, each string, due time.Time) string {
	name := schedule
	if each != "" {
		name += "-" + each
	}
	return shortenName(name, maxNameLength-len("-"+nameTimeLayout)) + "-" + due.UTC().Format(nameTimeLayout)
}

// ItemNames are the two names that an item can have. The usual one is ambiguous: the schedule review with the entry
// billing shares it with the schedule review-billing. Whichever creates its item second uses the fallback.
type ItemNames struct {
	Usual, Fallback string
	label           string
}

// NewItemNames returns ItemName and its fallback, which also contains a hash of the schedule's name.
func NewItemNames(schedule, each string, due time.Time) ItemNames {
	return ItemNames{
		Usual:    ItemName(schedule, each, due),
		Fallback: ItemName(schedule, strings.TrimPrefix(each+hashSuffix(schedule), "-"), due),
		label:    LabelValue(schedule),
	}
}

// Choose returns the name that the item has or will get. labelOf returns the v1alpha1.LabelSchedule of the item with a
// name, or "" if there is none.
func (n ItemNames) Choose(labelOf func(name string) string) string {
	if owner := labelOf(n.Usual); owner == n.label || (owner == "" && labelOf(n.Fallback) != n.label) {
		return n.Usual
	}
	return n.Fallback
}

// LabelValue returns the value of v1alpha1.LabelSchedule for a schedule's items: its name, shortened if necessary.
func LabelValue(schedule string) string { return shortenName(schedule, maxLabelLength) }

// shortenName truncates a name that exceeds limit, and appends a hash to keep it unique.
func shortenName(name string, limit int) string {
	if len(name) <= limit {
		return name
	}
	hash := hashSuffix(name)
	return strings.TrimRight(name[:limit-len(hash)], "-.") + hash
}

func hashSuffix(name string) string {
	sum := sha256.Sum256([]byte(name))
	return "-" + hex.EncodeToString(sum[:4])
}

// Entries returns spec.each, or a single unnamed entry if that is empty.
func Entries(s *v1alpha1.WorkItemSchedule) []v1alpha1.ScheduledFor {
	if len(s.Spec.Each) == 0 {
		return []v1alpha1.ScheduledFor{{}}
	}
	return s.Spec.Each
}

// PendingEntries returns the entries whose items for a due time have not been created, according to the status. Some may exist
// anyway, if a replica stopped before it wrote the status.
func PendingEntries(s *v1alpha1.WorkItemSchedule, due time.Time) []v1alpha1.ScheduledFor {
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

// NewItem builds a schedule's item for a due time and an entry. The item has no owner reference: it is the record that the
// work was done, and outlives the schedule.
func NewItem(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, due time.Time) *v1alpha1.WorkItem {
	from := s.Spec.Template.DeepCopy()
	meta := from.Metadata.ObjectMeta()
	meta.Name, meta.Namespace = ItemName(s.Name, entry.Name, due), s.Namespace
	delete(meta.Labels, v1alpha1.LabelDigest) // A template must not turn a task into a digest.
	meta.Labels[v1alpha1.LabelSchedule] = LabelValue(s.Name)
	if entry.Name != "" {
		meta.Labels[v1alpha1.LabelEntry] = entry.Name
	}
	return apiutil.ProtectFromPruning(&v1alpha1.WorkItem{
		ObjectMeta: meta,
		Spec: v1alpha1.WorkItemSpec{
			Title: from.Spec.Title, Description: from.Spec.Description, Links: from.Spec.Links,
			DueTime:  &metav1.Time{Time: due},
			Assignee: cmp.Or(entry.Assignee, from.Spec.Assignee), Priority: from.Spec.Priority,
			Notify: from.Spec.Notify, Reminders: from.Spec.Reminders, RepeatEvery: from.Spec.RepeatEvery, Escalations: from.Spec.Escalations,
		},
	})
}

// BelongsToSchedule reports whether an item belongs to a schedule: it has the schedule's label and a name that ItemName could
// return.
func BelongsToSchedule(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) bool {
	end := len(item.Name) - len("-"+nameTimeLayout)
	if end < 1 || item.Namespace != s.Namespace || item.Labels[v1alpha1.LabelSchedule] != LabelValue(s.Name) || item.Name[end] != '-' {
		return false
	}
	if _, err := time.Parse(nameTimeLayout, item.Name[end+1:]); err != nil {
		return false
	}
	// The schedule's name may be followed by an entry name, including one that was since removed from spec.each.
	name := item.Name[:end]
	hasTruncatedPrefix := len(s.Name) > maxNameLength-2*maxLabelLength && strings.HasPrefix(name, s.Name[:maxNameLength-2*maxLabelLength])
	return name == shortenName(s.Name, maxNameLength-len("-"+nameTimeLayout)) || strings.HasPrefix(name, s.Name+"-") || hasTruncatedPrefix
}

// ListOutdatedItems returns the sorted names of a schedule's items that were created for a future time at which it is no longer due.
func ListOutdatedItems(s *v1alpha1.WorkItemSchedule, items map[string]*v1alpha1.WorkItem, now time.Time) (names []string) {
	rule, err := ParseSpec(&s.Spec)
	for name, item := range items {
		due, _ := time.Parse(nameTimeLayout, name[len(name)-len(nameTimeLayout):]) // BelongsToSchedule has checked it.
		if err == nil && due.After(now) && !rule.isDueTime(due) && item.Spec.State != v1alpha1.StateCancelled {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// ExpiryTime returns when a schedule's item may be deleted, or zero if it must be kept. An item expires only after it is
// finished and its notifications are delivered.
func ExpiryTime(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) time.Time {
	keep, err := datetime.ParsePeriod(s.Spec.KeepFinished)
	isTerminal := item.Status.Phase == v1alpha1.PhaseCompleted || item.Status.Phase == v1alpha1.PhaseCancelled
	if err != nil || !BelongsToSchedule(s, item) || lifecycle.IsActive(item) || item.Status.ObservedGeneration != item.Generation ||
		!isTerminal || !lifecycle.IsFullyDelivered(&item.Status) {
		return time.Time{}
	}
	return cmp.Or(item.Status.TransitionTime, &item.CreationTimestamp).Add(keep)
}

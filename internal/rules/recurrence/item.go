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
	// maxPrefixLength limits the part of an item's name before the due time.
	maxPrefixLength = maxNameLength - len("-"+nameTimeLayout)
	// keptNameLength is how much of a long schedule name is certain to remain when an item's name is shortened.
	keptNameLength = maxNameLength - 2*maxLabelLength
)

// ItemName returns the name of a schedule's item for a due time and an entry of spec.each, which is empty if the
// schedule has no entries. The name is deterministic, so the API server rejects a duplicate from another replica.
func ItemName(schedule, each string, due time.Time) string {
	name := schedule
	if each != "" {
		name += "-" + each
	}
	return shortenName(name, maxPrefixLength) + "-" + due.UTC().Format(nameTimeLayout)
}

// ItemNames are the two names that an item can have. The usual one is ambiguous: the schedule review with the entry
// billing shares it with the schedule review-billing. Whichever creates its item second uses the fallback.
type ItemNames struct {
	Usual, Fallback string
	label           string
}

// NewItemNames returns ItemName and its fallback, which also contains a hash of the schedule's name.
func NewItemNames(schedule, each string, due time.Time) ItemNames {
	eachWithHash := strings.TrimPrefix(each+hashSuffix(schedule), "-")
	return ItemNames{
		Usual:    ItemName(schedule, each, due),
		Fallback: ItemName(schedule, eachWithHash, due),
		label:    LabelValue(schedule),
	}
}

// Choose returns the name that the item has or will get. labelOf returns the v1alpha1.LabelSchedule of the item with a
// name, or "" if there is none.
func (n ItemNames) Choose(labelOf func(name string) string) string {
	owner := labelOf(n.Usual)
	if owner == n.label {
		return n.Usual
	}
	if owner != "" {
		return n.Fallback // Another schedule has the usual name.
	}
	if labelOf(n.Fallback) == n.label {
		return n.Fallback // The usual name is free now, but was taken when the item was created.
	}
	return n.Usual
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
	meta.Name = ItemName(s.Name, entry.Name, due)
	meta.Namespace = s.Namespace
	delete(meta.Labels, v1alpha1.LabelDigest) // A template must not turn a task into a digest.
	meta.Labels[v1alpha1.LabelSchedule] = LabelValue(s.Name)
	if entry.Name != "" {
		meta.Labels[v1alpha1.LabelEntry] = entry.Name
	}
	return apiutil.ProtectFromPruning(&v1alpha1.WorkItem{
		ObjectMeta: meta,
		Spec: v1alpha1.WorkItemSpec{
			Title:       from.Spec.Title,
			Description: from.Spec.Description,
			Links:       from.Spec.Links,
			DueTime:     &metav1.Time{Time: due},
			Assignee:    cmp.Or(entry.Assignee, from.Spec.Assignee),
			Priority:    from.Spec.Priority,
			Notify:      from.Spec.Notify,
			Reminders:   from.Spec.Reminders,
			RepeatEvery: from.Spec.RepeatEvery,
			Escalations: from.Spec.Escalations,
		},
	})
}

// BelongsToSchedule reports whether an item belongs to a schedule: it has the schedule's label and a name that ItemName could
// return.
func BelongsToSchedule(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) bool {
	if item.Namespace != s.Namespace || item.Labels[v1alpha1.LabelSchedule] != LabelValue(s.Name) {
		return false
	}
	end := len(item.Name) - len("-"+nameTimeLayout)
	if end < 1 || item.Name[end] != '-' {
		return false
	}
	if _, err := time.Parse(nameTimeLayout, item.Name[end+1:]); err != nil {
		return false
	}
	prefix := item.Name[:end]
	if prefix == shortenName(s.Name, maxPrefixLength) {
		return true
	}
	if strings.HasPrefix(prefix, s.Name+"-") {
		return true // An entry name follows, which may since have been removed from spec.each.
	}
	// A long name may have been shortened together with an entry name, so only its beginning can be compared.
	return len(s.Name) > keptNameLength && strings.HasPrefix(prefix, s.Name[:keptNameLength])
}

// ListOutdatedItems returns the sorted names of a schedule's items that were created for a future time at which it is no longer due.
func ListOutdatedItems(s *v1alpha1.WorkItemSchedule, items map[string]*v1alpha1.WorkItem, now time.Time) (names []string) {
	rule, err := ParseSpec(&s.Spec)
	if err != nil {
		return nil
	}
	for name, item := range items {
		due, _ := time.Parse(nameTimeLayout, name[len(name)-len(nameTimeLayout):]) // BelongsToSchedule has checked it.
		isOutdated := due.After(now) && !rule.isDueTime(due)
		if isOutdated && item.Spec.State != v1alpha1.StateCancelled {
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
	if err != nil {
		return time.Time{} // spec.keepFinished is unset or invalid.
	}
	if !BelongsToSchedule(s, item) || lifecycle.IsActive(item) {
		return time.Time{}
	}
	isTerminal := item.Status.Phase == v1alpha1.PhaseCompleted || item.Status.Phase == v1alpha1.PhaseCancelled
	if !isTerminal || item.Status.ObservedGeneration != item.Generation {
		return time.Time{} // The status is behind the spec, so it may lack a notification.
	}
	if !lifecycle.IsFullyDelivered(&item.Status) {
		return time.Time{}
	}
	finishTime := cmp.Or(item.Status.TransitionTime, &item.CreationTimestamp)
	return finishTime.Add(keep)
}

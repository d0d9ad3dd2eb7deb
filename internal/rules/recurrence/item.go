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

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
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

// ItemName returns the name of a schedule's item for a due time, such as review-billing-20270115t0800. entry is the name of an entry
// of spec.each, or empty if there are none. The name is deterministic, so the API server rejects a duplicate from another replica.
func ItemName(schedule, entry string, due time.Time) string {
	name := schedule
	if entry != "" {
		name += "-" + entry
	}
	return shortenName(name, maxPrefixLength) + "-" + due.UTC().Format(nameTimeLayout)
}

// getDueTimeSuffix returns the due time at the end of the name of an item for which BelongsToSchedule is true. It is in
// nameTimeLayout, so a later time is also greater as a string.
func getDueTimeSuffix(itemName string) string { return itemName[len(itemName)-len(nameTimeLayout):] }

// ItemNames are the two names that an item can have. The usual one is ambiguous: the schedule review with the entry
// billing shares it with the schedule review-billing. Whichever creates its item second uses the fallback.
type ItemNames struct {
	Usual, Fallback string
	// label is the value of v1alpha1.LabelSchedule for the schedule that wants these names.
	label string
}

// NewItemNames returns both possible names of a schedule's item: the usual review-billing-20270115t0800, and a fallback with a
// hash of the schedule's name, such as review-billing-1a2b3c4d-20270115t0800.
func NewItemNames(schedule, entry string, due time.Time) ItemNames {
	entryWithHash := strings.TrimPrefix(entry+hashSuffix(schedule), "-") // Without an entry, the hash needs no hyphen of its own.
	return ItemNames{
		Usual:    ItemName(schedule, entry, due),
		Fallback: ItemName(schedule, entryWithHash, due),
		label:    LabelValue(schedule),
	}
}

// Choose returns the name that the item has or will get. The fallback is needed when two schedules produce the same usual name,
// as the schedule review-billing and the entry billing of the schedule review do.
//
// labelOf returns the v1alpha1.LabelSchedule of the existing item with a given name, or "" if there is no such item.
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

// hashSuffix returns a hyphen and eight hexadecimal digits.
func hashSuffix(name string) string {
	sum := sha256.Sum256([]byte(name))
	return "-" + hex.EncodeToString(sum[:4])
}

// NewItem builds a schedule's item for a due time and an entry of spec.each. The item has no owner reference, because it must
// remain as a record of the work after the schedule is deleted. Argo CD would prune such an item, so annotations protect it.
func NewItem(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, due time.Time) *v1alpha1.WorkItem {
	item := renderItem(s, entry, due)
	if s.Spec.Digest == nil {
		writeApplied(item, hashFields(renderTemplate(s, entry)))
	}
	return item
}

// renderItem is NewItem without the record of the template.
func renderItem(s *v1alpha1.WorkItemSchedule, entry v1alpha1.ScheduledFor, due time.Time) *v1alpha1.WorkItem {
	template := s.Spec.Template.DeepCopy()
	meta := template.Metadata.ObjectMeta()
	meta.Name = ItemName(s.Name, entry.Name, due)
	meta.Namespace = s.Namespace
	// A template must not hide its items from the board and from reports.
	delete(meta.Labels, v1alpha1.LabelDigest)
	delete(meta.Labels, v1alpha1.LabelHeartbeat)
	delete(meta.Labels, v1alpha1.LabelScheduledTime)
	delete(meta.Annotations, v1alpha1.AnnotationLastApplied)
	delete(meta.Annotations, v1alpha1.AnnotationReapplyTemplate)
	meta.Labels[v1alpha1.LabelSchedule] = LabelValue(s.Name)
	if entry.Name != "" {
		meta.Labels[v1alpha1.LabelEntry] = entry.Name
	}
	if s.Spec.Digest != nil {
		template.Spec.ClassName = ""
	}
	return apiutil.ProtectFromPruning(&v1alpha1.WorkItem{
		ObjectMeta: meta,
		Spec: v1alpha1.WorkItemSpec{
			Title:       template.Spec.Title,
			Description: template.Spec.Description,
			Links:       template.Spec.Links,
			DueTime:     &metav1.Time{Time: due},
			TimeZone:    itemfields.TimeZone(&template.Spec, s.Spec.TimeZone),
			AllDay:      template.Spec.AllDay,
			Assignee:    cmp.Or(entry.Assignee, template.Spec.Assignee),
			Priority:    template.Spec.Priority,
			ClassName:   template.Spec.ClassName,
			Notify:      template.Spec.Notify,
			Reminders:   template.Spec.Reminders,
			RepeatEvery: template.Spec.RepeatEvery,
			Escalations: template.Spec.Escalations,
		},
	})
}

// ProviderNames returns the providers that a schedule's items will notify, including those in its status.inherited.
func ProviderNames(s *v1alpha1.WorkItemSchedule) []string {
	item := renderItem(s, v1alpha1.ScheduledFor{}, time.Time{})
	item.Status.Inherited = s.Status.Inherited
	return lifecycle.ProviderNames(item)
}

// UsesClass reports whether a schedule's items have a class, if one exists.
func UsesClass(s *v1alpha1.WorkItemSchedule) bool {
	return s.Spec.Digest == nil && itemfields.UsesClass(&s.Spec.Template.Spec)
}

// IsSameSpec reports whether two schedules have the same spec.
func IsSameSpec(a, b *v1alpha1.WorkItemSchedule) bool {
	return equality.Semantic.DeepEqual(a.Spec, b.Spec) && itemfields.OmitSameLists(&a.Spec.Template.Spec, &b.Spec.Template.Spec)
}

// BelongsToSchedule reports whether an item has a schedule's label, and either was transferred or has a name that ItemName could
// return for that schedule.
func BelongsToSchedule(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) bool {
	if item.Namespace != s.Namespace || item.Labels[v1alpha1.LabelSchedule] != LabelValue(s.Name) {
		return false
	}
	prefix, hasDueTime := cutDueTimeSuffix(item.Name)
	if !hasDueTime {
		return false
	}
	if IsTransferred(item) {
		return true
	}
	if prefix == shortenName(s.Name, maxPrefixLength) {
		return true // The name has the form SCHEDULE-TIME.
	}
	if strings.HasPrefix(prefix, s.Name+"-") {
		return true // The name has the form SCHEDULE-ENTRY-TIME. Any entry counts, because spec.each may have changed since.
	}
	// If SCHEDULE-ENTRY is too long, ItemName cuts off its end. The first keptNameLength characters always remain, so compare those.
	return len(s.Name) > keptNameLength && strings.HasPrefix(prefix, s.Name[:keptNameLength])
}

// cutDueTimeSuffix returns review for review-20270115t0800. ok is false if the name does not end with a hyphen and a valid time.
func cutDueTimeSuffix(itemName string) (prefix string, ok bool) {
	hyphen := len(itemName) - len("-"+nameTimeLayout)
	if hyphen < 1 || itemName[hyphen] != '-' {
		return "", false
	}
	if _, err := time.Parse(nameTimeLayout, itemName[hyphen+1:]); err != nil {
		return "", false
	}
	return itemName[:hyphen], true
}

// ListOutdatedItems returns the sorted names of the items whose future due time is no longer in the schedule, because a user
// edited the schedule after the items were created. The planner asks the user to cancel these items, so those that are
// already cancelled are omitted.
//
// items is keyed by name, and must contain only items for which BelongsToSchedule is true.
func ListOutdatedItems(s *v1alpha1.WorkItemSchedule, items map[string]*v1alpha1.WorkItem, now time.Time) (names []string) {
	rule, err := ParseSpec(&s.Spec)
	if err != nil {
		return nil
	}
	for name, item := range items {
		due := SlotOf(item).Due
		isOutdated := due.After(now) && !rule.isDueTime(due)
		if isOutdated && item.Spec.State != v1alpha1.StateCancelled {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// ExpiryTime returns when a schedule's item may be deleted, or zero if it must be kept. An item expires only after it is
// completed or cancelled, and its notifications have finished.
func ExpiryTime(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) time.Time {
	if !BelongsToSchedule(s, item) {
		return time.Time{}
	}
	return retentionEnd(s, item)
}

// retentionEnd is ExpiryTime for an item that need not belong to the schedule yet.
func retentionEnd(s *v1alpha1.WorkItemSchedule, item *v1alpha1.WorkItem) time.Time {
	keep, err := datetime.ParseLeadTime(s.Spec.KeepFinished)
	if err != nil {
		return time.Time{} // spec.keepFinished is unset or invalid.
	}
	if deadline.Of(item).IsActive() {
		return time.Time{}
	}
	isTerminal := item.Status.Phase == v1alpha1.PhaseCompleted || item.Status.Phase == v1alpha1.PhaseCancelled
	if !isTerminal || item.Status.ObservedGeneration != item.Generation {
		return time.Time{} // The WorkItem controller has not seen the latest spec, and may still add a notification.
	}
	if !lifecycle.IsFullyDelivered(&item.Status) {
		return time.Time{}
	}
	// The last transition of a finished item is its completion or cancellation.
	finishTime := cmp.Or(item.Status.TransitionTime, &item.CreationTimestamp)
	return finishTime.Add(keep.Longest())
}

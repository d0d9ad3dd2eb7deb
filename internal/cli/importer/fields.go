// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// itemField is a part of an item that an import can set.
type itemField struct {
	name string
	// column is empty if only a flag can set the field.
	column Field
	// format returns the value for comparing and for the preview. It is empty if the field is not set.
	format func(item *v1alpha1.WorkItem) string
	// set copies the value.
	set func(to, from *v1alpha1.WorkItem)
}

// The names of the fields that have rules of their own.
const (
	titleName    = "title"
	dueTimeName  = "dueTime"
	assigneeName = "assignee"
	stateName    = "state"
)

// specFields is applied in order. The state comes last, because it depends on the due time.
var specFields = []itemField{
	newTextField(titleName, FieldTitle, func(s *v1alpha1.WorkItemSpec) *string { return &s.Title }),
	{name: dueTimeName, column: FieldDue, format: formatDueTime, set: setDueTime},
	newTextField(assigneeName, FieldAssignee, func(s *v1alpha1.WorkItemSpec) *string { return &s.Assignee }),
	newTextField("priority", FieldPriority, func(s *v1alpha1.WorkItemSpec) *v1alpha1.WorkItemPriority { return &s.Priority }),
	newTextField("description", FieldDescription, func(s *v1alpha1.WorkItemSpec) *string { return &s.Description }),
	newSpecField("links", FieldLink, func(s *v1alpha1.WorkItemSpec) *[]v1alpha1.Link { return &s.Links }, formatLinks),
	newTextField("className", "", func(s *v1alpha1.WorkItemSpec) *string { return &s.ClassName }),
	newListField("notify", "", func(s *v1alpha1.WorkItemSpec) *[]v1alpha1.NotifyTarget { return &s.Notify }, formatTargets),
	newListField("reminders", FieldRemind, func(s *v1alpha1.WorkItemSpec) *[]v1alpha1.Reminder { return &s.Reminders }, formatReminders),
	newSpecField("repeatEvery", "", func(s *v1alpha1.WorkItemSpec) *string { return &s.RepeatEvery }, formatPeriod),
	newListField("escalations", "", func(s *v1alpha1.WorkItemSpec) *[]v1alpha1.EscalationStep { return &s.Escalations }, formatEscalations),
	{name: "renewal", format: formatRenewal, set: setRenewal},
	{name: stateName, column: FieldStatus, format: formatState, set: setState},
}

// listFields returns the fields that an import merges: specFields, and one field for each label of the given item.
func listFields(item *v1alpha1.WorkItem) []itemField {
	fields := slices.Clone(specFields)
	for _, key := range slices.Sorted(maps.Keys(item.Labels)) {
		fields = append(fields, itemField{
			name: "label " + key,
			format: func(item *v1alpha1.WorkItem) string {
				if value, ok := item.Labels[key]; ok {
					return cmp.Or(value, "(empty)") // "" would mean that the label is not set.
				}
				return ""
			},
			set: func(to, from *v1alpha1.WorkItem) { metav1.SetMetaDataLabel(&to.ObjectMeta, key, from.Labels[key]) },
		})
	}
	return fields
}

// newSpecField describes a field of the spec. locate returns the field's address, which serves both to read and to write it.
func newSpecField[T any](name string, column Field, locate func(*v1alpha1.WorkItemSpec) *T, format func(T) string) itemField {
	return itemField{
		name:   name,
		column: column,
		format: func(item *v1alpha1.WorkItem) string { return format(*locate(&item.Spec)) },
		set:    func(to, from *v1alpha1.WorkItem) { *locate(&to.Spec) = *locate(&from.Spec) },
	}
}

func newTextField[T ~string](name string, column Field, locate func(*v1alpha1.WorkItemSpec) *T) itemField {
	return newSpecField(name, column, locate, func(value T) string { return string(value) })
}

// newListField describes a list that is inherited if it is nil, and not if it is empty.
func newListField[T any](name string, column Field, locate func(*v1alpha1.WorkItemSpec) *[]T, format func([]T) string) itemField {
	return newSpecField(name, column, locate, func(values []T) string {
		if values != nil && len(values) == 0 {
			return "[]"
		}
		return format(values)
	})
}

// formatEach joins values with commas. It drops the "=" of a pair that lacks one side, such as a link without a title.
func formatEach[T any](values []T, format func(T) string) string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = strings.Trim(format(value), "=")
	}
	return strings.Join(texts, ",")
}

func formatDueTime(item *v1alpha1.WorkItem) string {
	return apiutil.FormatTimestamp(deadline.ManifestDueTime(item))
}

func setDueTime(to, from *v1alpha1.WorkItem) {
	zone := to.Settings().TimeZone
	deadline.SetManifestDueTime(to, deadline.ManifestDueTime(from))
	if to.Spec.DueDate == "" {
		to.Spec.TimeZone = zone // A dueTime inherits no zone, and the days that were completed or renewed still need theirs.
	}
}

func formatLinks(links []v1alpha1.Link) string {
	return formatEach(links, func(l v1alpha1.Link) string { return l.Title + "=" + l.URL })
}

func formatTargets(targets []v1alpha1.NotifyTarget) string {
	return formatEach(targets, func(t v1alpha1.NotifyTarget) string { return t.ProviderName })
}

func formatReminders(reminders []v1alpha1.Reminder) string {
	return formatEach(reminders, func(r v1alpha1.Reminder) string { return formatPeriod(r.Before) + "=" + formatTargets(r.Notify) })
}

func formatEscalations(steps []v1alpha1.EscalationStep) string {
	return formatEach(steps, func(s v1alpha1.EscalationStep) string {
		return s.After.String() + "=" + formatTargets(s.Notify)
	})
}

// formatRenewal omits the time zone, so that running an import in another zone or with another version changes no item.
func formatRenewal(item *v1alpha1.WorkItem) string {
	r := item.Spec.Renewal
	if r == nil {
		return ""
	}
	return formatInterval(r.Every) + " from " + string(cmp.Or(r.From, v1alpha1.RenewFromDueTime))
}

// setRenewal copies a renewal interval, but keeps the time zone that an item already has or inherits.
func setRenewal(to, from *v1alpha1.WorkItem) {
	previous := to.Spec.Renewal
	inheritsZone := to.Spec.InheritsZone()
	to.Spec.Renewal = from.Spec.Renewal
	if inheritsZone {
		to.Spec.Renewal.TimeZone = ""
	}
	if previous != nil && previous.TimeZone != "" {
		to.Spec.Renewal.TimeZone = previous.TimeZone
	}
}

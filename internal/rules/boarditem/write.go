// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// Submission is a form whose values have passed validation.
type Submission struct {
	Values Values
	// User is the user's name in Kubernetes.
	User string
	// ID is stored with the actions of an edit; see action.HasSubmission.
	ID string
	// Time is the current time in the board's time zone or, for a new item, in its team's.
	Time time.Time
}

// NewItem returns the item to create, without a name or a namespace. Its status has what it will inherit, for a preview.
func (s Submission) NewItem(offer Offer) *v1alpha1.WorkItem {
	item := offer.draft().DeepCopy() // The lists belong to another item or to a class.
	item.Labels = map[string]string{Label: "true"}
	item.Annotations = map[string]string{AnnotationAddedBy: s.User}
	item.Spec.Assignee = s.Values[FieldOwner]
	s.setFirstDay(item)
	s.setDefinition(item)
	return item
}

func (s Submission) setFirstDay(item *v1alpha1.WorkItem) {
	item.Spec.DueDate = v1alpha1.Date(s.Values[FieldDate])
	if item.Settings().TimeZone != "" {
		return // The item inherits its zone.
	}
	item.Spec.TimeZone = storableName(s.Time.Location())
	if item.Spec.TimeZone == "" {
		// Without a zone, the day would be read in UTC.
		item.Spec.DueDate = ""
		item.Spec.DueTime = apiutil.Timestamp(s.parseDay(s.Time.Location()))
	}
}

// EditDefinition returns a copy of an item with the fields for which there is no user action, and records the user.
func (s Submission) EditDefinition(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	item = item.DeepCopy()
	s.setDefinition(item)
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, AnnotationEditedBy, s.User)
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, AnnotationEditTime, s.Time.UTC().Format(time.RFC3339))
	return item
}

// ApplyActions returns a copy of an active item with the owner and the date. It reassigns and reschedules the item as the
// plugin does. A change of spec.dueTime would instead look like a manifest that overrides a renewal.
func (s Submission) ApplyActions(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	item = item.DeepCopy()
	if s.isChanged(item, FieldOwner) {
		s.apply(item, action.Assign{Assignee: s.Values[FieldOwner]})
	}
	if !s.isChanged(item, FieldDate) {
		return item
	}
	day := s.parseDay(deadline.DayZone(item, s.Time.Location()))
	s.apply(item, action.Reschedule{To: action.Date{Time: day, IsDay: true}, IsCorrection: true})
	return item
}

// apply changes an item. Validation has ruled out a refusal.
func (s Submission) apply(item *v1alpha1.WorkItem, a action.Action) {
	result := action.Apply(item, action.Request{Action: a, Actor: action.User{Name: s.User}, Submission: s.ID, Time: s.Time})
	if result.IsChanged() {
		item.Spec = *result.Spec
	}
}

func (s Submission) isChanged(item *v1alpha1.WorkItem, field string) bool {
	return s.Values[field] != ReadValues(item, s.Time.Location())[field]
}

// setDefinition leaves unchanged texts alone, because the form has normalized their white space.
func (s Submission) setDefinition(item *v1alpha1.WorkItem) {
	if s.isChanged(item, FieldTitle) {
		item.Spec.Title = s.Values[FieldTitle]
	}
	if s.isChanged(item, FieldDescription) {
		item.Spec.Description = s.Values[FieldDescription]
	}
	if s.isChanged(item, FieldLink) {
		setFirstLink(&item.Spec, s.Values[FieldLink])
	}
	item.Spec.Priority = v1alpha1.WorkItemPriority(s.Values[FieldPriority])
	s.setRenewal(item)
}

func (s Submission) setRenewal(item *v1alpha1.WorkItem) {
	spec := &item.Spec
	every := s.Values[FieldRenewal]
	if every == "" {
		spec.Renewal = nil
		return
	}
	if spec.Renewal != nil {
		spec.Renewal.Every = every
		return
	}
	spec.Renewal = &v1alpha1.Renewal{Every: every}
	if spec.InheritsZone() {
		return // A zone here would end that.
	}
	// Without a zone, 1 March in Auckland would be 28 February for a user in UTC, and be renewed to 29 February in a leap year.
	spec.Renewal.TimeZone = storableName(deadline.DayZone(item, s.Time.Location()))
}

// parseDay returns the entered day, at the default time of day in a zone.
func (s Submission) parseDay(zone *time.Location) time.Time {
	day, _ := datetime.ParseFrom(s.Values[FieldDate], s.Time.In(zone), datetime.DefaultTimeOfDay) // Validate has checked the date.
	return day
}

// storableName returns "" for a time zone that other processes cannot load, such as an offset.
func storableName(zone *time.Location) string {
	if _, isKnown := v1alpha1.LoadZone(zone.String()); !isKnown {
		return ""
	}
	return zone.String()
}

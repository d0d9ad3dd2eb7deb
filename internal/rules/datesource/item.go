// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// NewItem builds the item for a task of an object. isTaken reports whether an item name is already in use in the namespace.
//
// The item has no owner reference to the object. With one, deleting the object would delete the item at once, and the item's
// recipients would not be notified that the work is cancelled.
func (s *Source) NewItem(o *Object, task *Task, namespace string, isTaken func(name string) bool) *v1alpha1.WorkItem {
	item := s.renderTemplate(task)
	item.Namespace = namespace
	item.Name = generateItemName(s.name, o.Name, task.Date, 0)
	for attempt := 1; isTaken(item.Name); attempt++ {
		item.Name = generateItemName(s.name, o.Name, task.Date, attempt)
	}
	item.Labels[v1alpha1.LabelSource] = s.name
	item.Labels[v1alpha1.LabelObjectUID] = o.UID
	item.Annotations[v1alpha1.AnnotationObject] = o.Name
	item.Annotations[v1alpha1.AnnotationObjectDate] = task.Date.String()
	setCertificate(item, task)
	writeValidity(item, task.validity)
	writeTrackedExpiries(item, task)
	if day := s.dueDate(task); day != "" && item.Spec.AllDay {
		item.Spec.DueDate = day
	} else {
		item.Spec.DueTime = &metav1.Time{Time: task.Due}
	}
	s.mergeFields(item, task, true) // The fields are already set, so this call only writes AnnotationLastApplied.
	return apiutil.ProtectFromPruning(item)
}

// reservedKeys are the labels and annotations in which a source keeps its state, and the labels that would hide a task
// from reports. A template cannot set them.
var reservedKeys = []string{
	v1alpha1.LabelSource, v1alpha1.LabelObjectUID, v1alpha1.AnnotationObject, v1alpha1.AnnotationObjectDate,
	v1alpha1.AnnotationPreviousDate, v1alpha1.AnnotationWithdrawnDate, v1alpha1.AnnotationLastApplied,
	v1alpha1.AnnotationReapplyTemplate, v1alpha1.AnnotationResumedOccurrences, v1alpha1.AnnotationCertificate, v1alpha1.LabelDigest,
	v1alpha1.AnnotationObjectDeletionTime, v1alpha1.AnnotationTrackedExpiries, v1alpha1.AnnotationDateReplaced, v1alpha1.AnnotationValidity,
	v1alpha1.LabelHeartbeat,
}

// renderTemplate returns an item with the fields that the template and the expressions set.
func (s *Source) renderTemplate(task *Task) *v1alpha1.WorkItem {
	template := s.spec.Template.Spec.DeepCopy()
	item := &v1alpha1.WorkItem{ObjectMeta: s.spec.Template.Metadata.ObjectMeta(), Spec: v1alpha1.WorkItemSpec{
		Title:       task.Title,
		Description: task.Description,
		Assignee:    task.Assignee,
		TimeZone:    itemfields.TimeZone(template, s.spec.TimeZone),
		AllDay:      template.AllDay && !s.date.readsCertificates(), // A certificate expires at an instant.
		Links:       template.Links,
		ClassName:   cmp.Or(task.ClassName, template.ClassName),
		Notify:      template.Notify,
		Reminders:   template.Reminders,
		RepeatEvery: template.RepeatEvery,
		Escalations: template.Escalations,
		// Set the default here. If the API server added it, the item would differ from what the source wrote, as after a user's edit.
		Priority: cmp.Or(template.Priority, v1alpha1.PriorityNormal),
	}}
	if day := deadline.CalendarOf(item).Day(task.Due); task.Date.isDay && day != "" && day != task.Date.String() {
		// A source in UTC makes 1 March due at a time that is 28 February in a template's New York.
		item.Spec.TimeZone = s.zone.String()
	}
	for _, key := range reservedKeys {
		delete(item.Labels, key)
		delete(item.Annotations, key)
	}
	return item
}

// dueDate returns the spec.dueDate that stands for a task's due time, or "" if only spec.dueTime can.
func (s *Source) dueDate(task *Task) v1alpha1.Date {
	zoneName := cmp.Or(s.renderTemplate(task).Spec.TimeZone, s.spec.TimeZone)
	if zoneName == "" && !task.Date.isDay {
		return "" // In an inherited zone, 09:00 could be after the object's instant.
	}
	zone, isKnown := v1alpha1.LoadZone(cmp.Or(zoneName, "UTC"))
	if !isKnown {
		return ""
	}
	if due := task.Due.In(zone); deadline.FitsDueDate(due) {
		return v1alpha1.DateOf(due)
	}
	return ""
}

// maxNamePrefix limits the part of an item name taken from the object name, so that the result is a DNS label.
const maxNamePrefix = 40

var invalidNameChars = regexp.MustCompile(`[^a-z0-9]+`)

// generateItemName returns the name of an object's item for a date, such as web-2027-03-01-1a2b3c4d. The name is deterministic,
// so all replicas choose the same name.
//
// If the name is in use, the caller increments attempt to get another hash. For example, an item that moved from March to June
// keeps its March name. If a user completes the item and the March date then returns, the new item needs a different name.
func generateItemName(sourceName, objectName string, date Date, attempt int) string {
	prefix := invalidNameChars.ReplaceAllString(strings.ToLower(objectName), "-")
	prefix = prefix[:min(len(prefix), maxNamePrefix)]
	prefix = strings.Trim(prefix, "-")
	identity := strings.Join([]string{sourceName, objectName, date.String(), strconv.Itoa(attempt)}, "\x00")
	sum := sha256.Sum256([]byte(identity))
	name := prefix + "-" + date.at.Format("2006-01-02") + "-" + hex.EncodeToString(sum[:4])
	return strings.TrimPrefix(name, "-") // The prefix may be empty.
}

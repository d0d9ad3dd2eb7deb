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
)

// NewItem builds a new item for a task in a namespace. isTaken reports whether a name is already in use.
//
// The item has no owner reference to the object. Otherwise the garbage collector would delete both together, before the
// item's recipients are notified of its cancellation.
func (s *Source) NewItem(o *Object, t *Task, namespace string, isTaken func(name string) bool) *v1alpha1.WorkItem {
	item := s.renderTemplate(t)
	item.Namespace = namespace
	for n := 0; item.Name == "" || isTaken(item.Name); n++ {
		item.Name = generateItemName(s.name, o.Name, t.Date, n)
	}
	item.Labels[v1alpha1.LabelSource] = s.name
	item.Labels[v1alpha1.LabelObjectUID] = o.UID
	item.Annotations[v1alpha1.AnnotationObject] = o.Name
	item.Annotations[v1alpha1.AnnotationObjectDate] = t.Date.String()
	setCertificate(item, t)
	item.Spec.DueTime = &metav1.Time{Time: t.Due}
	s.mergeFields(item, t, true) // The fields are already set; this records them in AnnotationLastApplied.
	return apiutil.ProtectFromPruning(item)
}

// renderTemplate returns an item with the fields that the template and the expressions set.
func (s *Source) renderTemplate(t *Task) *v1alpha1.WorkItem {
	template := s.spec.Template.Spec.DeepCopy()
	item := &v1alpha1.WorkItem{ObjectMeta: s.spec.Template.Metadata.ObjectMeta(), Spec: v1alpha1.WorkItemSpec{
		Title:       t.Title,
		Description: t.Description,
		Assignee:    t.Assignee,
		Links:       template.Links,
		Notify:      template.Notify,
		Reminders:   template.Reminders,
		RepeatEvery: template.RepeatEvery,
		Escalations: template.Escalations,
		// The API server's default would look like a user's change.
		Priority: cmp.Or(template.Priority, v1alpha1.PriorityNormal),
	}}
	for _, key := range reservedKeys {
		delete(item.Labels, key)
		delete(item.Annotations, key)
	}
	return item
}

// maxNamePrefix limits the part of an item name taken from the object name, so that the result is a DNS label.
const maxNamePrefix = 40

var invalidNameChars = regexp.MustCompile(`[^a-z0-9]+`)

// generateItemName returns the name of an object's item for a date. It is deterministic, so all replicas choose the
// same name. number resolves collisions: an item keeps its name when its date moves, so the name may still be in use
// when the original date returns.
func generateItemName(source, object string, date Date, number int) string {
	prefix := invalidNameChars.ReplaceAllString(strings.ToLower(object), "-")
	prefix = prefix[:min(len(prefix), maxNamePrefix)]
	prefix = strings.Trim(prefix, "-")
	identity := strings.Join([]string{source, object, date.String(), strconv.Itoa(number)}, "\x00")
	sum := sha256.Sum256([]byte(identity))
	name := prefix + "-" + date.at.Format("2006-01-02") + "-" + hex.EncodeToString(sum[:4])
	return strings.TrimPrefix(name, "-") // The prefix may be empty.
}

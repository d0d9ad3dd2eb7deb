// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package company

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
)

// team is a namespace.
type team struct {
	name     string
	duties   []duty
	routines []routine
}

// duty is a WorkItem.
type duty struct {
	name, title, description, owner string
	// inDays is negative for a due date in the past.
	inDays int
	// every is the renewal interval, if any.
	every    string
	priority v1alpha1.WorkItemPriority
	// needsNotice is true for work that takes months, such as ending a contract.
	needsNotice bool
	then        response
}

// routine is a WorkItemSchedule.
type routine struct{ name, title, owner, cron string }

// ownerProvider sends to an item's owner.
const ownerProvider = "owner-email"

func (t team) headProvider() string { return "head-of-" + t.name }

func (t team) listObjects(mailPort int32, now time.Time) []client.Object {
	toOwner := t.newProvider(ownerProvider, t.name, mailPort)
	toOwner.Spec.Email.AssigneeDomains = append(toOwner.Spec.Email.AssigneeDomains, domain)
	toHead := t.newProvider(t.headProvider(), t.headProvider(), mailPort)
	objects := []client.Object{&corev1.Namespace{Name: t.name}, toOwner, toHead}
	objects = append(objects, listBindings(t.name)...)
	for _, r := range t.routines {
		objects = append(objects, t.newSchedule(r))
	}
	for _, d := range t.duties {
		objects = append(objects, t.newItem(d, now))
	}
	return objects
}

func (t team) newProvider(name, mailbox string, port int32) *v1alpha1.NotificationProvider {
	return &v1alpha1.NotificationProvider{
		Namespace: t.name, Name: name,
		Spec: v1alpha1.NotificationProviderSpec{
			Type:     v1alpha1.ProviderEmail,
			Commands: v1alpha1.CommandsOmit,
			Email: &v1alpha1.EmailProvider{
				Host: "127.0.0.1",
				Port: port,
				TLS:  &v1alpha1.EmailTLS{Mode: "None"},
				From: "Deadlines <" + formatAddress("deadlines") + ">",
				To:   []v1alpha1.EmailAddress{v1alpha1.EmailAddress(formatAddress(mailbox))},
			},
		},
	}
}

// newItem returns an item that looks as if it was added on the board, so that it can be edited there.
func (t team) newItem(d duty, now time.Time) *v1alpha1.WorkItem {
	item := &v1alpha1.WorkItem{
		Namespace:   t.name,
		Name:        d.name,
		Labels:      map[string]string{boarditem.Label: "true"},
		Annotations: map[string]string{boarditem.AnnotationAddedBy: signInPrefix + formatAddress("ada")},
		Spec: v1alpha1.WorkItemSpec{
			Title:       d.title,
			Description: d.description,
			Assignee:    formatAddress(d.owner),
			DueTime:     endOfWorkday(now, d.inDays),
			Priority:    d.priority,
			Notify:      notify(ownerProvider),
			Reminders:   []v1alpha1.Reminder{{Before: "7d"}},
		},
	}
	if d.every != "" {
		item.Spec.Renewal = &v1alpha1.Renewal{Every: d.every}
	}
	if d.priority == critical || d.priority == high {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}, {Before: "1d"}}
		item.Spec.RepeatEvery = "1d"
		item.Spec.Escalations = []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: 72 * time.Hour}, Notify: notify(t.headProvider())}}
	} else if d.needsNotice {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "90d"}, {Before: "30d"}}
		item.Spec.RepeatEvery = "7d"
	}
	return item
}

func (t team) newSchedule(r routine) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{Namespace: t.name, Name: r.name}
	s.Spec.Schedule = r.cron
	s.Spec.Template.Spec.Title = r.title
	s.Spec.Template.Spec.Assignee = formatAddress(r.owner)
	s.Spec.Template.Spec.Notify = notify(ownerProvider)
	s.Spec.Template.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	return s
}

func notify(provider string) []v1alpha1.NotifyTarget {
	return []v1alpha1.NotifyTarget{{ProviderName: provider}}
}

// endOfWorkday returns 17:00 some days from now.
func endOfWorkday(now time.Time, days int) *metav1.Time {
	year, month, day := now.Date()
	return apiutil.Timestamp(time.Date(year, month, day+days, 17, 0, 0, 0, now.Location()))
}

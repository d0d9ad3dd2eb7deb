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
	"github.com/workitem-operator/workitem-operator/internal/view/report"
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

// Each team has these providers, so one class serves all teams.
const (
	// ownerProvider sends to an item's owner.
	ownerProvider = "owner-email"
	headProvider  = "head-of-team"
)

// The company's classes. None is named default, which would also apply to the namespace of the tutorial.
const (
	standardClass  = "standard"
	importantClass = "important"
	noticeClass    = "notice-period"
)

func listClasses(now time.Time) []*v1alpha1.WorkItemClass {
	classes := []*v1alpha1.WorkItemClass{
		{Name: standardClass, Spec: v1alpha1.WorkItemClassSpec{Reminders: []v1alpha1.Reminder{{Before: "7d"}}}},
		{Name: noticeClass, Spec: v1alpha1.WorkItemClassSpec{Reminders: []v1alpha1.Reminder{{Before: "90d"}, {Before: "30d"}}, RepeatEvery: "7d"}},
		{Name: importantClass, Spec: v1alpha1.WorkItemClassSpec{
			Reminders:   []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}, {Before: "1d"}},
			RepeatEvery: "1d",
			Escalations: []v1alpha1.EscalationStep{{After: v1alpha1.Duration{Duration: 72 * time.Hour}, Notify: notify(headProvider)}},
		}},
	}
	for _, class := range classes {
		class.Spec.Notify = notify(ownerProvider)
		if zone, isKnown := v1alpha1.LoadZone(report.FindZoneName(now)); isKnown {
			class.Spec.TimeZone = zone.String()
		}
	}
	return classes
}

func (t team) listObjects(mailPort int32, now time.Time) []client.Object {
	toOwner := t.newProvider(ownerProvider, t.name, mailPort)
	toOwner.Spec.Email.AssigneeDomains = append(toOwner.Spec.Email.AssigneeDomains, domain)
	toHead := t.newProvider(headProvider, "head-of-"+t.name, mailPort)
	namespace := &corev1.Namespace{Name: t.name, Annotations: map[string]string{v1alpha1.AnnotationClass: standardClass}}
	objects := []client.Object{namespace, toOwner, toHead}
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
		},
	}
	if d.every != "" {
		item.Spec.Renewal = &v1alpha1.Renewal{Every: d.every}
	}
	if d.priority == critical || d.priority == high {
		item.Spec.ClassName = importantClass
	} else if d.needsNotice {
		item.Spec.ClassName = noticeClass
	}
	return item
}

func (t team) newSchedule(r routine) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{Namespace: t.name, Name: r.name}
	s.Spec.Schedule = r.cron
	s.Spec.Template.Spec.Title = r.title
	s.Spec.Template.Spec.Assignee = formatAddress(r.owner)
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

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package snapshot is all that a person may read about one WorkItem: what its timeline
// is told from, and what explains why nothing happens.
//
// It is a rule package. It holds objects as they were read and finds things in them;
// it decides nothing. What could not be read is in it too, with the cause, so that
// nobody takes it for something that does not exist.
package snapshot

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Dossier is what is known of one item.
type Dossier struct {
	// Item is the item.
	Item *v1alpha1.WorkItem
	// Outboxes are the outboxes that name the item, and all others that have the name of
	// an outbox of its intents.
	Outboxes []v1alpha1.NotificationOutbox
	// Others are the outboxes of other items. They say how busy and how well a provider is;
	// it may be empty.
	Others []v1alpha1.NotificationOutbox
	// Leases are the claims of the namespace.
	Leases []coordinationv1.Lease
	// Providers are the NotificationProviders of the namespace.
	Providers []v1alpha1.NotificationProvider
	// Events are those on the item and its outboxes that are still kept.
	Events []corev1.Event
	// Unread is what could not be read.
	Unread []Unread
	// Now is when all of this was read.
	Now time.Time
}

// Unread is a kind of object that could not be read.
type Unread struct {
	// Kind is the kind of the objects.
	Kind string `json:"kind"`
	// Cause says why not: mostly, which permission is missing.
	Cause string `json:"cause"`
}

// The kinds that a dossier has besides those of this project.
const (
	KindLease = "Lease"
	KindEvent = "Event"
)

// WhyUnread says why objects of a kind could not be read; empty if they were.
func (d *Dossier) WhyUnread(kind string) string {
	for _, u := range d.Unread {
		if u.Kind == kind {
			return u.Cause
		}
	}
	return ""
}

// Outbox is the outbox of this name, whoever made it; nil if there is none.
func (d *Dossier) Outbox(name string) *v1alpha1.NotificationOutbox {
	for i := range d.Outboxes {
		if d.Outboxes[i].Name == name {
			return &d.Outboxes[i]
		}
	}
	return nil
}

// Provider is the provider that the item means by this name; nil if there is none, if it could not be read, or if it
// is in another namespace. One that is being deleted is none any more.
func (d *Dossier) Provider(name string) *v1alpha1.NotificationProvider {
	for i := range d.Providers {
		p := &d.Providers[i]
		if apiutil.ProviderKey(p.Namespace, name) == (types.NamespacedName{Namespace: p.Namespace, Name: p.Name}) && p.DeletionTimestamp == nil {
			return &d.Providers[i]
		}
	}
	return nil
}

// Claim is the Lease that claims an outbox; nil if there is none or it could not be read.
func (d *Dossier) Claim(ob *v1alpha1.NotificationOutbox) *coordinationv1.Lease {
	for i := range d.Leases {
		if d.Leases[i].Name == ob.Name && claim.Owns(&d.Leases[i], ob.UID) {
			return &d.Leases[i]
		}
	}
	return nil
}

// instanceSuffix is what tells one start of a process from others on the same host.
var instanceSuffix = regexp.MustCompile(`_([0-9a-f]{8})-[0-9a-f-]+`)

// Replica is the name of a process as people write it: its host, and enough of what
// tells its start from others. Other names stay as they are.
func Replica(identity string) string { return instanceSuffix.ReplaceAllString(identity, "_$1") }

// Label names a notification for people by its idempotency key, unique within its item: who is
// told of what, such as ops-webhook/overdue-1, pager/escalated-2-1 or pager/cleared-1-1. A reminder is
// called by the due time that it is about: ops-webhook/reminder-30d-20270301T0900.
func Label(key string) string {
	parts := strings.SplitN(key, ":", 6)
	if len(parts) < 6 {
		return key // No outbox of the operator has such a key.
	}
	if before, due, ok := intent.ParseReminder(&v1alpha1.Intent{Transition: v1alpha1.TransitionReminder, IdempotencyKey: key}); ok {
		return parts[5] + "/reminder-" + Length(before) + "-" + due.Format("20060102T1504")
	}
	return parts[5] + "/" + strings.ToLower(parts[3]) + "-" + parts[4]
}

// Recipient says for people who got, or was to get, an attempt: by the assignee's name, if the recipient is theirs
// now. It is empty for a provider that has no other recipient than the usual one.
func (d *Dossier) Recipient(provider string, a *v1alpha1.Attempt) string {
	p := d.Provider(provider)
	switch {
	case a.Recipient != "" && p != nil && p.Spec.Recipients[d.Item.Spec.Assignee] == a.Recipient:
		return d.Item.Spec.Assignee + " (" + string(a.Recipient) + ")"
	case a.Recipient == "" && p != nil && len(p.Spec.Recipients) > 0:
		return "the usual recipient"
	}
	return string(a.Recipient)
}

// Length is a number of minutes as people write it: 30d, 36h, 1h30m.
func Length(d time.Duration) string {
	const day = 24 * time.Hour
	if d%day == 0 {
		return strconv.Itoa(int(d/day)) + "d"
	}
	text := strings.TrimSuffix(d.String(), "0s")
	if d%time.Hour == 0 {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}

// TimeOf is the time of an Event.
func TimeOf(ev *corev1.Event) metav1.Time {
	switch {
	case !ev.EventTime.IsZero():
		return metav1.Time{Time: ev.EventTime.Time}
	case !ev.FirstTimestamp.IsZero():
		return ev.FirstTimestamp
	}
	return ev.CreationTimestamp
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package snapshot holds everything that a user can read about one WorkItem. It is the input of the timeline and
// explain packages.
//
// The package does no I/O and makes no decisions: it stores objects as they were read and provides lookups. It also
// records which kinds could not be read and why, so that unreadable objects are not reported as missing.
package snapshot

import (
	"cmp"
	"regexp"
	"slices"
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
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// Snapshot is a point-in-time view of one item and its related objects.
type Snapshot struct {
	// Item is the WorkItem that the snapshot describes.
	Item *v1alpha1.WorkItem
	// Outboxes are the outboxes that reference the item, plus any others whose name matches one of its intents.
	Outboxes []v1alpha1.NotificationOutbox
	// Others are the outboxes of other items, which indicate a provider's load and health. It may be empty.
	Others []v1alpha1.NotificationOutbox
	// Leases are the claims of the Outboxes, and of the Others that may be in flight. It may have further claims of the namespace.
	Leases []coordinationv1.Lease
	// Providers are the NotificationProviders in the item's namespace.
	Providers []v1alpha1.NotificationProvider
	// SharedProviders are the providers that other namespaces are known to share with this one, by the name that the item
	// uses. They are read only if an outbox is blocked.
	SharedProviders map[string]*v1alpha1.NotificationProvider
	// SharedNamesakes has, for a missing provider such as chat, the references such as platform/chat that the user can
	// read and the item can use.
	SharedNamesakes map[string][]string
	// Events are the unexpired Events of the item and its outboxes.
	Events []corev1.Event
	// Unread lists the kinds that could not be read.
	Unread []Unread
	// Now is when the snapshot was taken.
	Now time.Time
}

// Unread is a kind of object that could not be read.
type Unread struct {
	// Kind is the kind of the objects.
	Kind string `json:"kind"`
	// Cause explains the failure, usually a missing permission.
	Cause string `json:"cause"`
}

// Built-in Kubernetes kinds that a snapshot contains.
const (
	KindLease = "Lease"
	KindEvent = "Event"
)

// UnreadCause returns why objects of a kind could not be read, or "" if they were read.
func (d *Snapshot) UnreadCause(kind string) string {
	for _, u := range d.Unread {
		if u.Kind == kind {
			return u.Cause
		}
	}
	return ""
}

// Outbox returns the outbox with this name, even if it belongs to another item, or nil if there is none.
func (d *Snapshot) Outbox(name string) *v1alpha1.NotificationOutbox {
	for i := range d.Outboxes {
		if d.Outboxes[i].Name == name {
			return &d.Outboxes[i]
		}
	}
	return nil
}

// Provider returns the provider that the item references by this name. It returns nil if the provider does not exist,
// is being deleted, could not be read or is in another namespace.
func (d *Snapshot) Provider(name string) *v1alpha1.NotificationProvider {
	for i := range d.Providers {
		p := &d.Providers[i]
		key := types.NamespacedName{Namespace: p.Namespace, Name: p.Name}
		if apiutil.ProviderKey(p.Namespace, name) == key && p.DeletionTimestamp == nil {
			return p
		}
	}
	return nil
}

// ListProviderNames returns the distinct provider names of the item's notifications.
func (d *Snapshot) ListProviderNames() (names []string) {
	for _, in := range d.Item.Status.Notifications {
		names = append(names, in.ProviderName)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Claim returns the Lease that claims an outbox, or nil if it does not exist or could not be read.
func (d *Snapshot) Claim(ob *v1alpha1.NotificationOutbox) *coordinationv1.Lease {
	for i := range d.Leases {
		if d.Leases[i].Name == ob.Name && claim.IsForOutbox(&d.Leases[i], ob.UID) {
			return &d.Leases[i]
		}
	}
	return nil
}

// instanceSuffix matches the part of a holder identity that distinguishes processes on the same host.
var instanceSuffix = regexp.MustCompile(`_([0-9a-f]{8})-[0-9a-f-]+`)

// ShortReplicaName shortens a holder identity for display, to the host name and the first eight digits of its unique suffix.
// Identities in other formats are returned unchanged.
func ShortReplicaName(identity string) string {
	return instanceSuffix.ReplaceAllString(identity, "_$1")
}

// NotificationLabel converts an idempotency key to a display name that is unique within the item. It consists of the provider and
// the transition, such as ops-webhook/overdue-1, pager/escalated-2-1 or pager/cleared-1-1. Reminders include their due
// time: ops-webhook/reminder-30d-20270301T0900.
func NotificationLabel(key string) string {
	parts := strings.SplitN(key, ":", 6)
	if len(parts) < 6 {
		return key // The operator never generates such a key.
	}
	transition := parts[3]
	occurrence := parts[4]
	provider := parts[5]
	asReminder := &v1alpha1.Intent{Transition: v1alpha1.TransitionReminder, IdempotencyKey: key}
	if before, due, ok := intent.ParseReminder(asReminder); ok {
		label := provider + "/reminder-" + datetime.FormatPeriod(before) + "-" + due.Format("20060102T1504")
		if due.Second() != 0 {
			label += due.Format("05") // A move by seconds gives another reminder.
		}
		if n := intent.ResendNumber(key); n > 0 {
			label += "-resend-" + strconv.Itoa(n)
		}
		return label
	}
	return provider + "/" + strings.ToLower(transition) + "-" + occurrence
}

// DescribeRecipient describes the recipient of an attempt for display, including the assignee's name if the recipient is
// currently mapped to the assignee. It returns "" if the provider has only its default recipient, or if the recipient is
// unknown.
func (d *Snapshot) DescribeRecipient(provider string, a *v1alpha1.Attempt) string {
	if a.Number == 1 && a.Reason == v1alpha1.ReasonHolderLost && d.wasAssignedSince(a.StartTime) {
		return "" // Only the Lease recorded the attempt, so its recipient was inferred from the later assignee.
	}
	route := apiutil.RouteOf(a).Describe()
	p := d.Provider(provider)
	if p == nil {
		return route
	}
	routing := apiutil.RoutingOf(p)
	if a.Recipient != "" && routing.FindEntry(d.Item.Spec.Assignee) == a.Recipient {
		return d.Item.Spec.Assignee + " (" + route + ")"
	}
	hasOthers := routing.IsEnabled() || routing.Namespaces[d.Item.Namespace] != ""
	if route == "" && hasOthers {
		return "the default recipient"
	}
	return route
}

func (d *Snapshot) wasAssignedSince(at *metav1.Time) bool {
	history := d.Item.Status.History
	return history != nil && slices.ContainsFunc(history.Actions, func(a v1alpha1.ActionRecord) bool {
		return a.Type == v1alpha1.ActionAssigned && !cmp.Or(a.Time, a.RecordedTime).Before(at)
	})
}

// EventTime returns when an Event first occurred.
func EventTime(ev *corev1.Event) metav1.Time {
	switch {
	case !ev.EventTime.IsZero():
		return metav1.Time{Time: ev.EventTime.Time}
	case !ev.FirstTimestamp.IsZero():
		return ev.FirstTimestamp
	}
	return ev.CreationTimestamp
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// ReminderDetail returns the Identity.Detail of a reminder: its lead time in seconds and its due time in Unix seconds, as
// in "3600-1796126400".
func ReminderDetail(leadTime time.Duration, due time.Time) string {
	return strconv.FormatInt(int64(leadTime/time.Second), 10) + "-" + strconv.FormatInt(due.Unix(), 10)
}

// ResentReminderDetail returns the Identity.Detail of a reminder that is sent again, and so needs a new idempotency key.
// Each resend adds a leading zero to ReminderDetail: the second resend has "003600-1796126400". Stored keys have
// this format.
func ResentReminderDetail(leadTime time.Duration, due time.Time, resend int) string {
	return strings.Repeat("0", resend) + ReminderDetail(leadTime, due)
}

// ResendNumber returns which resend of a reminder an idempotency key belongs to, or 0 for the original reminder. It counts
// the leading zeros that ResentReminderDetail adds.
func ResendNumber(key string) int {
	detail := parseDetail(key, v1alpha1.TransitionReminder)
	return len(detail) - len(strings.TrimLeft(detail, "0"))
}

// ParseReminder reads the lead time and due time of a reminder from its idempotency key (see ReminderDetail). ok is false
// for any other intent.
func ParseReminder(in *v1alpha1.Intent) (leadTime time.Duration, due time.Time, ok bool) {
	if in.Transition != v1alpha1.TransitionReminder {
		return 0, time.Time{}, false
	}
	detail := parseDetail(in.IdempotencyKey, in.Transition)
	leadTimeText, dueText, _ := strings.Cut(detail, "-")
	seconds, leadTimeErr := strconv.ParseInt(leadTimeText, 10, 64)
	unix, dueErr := strconv.ParseInt(dueText, 10, 64)
	leadTime = time.Duration(seconds) * time.Second
	due = time.Unix(unix, 0).UTC()
	return leadTime, due, leadTimeErr == nil && dueErr == nil
}

// SequenceNumber returns the Identity.Detail of a Cleared, Repeated or Acknowledged intent as a number. It returns 0 for
// any other intent.
func SequenceNumber(in *v1alpha1.Intent) int {
	n, err := strconv.Atoi(parseDetail(in.IdempotencyKey, in.Transition))
	if err != nil {
		return 0
	}
	return n
}

// keyPrefix starts every idempotency key. The item's UID follows it.
const keyPrefix = "work-item:"

// maxNameLength is the length limit of an object name (RFC 1123 subdomain).
const maxNameLength = 253

// Identity uniquely identifies a notification.
type Identity struct {
	// WorkItemName and WorkItemUID identify the WorkItem.
	WorkItemName string
	WorkItemUID  types.UID
	// Transition and Level identify the event. Level is 0 unless Transition is Escalated.
	Transition v1alpha1.Transition
	Level      int32
	// Detail distinguishes notifications of a transition that can fire several times in an occurrence. It is a sequence
	// number counted from 1, or the ReminderDetail of a Reminder.
	Detail string
	// Occurrence is counted from 1. A Reminder belongs to the upcoming occurrence.
	Occurrence int32
	// Provider is the name of the provider to notify.
	Provider string
}

// Key returns the idempotency key (invariants I3 and I4), such as "work-item:<uid>:status:Escalated-2:1:pager". The
// provider name comes last and contains no colon, so different identities have different keys.
func (id Identity) Key() string {
	occurrence := strconv.Itoa(int(id.Occurrence))
	return keyPrefix + string(id.WorkItemUID) + ":status:" + id.transition() + ":" + occurrence + ":" + id.Provider
}

// Name returns the outbox name (invariant I3): the item's name, the transition, the occurrence and a hash of the key.
// Because the API server enforces unique names, there is at most one outbox per key.
func (id Identity) Name() string {
	sum := sha256.Sum256([]byte(id.Key()))
	suffix := "-" + strings.ToLower(id.transition()) + "-" + strconv.Itoa(int(id.Occurrence)) + "-" + hex.EncodeToString(sum[:4])
	prefix := id.WorkItemName
	if limit := maxNameLength - len(suffix); len(prefix) > limit {
		prefix = strings.TrimRight(prefix[:limit], "-.") // A cut after a dot would give ".-", which is invalid in a name.
	}
	return prefix + suffix
}

// transition returns the transition with its level or detail, as in "Overdue", "Escalated-2" or "Repeated-3".
func (id Identity) transition() string {
	switch {
	case id.Level != 0:
		return string(id.Transition) + "-" + strconv.Itoa(int(id.Level))
	case id.Detail != "":
		return string(id.Transition) + "-" + id.Detail
	}
	return string(id.Transition)
}

// parseDetail extracts Identity.Detail from an idempotency key, such as "3" from
// "work-item:<uid>:status:Repeated-3:1:pager". It returns "" if the key has no detail or belongs to another transition.
func parseDetail(key string, transition v1alpha1.Transition) string {
	if transition == v1alpha1.TransitionEscalated {
		return "" // The number in "Escalated-2" is Identity.Level.
	}
	_, rest, _ := strings.Cut(key, ":status:"+string(transition)+"-")
	detail, _, _ := strings.Cut(rest, ":")
	return detail
}

// IdentityOf returns the identity that an outbox's spec declares, without verifying it.
func IdentityOf(ob *v1alpha1.NotificationOutbox) Identity {
	return Identity{
		WorkItemName: ob.Spec.WorkItemRef.Name, WorkItemUID: ob.Spec.WorkItemRef.UID,
		Transition: ob.Spec.Transition, Level: ob.Spec.EscalationLevel,
		Detail:     parseDetail(ob.Spec.IdempotencyKey, ob.Spec.Transition),
		Occurrence: ob.Spec.Occurrence, Provider: ob.Spec.ProviderName,
	}
}

// IdentityIn returns the identity of one of an item's intents. The identity has the item's current UID. After a restore,
// the intent's key can still contain the previous UID.
func IdentityIn(item *v1alpha1.WorkItem, in *v1alpha1.Intent) Identity {
	return Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: in.Transition, Level: in.EscalationLevel,
		Detail: parseDetail(in.IdempotencyKey, in.Transition), Occurrence: in.Occurrence, Provider: in.ProviderName,
	}
}

// New returns the intent for a notification whose transition is committed at now.
func New(id Identity, now time.Time) v1alpha1.Intent {
	return v1alpha1.Intent{
		OutboxName:      id.Name(),
		IdempotencyKey:  id.Key(),
		Transition:      id.Transition,
		EscalationLevel: id.Level,
		Occurrence:      id.Occurrence,
		ProviderName:    id.Provider,
		TransitionTime:  apiutil.Timestamp(now),
		Phase:           v1alpha1.NotificationRecorded,
	}
}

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

// ReminderDetail returns the Identity.Detail of a reminder with this lead time and due time.
func ReminderDetail(before time.Duration, due time.Time) string {
	return strconv.FormatInt(int64(before/time.Second), 10) + "-" + strconv.FormatInt(due.Unix(), 10)
}

// ResentReminderDetail is ReminderDetail for a reminder that is sent again. The resend number is written as leading zeros,
// so that older versions read the same lead time. They would supersede a reminder with any other key.
func ResentReminderDetail(before time.Duration, due time.Time, resend int) string {
	return strings.Repeat("0", resend) + ReminderDetail(before, due)
}

// ResendNumber returns the resend number in the idempotency key of a reminder, or 0 if it has none.
func ResendNumber(key string) int {
	detail := parseDetail(key, v1alpha1.TransitionReminder)
	return len(detail) - len(strings.TrimLeft(detail, "0"))
}

// ParseReminder returns the lead time and due time of a reminder. ok is false for any other intent.
func ParseReminder(in *v1alpha1.Intent) (before time.Duration, due time.Time, ok bool) {
	if in.Transition != v1alpha1.TransitionReminder {
		return 0, time.Time{}, false
	}
	detail := parseDetail(in.IdempotencyKey, in.Transition)
	beforeText, dueText, _ := strings.Cut(detail, "-")
	seconds, beforeErr := strconv.ParseInt(beforeText, 10, 64)
	unix, dueErr := strconv.ParseInt(dueText, 10, 64)
	before = time.Duration(seconds) * time.Second
	due = time.Unix(unix, 0).UTC()
	return before, due, beforeErr == nil && dueErr == nil
}

// SequenceNumber returns the number of a Cleared, Repeated or Acknowledged intent, and 0 for any other.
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

// Key returns the idempotency key (I3, I4). The provider name comes last and contains no colon, so different identities
// have different keys.
func (id Identity) Key() string {
	occurrence := strconv.Itoa(int(id.Occurrence))
	return keyPrefix + string(id.WorkItemUID) + ":status:" + id.transition() + ":" + occurrence + ":" + id.Provider
}

// Name returns the outbox name (I3): a readable prefix and a hash of the key. Because the API server enforces unique
// names, there is at most one outbox per key.
func (id Identity) Name() string {
	sum := sha256.Sum256([]byte(id.Key()))
	suffix := "-" + strings.ToLower(id.transition()) + "-" + strconv.Itoa(int(id.Occurrence)) + "-" + hex.EncodeToString(sum[:4])
	prefix := id.WorkItemName
	if limit := maxNameLength - len(suffix); len(prefix) > limit {
		prefix = strings.TrimRight(prefix[:limit], "-.")
	}
	return prefix + suffix
}

func (id Identity) transition() string {
	switch {
	case id.Level != 0:
		return string(id.Transition) + "-" + strconv.Itoa(int(id.Level))
	case id.Detail != "":
		return string(id.Transition) + "-" + id.Detail
	}
	return string(id.Transition)
}

// parseDetail extracts Identity.Detail from an idempotency key. It returns "" if the transition has none.
func parseDetail(key string, transition v1alpha1.Transition) string {
	if transition == v1alpha1.TransitionEscalated {
		return ""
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

// IdentityIn returns the identity that an intent has in an item.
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

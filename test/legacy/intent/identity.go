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

// ReminderDetail is the Detail of a reminder that is sent so long before a due time. A due time that
// comes back has the same one.
func ReminderDetail(before time.Duration, due time.Time) string {
	return strconv.FormatInt(int64(before/time.Second), 10) + "-" + strconv.FormatInt(due.Unix(), 10)
}

// ParseReminder returns what a reminder is about: how long before which due time it is sent. ok is false
// for any other intent.
func ParseReminder(in *v1alpha1.Intent) (before time.Duration, due time.Time, ok bool) {
	if in.Transition != v1alpha1.TransitionReminder {
		return 0, time.Time{}, false
	}
	length, at, _ := strings.Cut(parseDetail(in.IdempotencyKey, in.Transition), "-")
	seconds, err := strconv.ParseInt(length, 10, 64)
	unix, also := strconv.ParseInt(at, 10, 64)
	return time.Duration(seconds) * time.Second, time.Unix(unix, 0).UTC(), err == nil && also == nil
}

// SequenceNumber is the number of a Cleared, a Repeated or an Acknowledged; 0 if an intent has none.
func SequenceNumber(in *v1alpha1.Intent) int {
	n, err := strconv.Atoi(parseDetail(in.IdempotencyKey, in.Transition))
	if err != nil {
		return 0
	}
	return n
}

// maxNameLength is the longest name of an object (RFC 1123 subdomain).
const maxNameLength = 253

// Identity distinguishes one notification from every other one.
type Identity struct {
	// WorkItemName and WorkItemUID identify the WorkItem.
	WorkItemName string
	WorkItemUID  types.UID
	// Transition and Level say what the notification is about. Level is 0 unless Transition is
	// Escalated.
	Transition v1alpha1.Transition
	Level      int32
	// Detail distinguishes notifications of the other transitions, if there may be several. It is
	// a number counted from 1 in the occurrence, or the ReminderDetail of a Reminder.
	Detail string
	// Occurrence says which occurrence this is, counted from 1. A Reminder belongs to the one to come.
	Occurrence int32
	// Provider is the name of the provider to notify.
	Provider string
}

// Key is the idempotency key (I3, I4). The provider's name comes last and has no colon, so no
// two identities have the same key.
func (id Identity) Key() string {
	return "work-item:" + string(id.WorkItemUID) + ":status:" + id.transition() + ":" + strconv.Itoa(int(id.Occurrence)) + ":" + id.Provider
}

// Name is the name of the outbox (I3). People can read it, and a digest of the key makes it
// unique. So the API server, which accepts each name only once, also accepts each key only
// once.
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

// parseDetail is the Detail in an idempotency key; empty if the transition has none.
func parseDetail(key string, transition v1alpha1.Transition) string {
	if transition == v1alpha1.TransitionEscalated {
		return ""
	}
	_, rest, _ := strings.Cut(key, ":status:"+string(transition)+"-")
	detail, _, _ := strings.Cut(rest, ":")
	return detail
}

// IdentityOf is the identity that an outbox says it has.
func IdentityOf(ob *v1alpha1.NotificationOutbox) Identity {
	return Identity{
		WorkItemName: ob.Spec.WorkItemRef.Name, WorkItemUID: ob.Spec.WorkItemRef.UID,
		Transition: ob.Spec.Transition, Level: ob.Spec.EscalationLevel,
		Detail:     parseDetail(ob.Spec.IdempotencyKey, ob.Spec.Transition),
		Occurrence: ob.Spec.Occurrence, Provider: ob.Spec.ProviderName,
	}
}

// New is the intent to notify one provider of one transition that is committed at the
// time now.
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

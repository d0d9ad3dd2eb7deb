// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package outbox has the rules for one notification: the name and the key of its outbox,
// whether an attempt may be made now, and what is recorded about it. A type of provider
// renders what is sent.
//
// It is a rule package: its functions take objects and the time, and return values. They never
// change their arguments.
//
// It promises three things. The name, the key and the body of an intent are always the same.
// The key has nothing in it that a user has typed, except the provider's name. A finished
// outbox is never attempted. Where a rule keeps one of the promises of docs/guarantees.md, its
// comment names it.
package outbox

import (
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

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

// detailIn is the Detail in an idempotency key; empty if the transition has none.
func detailIn(key string, transition v1alpha1.Transition) string {
	if transition == v1alpha1.TransitionEscalated {
		return ""
	}
	_, rest, _ := strings.Cut(key, ":status:"+string(transition)+"-")
	detail, _, _ := strings.Cut(rest, ":")
	return detail
}

// OfOutbox is the identity that an outbox says it has.
func OfOutbox(ob *v1alpha1.NotificationOutbox) Identity {
	return Identity{
		WorkItemName: ob.Spec.WorkItemRef.Name, WorkItemUID: ob.Spec.WorkItemRef.UID,
		Transition: ob.Spec.Transition, Level: ob.Spec.EscalationLevel,
		Detail:     detailIn(ob.Spec.IdempotencyKey, ob.Spec.Transition),
		Occurrence: ob.Spec.Occurrence, Provider: ob.Spec.ProviderName,
	}
}

// NewIntent is the intent to notify one provider of one transition that is committed at the
// time now.
func NewIntent(id Identity, now time.Time) v1alpha1.Intent {
	return v1alpha1.Intent{
		OutboxName:      id.Name(),
		IdempotencyKey:  id.Key(),
		Transition:      id.Transition,
		EscalationLevel: id.Level,
		Occurrence:      id.Occurrence,
		ProviderName:    id.Provider,
		TransitionTime:  stamp(now),
		Phase:           v1alpha1.NotificationRecorded,
	}
}

// Desired is the outbox of an intent, with what its provider is to be sent. That is
// rendered for this outbox and never again (I4).
func Desired(item *v1alpha1.WorkItem, in *v1alpha1.Intent, payload v1alpha1.Payload) *v1alpha1.NotificationOutbox {
	yes := true
	return &v1alpha1.NotificationOutbox{
		ObjectMeta: metav1.ObjectMeta{
			Name:      in.OutboxName,
			Namespace: item.Namespace,
			Labels: map[string]string{
				v1alpha1.LabelWorkItemUID: string(item.UID),
				v1alpha1.LabelNoBackup:    v1alpha1.LabelNoBackupValue,
			},
			OwnerReferences: []metav1.OwnerReference{{
				APIVersion: v1alpha1.GroupVersion.String(),
				Kind:       v1alpha1.KindWorkItem,
				Name:       item.Name,
				UID:        item.UID,
				Controller: &yes,
			}},
		},
		Spec: v1alpha1.NotificationOutboxSpec{
			WorkItemRef:     v1alpha1.WorkItemReference{Name: item.Name, UID: item.UID},
			Transition:      in.Transition,
			EscalationLevel: in.EscalationLevel,
			Occurrence:      in.Occurrence,
			ProviderName:    in.ProviderName,
			IdempotencyKey:  in.IdempotencyKey,
			TransitionTime:  in.TransitionTime,
			Payload:         payload,
			PayloadDigest:   Digest(payload.Body),
		},
	}
}

// TransitionTime is when the transition was committed that an outbox tells of. Outboxes of
// versions that did not write that have it in their body alone; ok is false if it is there
// neither.
func TransitionTime(ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if ob.Spec.TransitionTime != nil {
		return ob.Spec.TransitionTime.Time, true
	}
	return message.TimeIn(ob.Spec.Payload.Body)
}

// Digest is the payloadDigest of a body.
func Digest(body string) string {
	sum := sha256.Sum256([]byte(body))
	return "sha256:" + hex.EncodeToString(sum[:])
}

// Genuine tells whether an outbox belongs to an intent (I3): it was made for this WorkItem, has
// this key and this name, and its bytes match their digest.
func Genuine(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return consistent(ob) &&
		ob.Spec.WorkItemRef.UID == item.UID &&
		ob.Name == in.OutboxName &&
		ob.Spec.IdempotencyKey == in.IdempotencyKey
}

// consistent tells whether the operator could have made an outbox.
func consistent(ob *v1alpha1.NotificationOutbox) bool {
	owner := metav1.GetControllerOfNoCopy(ob)
	id := OfOutbox(ob)
	return owner != nil && owner.Kind == v1alpha1.KindWorkItem && owner.UID == ob.Spec.WorkItemRef.UID &&
		id.Name() == ob.Name && id.Key() == ob.Spec.IdempotencyKey &&
		Digest(ob.Spec.Payload.Body) == ob.Spec.PayloadDigest
}

// stamp returns a time as the API stores it: in UTC and whole seconds.
func stamp(t time.Time) *metav1.Time {
	return &metav1.Time{Time: t.UTC().Truncate(time.Second)}
}

// stampUp is stamp for a time that must not become earlier: it rounds up.
func stampUp(t time.Time) *metav1.Time {
	return stamp(t.Add(time.Second - time.Nanosecond))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// New returns the outbox for an intent. The payload is rendered once, so every attempt sends the same body (I4).
func New(item *v1alpha1.WorkItem, notification *v1alpha1.Intent, payload v1alpha1.Payload) *v1alpha1.NotificationOutbox {
	return &v1alpha1.NotificationOutbox{
		Name:      notification.OutboxName,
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
			Controller: new(true),
		}},
		Spec: v1alpha1.NotificationOutboxSpec{
			WorkItemRef:     v1alpha1.WorkItemReference{Name: item.Name, UID: item.UID},
			Transition:      notification.Transition,
			EscalationLevel: notification.EscalationLevel,
			Occurrence:      notification.Occurrence,
			ProviderName:    notification.ProviderName,
			IdempotencyKey:  notification.IdempotencyKey,
			PreviousKey:     notification.PreviousKey,
			TransitionTime:  notification.TransitionTime,
			Payload:         payload,
			PayloadDigest:   hashPayload(&payload),
		},
	}
}

// MatchesIntent reports whether an outbox is the one that the operator creates for an intent (I3). The name alone does not
// prove that, because a user can create an outbox with any name.
func MatchesIntent(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem, notification *v1alpha1.Intent) bool {
	return isWellFormed(ob) &&
		ob.Spec.WorkItemRef.UID == item.UID &&
		ob.Name == notification.OutboxName &&
		ob.Spec.IdempotencyKey == notification.IdempotencyKey
}

// isWellFormed reports whether the operator could have created an outbox: its owner, name, key and payload digest are
// consistent with its spec.
func isWellFormed(ob *v1alpha1.NotificationOutbox) bool {
	owner := metav1.GetControllerOfNoCopy(ob)
	if owner == nil || owner.Kind != v1alpha1.KindWorkItem || owner.UID != ob.Spec.WorkItemRef.UID {
		return false
	}
	id := intent.IdentityOf(ob)
	if id.Name() != ob.Name || id.Key() != ob.Spec.IdempotencyKey {
		return false
	}
	return hashPayload(&ob.Spec.Payload) == ob.Spec.PayloadDigest
}

// hashPayload returns the digest of all bodies in a payload.
func hashPayload(payload *v1alpha1.Payload) string {
	if ticket := payload.Ticket; ticket != nil {
		return apiutil.Hash(payload.Body + ticket.Update + ticket.Comment)
	}
	return apiutil.Hash(payload.Body)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

var emptyDigest = apiutil.Hash("")

// Trim drops the parts of a finished outbox that no decision needs, and reports whether it applied to the outbox. The result
// must not be sent. It is still well-formed if it was before, and its status is complete unless it is Sent, which is final.
func Trim(ob *v1alpha1.NotificationOutbox) (isTrimmed bool) {
	// A deletion resolve is verified by its body.
	if !apiutil.IsFinished(&ob.Status) || IsDeletionResolve(ob) {
		return false
	}
	if at, ok := TransitionTime(ob); ok && ob.Spec.TransitionTime == nil {
		ob.Spec.TransitionTime = &metav1.Time{Time: at}
	}
	digest := "" // The empty body matches its digest only if the stored one did.
	if apiutil.Hash(ob.Spec.Payload.Body) == ob.Spec.PayloadDigest {
		digest = emptyDigest
	}
	ob.Labels = nil
	ob.Spec.PayloadDigest = digest
	ob.Spec.Payload.Body = ""
	ob.Spec.Payload.ContentType = ""
	ob.Spec.Payload.Entry = nil
	if ob.Status.Phase == v1alpha1.OutboxSent {
		ob.Status = summarizeSent(ob)
	}
	return true
}

// summarizeSent returns what the item's status and later notifications need to know about a delivery.
func summarizeSent(ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
	st := &ob.Status
	delivered := apiutil.DeliveredCondition(&ob.Status)
	delivered.Message = ""
	summary := v1alpha1.NotificationOutboxStatus{
		Conditions: []metav1.Condition{delivered}, Phase: st.Phase, Attempts: st.Attempts, Recipients: st.Recipients,
		SentTime: st.SentTime, Receipt: st.Receipt, FinishedTime: st.FinishedTime, Decision: st.Decision,
	}
	if to := DeliveredTo(ob); to != "" {
		summary.History = []v1alpha1.Attempt{{Recipient: to}}
	}
	if last := st.LastAttempt; last != nil && last.Recipient != "" {
		summary.LastAttempt = &v1alpha1.Attempt{Recipient: last.Recipient}
	}
	return summary
}

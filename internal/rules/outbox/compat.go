// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// wasGivenUp reports whether the item records a notification as GivenUp, which forbids a revival.
//
// The current version records GivenUp only if an attempt may have arrived, which forbids a revival anyway. Version 0e26efe
// also recorded it for notifications that never arrived. Remove this check when objects stored by 0e26efe are no longer
// supported.
func wasGivenUp(notification *v1alpha1.Intent) bool {
	return notification.Reason == v1alpha1.ReasonGivenUp
}

// isPausedByOlderVersion reports whether version f88c4f5c has blocked an exempt outbox. After a recipient was rejected, that
// version waits for the default recipient, even if this one would try the assignee. The status then stays until the next attempt,
// or the two would keep overwriting each other. Remove this function when running beside f88c4f5c is no longer supported.
func isPausedByOlderVersion(f Facts) bool {
	if !IsExemptFrom(f, f.Pause) || RecordedCause(f.Outbox) != CauseProviderNotReady {
		return false
	}
	_, isBlockedInBothVersions := checkProvider(f) // For example, the provider has been suspended since.
	return !isBlockedInBothVersions
}

// undoPauseByOlderVersion resumes the retry deadline of an exempt outbox that version f88c4f5c blocked during its last attempt.
// That attempt would otherwise seem to have paused the provider, and be retried without a backoff. Remove this function
// together with isPausedByOlderVersion.
func undoPauseByOlderVersion(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider, now time.Time) {
	if providerhealth.IsForDefaultRecipient(provider.Status.Pause) && apiutil.HasOwnDestination(provider, st.LastAttempt.Recipient) {
		resumeRetryDeadline(st, now)
	}
}

// TransitionTime returns when the transition of an outbox was recorded in its item. ok is false if that time is unknown.
//
// Version fcd4b56 stored the time only in the body. Remove that fallback when objects stored by fcd4b56 are no longer
// supported.
func TransitionTime(ob *v1alpha1.NotificationOutbox) (at time.Time, ok bool) {
	if ob.Spec.TransitionTime != nil {
		return ob.Spec.TransitionTime.Time, true
	}
	return message.ParseEventTime(ob.Spec.Payload.Body)
}

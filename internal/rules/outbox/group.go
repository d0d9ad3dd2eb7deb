// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

const (
	// MinGroupSize is the number of notifications below which each is sent as an ordinary message.
	MinGroupSize = 3
	// MaxGroupSize is the maximum number of notifications in one message. It also limits how many a crash can duplicate.
	MaxGroupSize = 50
	// GroupQueueTime is how long a member waits for the rate limit before its outbox reports that. Reporting it costs a
	// write, which a short wait is not worth.
	GroupQueueTime = time.Minute
	// quietLead is how long before quiet hours a group stops waiting. It leaves time to claim and send the members.
	quietLead = 15 * time.Second
	// minResumedWait is how long the members of a group are collected if their wait has already ended, as after a restart.
	// Without it, the first member to be reconciled would be sent alone.
	minResumedWait = 2 * time.Second
	// maxGroupedFailures is how often a notification may fail before it is sent individually; see mayDependOnContent.
	// Without a limit, one faulty notification would make each of its groups fail.
	maxGroupedFailures = 3
)

// GroupingWait returns how long a notification that is due waits for others to share its message. isGrouped is false if
// it must be sent individually.
func GroupingWait(f Facts) (wait time.Duration, isGrouped bool) {
	if f.Provider == nil || f.Provider.Spec.Grouping == nil {
		return 0, false
	}
	if f.Outbox.Spec.Payload.Entry == nil {
		return 0, false // The payload has no text for a grouped message.
	}
	if HasPartialDelivery(&f.Outbox.Status) {
		return 0, false // Some recipients already have the notification, and a grouped message would go to all.
	}
	if mayCauseFailure(&f.Outbox.Status, f.Provider) {
		return 0, false // The content of this notification could make the whole group fail.
	}
	if f.Item != nil && f.Item.Spec.Priority == v1alpha1.PriorityCritical {
		return 0, true // A critical notification may share a message, but does not wait for others.
	}
	wait = f.Provider.Spec.Grouping.Wait.Duration
	if isRerouting(f) {
		return min(wait, minResumedWait), true // The members have waited once, and only need to be collected again.
	}
	return wait, true
}

// ResumeGroupingWait returns what is left of the grouping wait of a notification that was due before this process started.
// Groups are not stored, so each restart would otherwise begin the wait again. Any other notification gets the whole wait.
func ResumeGroupingWait(f Facts, wait time.Duration, processStart time.Time) time.Duration {
	dueSince := datetime.Later(f.Outbox.CreationTimestamp.Time, apiutil.TimeOf(f.Outbox.Status.NextAttemptTime))
	if !dueSince.Before(processStart) {
		return wait
	}
	left := wait - f.Now.Sub(dueSince)
	left = max(left, minResumedWait)
	return min(left, wait)
}

// EndBeforeQuietHours returns the grouping wait, shortened so that it ends before the provider's quiet hours begin. Otherwise
// a reminder that waits into the quiet hours could be delayed until after the item is due.
func EndBeforeQuietHours(f Facts, wait time.Duration) time.Duration {
	hours, _ := quiethours.Parse(f.Provider.Spec.Quiet) // The provider's status reports invalid quiet hours.
	if _, isQuiet := hours.At(f.Now); isQuiet {
		return wait // Quiet hours have begun and did not block the notification, so it is exempt from them.
	}
	// Quiet hours start at a whole minute, so it is enough to test each minute of the wait.
	for at := f.Now.Truncate(time.Minute); at.Sub(f.Now) < wait+quietLead; at = at.Add(time.Minute) {
		if _, isQuiet := hours.At(at); isQuiet {
			return max(at.Sub(f.Now)-quietLead, 0)
		}
	}
	return wait
}

// mayCauseFailure reports whether earlier attempts suggest that the receiver fails on this notification's content. Such a
// notification is sent individually, so that it cannot make a group fail.
func mayCauseFailure(st *v1alpha1.NotificationOutboxStatus, provider *v1alpha1.NotificationProvider) bool {
	failures := 0
	for i := range st.History {
		attempt := &st.History[i]
		if attempt.Reason == outcome.ReasonGroupRefused || providerhealth.IsPermanentRejection(attempt.Reason) {
			return true
		}
		if attempt.Reason == outcome.ReasonUnclearAnswer {
			// One unclear response is enough. Three of them would make every member of the group Held; see duplicateLimits.
			return true
		}
		if mayDependOnContent(attempt) {
			failures++
		}
	}
	// Other failures count only if they recur, and if the provider's configuration has not changed since the last one.
	return failures >= maxGroupedFailures && !providerhealth.IsFixedSinceAttempt(st, provider)
}

// mayDependOnContent reports whether the content of a message may have made an attempt fail. That is possible if the
// receiver rejected the message, or if the outcome is ambiguous, such as a timeout. An attempt that the operator itself
// cancelled or lost shows nothing about the content.
func mayDependOnContent(attempt *v1alpha1.Attempt) bool {
	isInterrupted := attempt.Reason == outcome.ReasonCancelled || attempt.Reason == v1alpha1.ReasonHolderLost
	return wasRejected(attempt) || (attempt.Outcome == v1alpha1.OutcomeAmbiguous && !isInterrupted)
}

// GroupID identifies a grouped message by the idempotency keys of its members, in any order. It reveals neither the
// members nor their number.
func GroupID(keys []string) string {
	sorted := slices.Sorted(slices.Values(keys))
	return message.ShortID(strings.Join(sorted, "\n"))
}

// GroupResult converts the result of a grouped request to one that each member may record and log. It drops the
// receiver's text, which may quote the titles and answer links of all members.
func GroupResult(res outcome.Result) outcome.Result {
	summary := "the grouped message failed with reason " + res.Reason
	if res.HTTPStatus != 0 {
		summary = outcome.StatusMessage(res.HTTPStatus) + " for a grouped message"
	}
	switch {
	case isContentRejected(res):
		// It is unknown which member caused the rejection, so none is dead-lettered or rerouted. Each is retried alone.
		res.Follow = outcome.FollowRetry
		res.Reason = outcome.ReasonGroupRefused
		res.IsRecipientSpecific = false
		res.IsRecipientFailure = false
		res.Message = summary + ", so its notifications are sent individually"
	case res.Class == outcome.Rejected && !res.HasResponse():
		return res // No response arrived, as with a refused connection, so res.Message cannot quote any member.
	case res.IsComplete():
		res.Message = "the receiver accepted the grouped message"
	case res.Class == outcome.Accepted:
		res.Message = "the receiver accepted the grouped message, but not for " + describeFailedRecipients(res.Recipients)
	default:
		res.Message = summary + "; the response is not recorded, because it may quote other notifications"
	}
	res.HasAdvice = false // Any advice was part of the replaced text.
	return res
}

// isContentRejected reports whether the receiver may have rejected a grouped message because of one of its members.
func isContentRejected(res outcome.Result) bool {
	if res.Class != outcome.Rejected {
		return false
	}
	if res.Follow == outcome.FollowDeadLetter {
		return true
	}
	// The response seems to reject the recipient and not the content. That is trusted with status 200, which Slack uses to
	// report an unusable channel. An HTTP error status may instead come from a firewall that objects to the text of one
	// member.
	return res.IsRecipientSpecific && res.HTTPStatus >= 400
}

// describeFailedRecipients lists the recipients that the mail server did not accept, each with the server's response. These
// responses are safe to show to every member of a group: the server rejects a recipient before it has seen the message.
func describeFailedRecipients(recipients []outcome.Recipient) string {
	var failed []string
	for _, r := range recipients {
		if r.State != outcome.RecipientAccepted {
			failed = append(failed, r.Address+" ("+r.Message+")")
		}
	}
	return strings.Join(failed, ", ")
}

// MemberResult adapts the result of GroupResult for one member of the group. After a partial delivery, each member is
// retried alone and finds its remaining recipients by ID. An ID depends on the idempotency key, so the IDs are computed
// again with the member's key.
func MemberResult(res outcome.Result, ob *v1alpha1.NotificationOutbox) outcome.Result {
	res.Recipients = slices.Clone(res.Recipients)
	for i := range res.Recipients {
		res.Recipients[i].ID = outcome.RecipientID(ob.Spec.IdempotencyKey, res.Recipients[i].Address)
	}
	return res
}

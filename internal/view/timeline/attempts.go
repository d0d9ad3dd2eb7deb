// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// maxMessageLength limits a message in Fact.Detail. Fact.Attempt has a provider's full response.
const maxMessageLength = 120

// listAttempts returns the recorded attempts in order, including one that is in flight.
func listAttempts(ob *v1alpha1.NotificationOutbox) []v1alpha1.Attempt {
	all := ob.Status.History
	if last := ob.Status.LastAttempt; last != nil && last.Outcome == "" {
		all = append(slices.Clip(all), *last)
	}
	return all
}

// addAttempts adds a fact for each recorded attempt, and one for all that were pruned from the history.
func (t *builder) addAttempts(ob *v1alpha1.NotificationOutbox, label string) {
	all := listAttempts(ob)
	if pruned := int(ob.Status.Attempts) - len(all); pruned > 0 && len(all) > 0 {
		from := firstKnownTime(ob.Status.FirstAttemptTime, &ob.CreationTimestamp)
		first := firstKnownTime(all[0].StartTime, all[0].FinishTime)
		t.addFact(Fact{
			Time:         from,
			Until:        rangeEnd(from.Time, first.Time),
			What:         Attempt,
			Notification: label,
			Source:       outboxSource(ob, "status.attempts"),
			Detail:       strconv.Itoa(pruned) + " earlier attempts were pruned from the history",
		})
	}
	for i := range all {
		a := &all[i]
		summary := t.describeRecipient(ob, a) + describeGroup(a) + describeOutcome(a)
		if i > 0 && isAcceptedRetry(ob, a, &all[i-1]) {
			summary += ", with the same key and payload as the previous attempt"
		}
		summary += describeResponse(a)
		f := Fact{
			Time:           firstKnownTime(a.StartTime, a.FinishTime, &ob.CreationTimestamp),
			What:           Attempt,
			Notification:   label,
			By:             a.Holder,
			Attempt:        a,
			Source:         outboxSource(ob, "status.history"),
			Detail:         "attempt " + strconv.Itoa(int(a.Number)) + " " + summary,
			AttemptSummary: summary,
		}
		if a.Reason == v1alpha1.ReasonHolderLost {
			f.Until = rangeEnd(f.Time.Time, latestLossTime(ob, all, i))
		}
		t.addFact(f)
	}
}

// isAcceptedRetry reports whether an accepted attempt is known to have sent the same message as the previous one, whose
// outcome was ambiguous.
func isAcceptedRetry(ob *v1alpha1.NotificationOutbox, a, previous *v1alpha1.Attempt) bool {
	if a.Outcome != v1alpha1.OutcomeAccepted || previous.Outcome != v1alpha1.OutcomeAmbiguous {
		return false
	}
	// A lost attempt does not record whether it was grouped.
	mayHaveBeenGrouped := previous.Reason == v1alpha1.ReasonHolderLost && ob.Spec.Payload.Entry != nil
	return a.Group == previous.Group && !mayHaveBeenGrouped
}

// describeRecipient returns "to RECIPIENT " if the provider has more than one recipient.
func (t *builder) describeRecipient(ob *v1alpha1.NotificationOutbox, a *v1alpha1.Attempt) string {
	if recipient := t.DescribeRecipient(ob.Spec.ProviderName, a); recipient != "" {
		return "to " + recipient + " "
	}
	return ""
}

// describeGroup identifies the grouped message that an attempt was part of, if any. The other members may belong to other
// namespaces, so an outbox records nothing about them.
func describeGroup(a *v1alpha1.Attempt) string {
	if a.Group == "" {
		return ""
	}
	const shownLength = 8
	return "in grouped message " + a.Group[:min(len(a.Group), shownLength)] + " "
}

// describeOutcome describes the outcome of an attempt.
func describeOutcome(a *v1alpha1.Attempt) string {
	if a.Outcome == "" {
		return "is in flight"
	}
	text := "ended " + string(a.Outcome)
	if a.StartTime != nil && a.FinishTime != nil {
		// Both times are truncated to seconds, so a difference of one second is not meaningful.
		if took := a.FinishTime.Sub(a.StartTime.Time); took > time.Second {
			text += " after " + took.String()
		}
	}
	status := ""
	if a.HTTPStatus != 0 {
		status = "HTTP " + strconv.Itoa(int(a.HTTPStatus)) + " "
	}
	if a.Outcome == v1alpha1.OutcomeAccepted {
		if outcome.IsPartial(a.Reason) {
			return text + " for only some recipients (" + a.Reason + ")"
		}
		if status == "" {
			return text // The provider does not use HTTP.
		}
		return text + " (" + strings.TrimSpace(status) + ")"
	}
	text += " (" + status + a.Reason + ")"
	if a.Outcome == v1alpha1.OutcomeAmbiguous {
		text += " and may have been delivered"
	}
	return text
}

// describeResponse returns the provider's response if it has more than the status. This includes accepted attempts,
// because some receivers return 200 with an error in the body.
func describeResponse(a *v1alpha1.Attempt) string {
	status := outcome.StatusPrefix(a.Message, int(a.HTTPStatus))
	if a.Message == "" || a.Message == status {
		return ""
	}
	return ": " + apiutil.Shorten(strings.TrimPrefix(a.Message, status+": "), maxMessageLength)
}

// latestLossTime returns the latest time at which the holder of attempt i, which has no recorded result, can have been
// declared lost.
func latestLossTime(ob *v1alpha1.NotificationOutbox, all []v1alpha1.Attempt, i int) time.Time {
	if i+1 < len(all) {
		return firstKnownTime(all[i+1].StartTime, all[i+1].FinishTime).Time
	}
	if end := ob.Status.FinishedTime; end != nil {
		return end.Time
	}
	return lastStatusWriteTime(ob)
}

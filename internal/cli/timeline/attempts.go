// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// maxWords is how much of a provider's answer is told; the attempt has all of it.
const maxWords = 120

// tries are the attempts that are recorded, in their order, with the one that runs.
func tries(ob *v1alpha1.NotificationOutbox) []v1alpha1.Attempt {
	all := ob.Status.History
	if last := ob.Status.LastAttempt; last != nil && last.Outcome == "" {
		all = append(slices.Clip(all), *last)
	}
	return all
}

// attempts tells of each attempt that the outbox remembers.
func (t *teller) attempts(ob *v1alpha1.NotificationOutbox, about string) {
	all := tries(ob)
	if forgotten := int(ob.Status.Attempts) - len(all); forgotten > 0 && len(all) > 0 {
		from := firstOf(ob.Status.FirstAttemptTime, &ob.CreationTimestamp)
		first := firstOf(all[0].StartTime, all[0].FinishTime)
		t.tell(Fact{
			Time:         from,
			Until:        latest(from.Time, first.Time),
			What:         Attempt,
			Notification: about,
			Source:       ofOutbox(ob, "status.attempts"),
			Detail:       strconv.Itoa(forgotten) + " earlier attempts, of which nothing more is kept",
		})
	}
	for i := range all {
		a := &all[i]
		f := Fact{
			Time:         firstOf(a.StartTime, a.FinishTime, &ob.CreationTimestamp),
			What:         Attempt,
			Notification: about,
			By:           a.Holder,
			Attempt:      a,
			Source:       ofOutbox(ob, "status.history"), Detail: "number " + strconv.Itoa(int(a.Number)) + t.to(ob, a) + " " + ended(a),
		}
		if a.Reason == v1alpha1.ReasonHolderLost {
			f.Until = latest(f.Time.Time, lostBefore(ob, all, i))
		}
		if i > 0 && a.Outcome == v1alpha1.OutcomeAccepted && all[i-1].Outcome == v1alpha1.OutcomeAmbiguous {
			f.Detail += ", with the same key and the same bytes as before"
		}
		f.Detail += said(a)
		t.tell(f)
	}
}

// to says who was told, where a provider has more than one recipient.
func (t *teller) to(ob *v1alpha1.NotificationOutbox, a *v1alpha1.Attempt) string {
	if who := t.Recipient(ob.Spec.ProviderName, a); who != "" {
		return " to " + who
	}
	return ""
}

// ended says in words what became of an attempt.
func ended(a *v1alpha1.Attempt) string {
	if a.Outcome == "" {
		return "is in flight"
	}
	end := "ended " + string(a.Outcome)
	if a.StartTime != nil && a.FinishTime != nil {
		// Both are in whole seconds: a difference of one says nothing.
		if took := a.FinishTime.Sub(a.StartTime.Time); took > time.Second {
			end += " after " + took.String()
		}
	}
	answer := ""
	if a.HTTPStatus != 0 {
		answer = "HTTP " + strconv.Itoa(int(a.HTTPStatus)) + " "
	}
	if a.Outcome == v1alpha1.OutcomeAccepted {
		if outcome.IsPartial(a.Reason) {
			return end + " for only some recipients (" + a.Reason + ")"
		}
		if answer == "" {
			return end // The provider does not speak HTTP.
		}
		return end + " (" + strings.TrimSpace(answer) + ")"
	}
	end += " (" + answer + a.Reason + ")"
	if a.Outcome == v1alpha1.OutcomeAmbiguous {
		end += ", so it may have taken effect"
	}
	return end
}

// said is what a provider answered, if that is more than a status. An acceptance has it, too: some
// receivers answer 200 and say that they failed.
func said(a *v1alpha1.Attempt) string {
	status := outcome.StatusWords(int(a.HTTPStatus))
	if a.Message == "" || a.Message == status {
		return ""
	}
	return ": " + shorten(strings.TrimPrefix(a.Message, status+": "))
}

func shorten(words string) string {
	if runes := []rune(words); len(runes) > maxWords {
		return string(runes[:maxWords-1]) + "…"
	}
	return words
}

// lostBefore is when a process whose outcome nobody recorded had been given up at the
// latest.
func lostBefore(ob *v1alpha1.NotificationOutbox, all []v1alpha1.Attempt, i int) time.Time {
	if i+1 < len(all) {
		return firstOf(all[i+1].StartTime, all[i+1].FinishTime).Time
	}
	if end := ob.Status.FinishedTime; end != nil {
		return end.Time
	}
	return written(ob)
}

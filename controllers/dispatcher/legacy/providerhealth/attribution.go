// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// InARow is the number of different notifications that a provider must refuse in the same way,
// without accepting one in between, before the fault counts as the provider's.
const InARow = 3

// SuspectFor is how long a notification that was refused for good waits before the operator
// gives it up. Notifications that are due together are refused together. If the provider turns
// out to be at fault within this time, the first ones wait for its correction like all others.
const SuspectFor = 5 * time.Second

// Suspect tells whether an outbox was refused for good, and it is not known yet whether the
// notification or the provider is at fault. An outbox that is tried again for another reason
// has a time for that, or is excused.
func Suspect(st *v1alpha1.NotificationOutboxStatus) bool {
	last := st.LastAttempt
	return !apiutil.IsFinished(st) && last != nil && last.Outcome == v1alpha1.OutcomeRejected && last.FinishTime != nil &&
		IsPermanentRejection(last.Reason) && st.NextAttemptTime == nil && st.ExcusedSince == nil
}

// RefusedForGood returns the result of the call that made an outbox a suspect, or doubted, as it was
// when the call ended.
func RefusedForGood(last *v1alpha1.Attempt) outcome.Result {
	res := outcome.Result{
		Class: outcome.Class(last.Outcome), Follow: outcome.FollowDeadLetter, Reason: last.Reason,
		HTTPStatus: int(last.HTTPStatus), Message: last.Message,
	}
	if NeedsFixReason(last.Reason) {
		res.Follow = outcome.FollowPark
	}
	return res
}

func IsPermanentRejection(reason string) bool {
	return reason == outcome.ReasonRefused || reason == outcome.ReasonIdempotencyKeyConflict
}

// Refusal describes how a call was refused. Refusals of the same kind have the same text. It is
// empty if the refusal does not help to find out whether the notification or the provider is at
// fault.
func Refusal(res outcome.Result, attempt int32) string {
	switch {
	case TimedOut(res):
		return res.Reason
	case res.Class != outcome.Rejected || !res.Answered():
		return ""
	case outcome.IsPartial(res.Reason):
		return "" // The provider accepted the same message for other recipients.
	case res.Reason == outcome.ReasonIdempotencyKeyConflict && attempt > 1:
		return "" // The provider may know the key from an earlier attempt.
	case res.Follow == outcome.FollowDeadLetter || res.Follow == outcome.FollowPark || res.Follow == outcome.FollowClose:
		return res.Reason + " " + strconv.Itoa(res.HTTPStatus)
	}
	return ""
}

// TimedOut tells whether a receiver got the request and did not answer in time.
func TimedOut(res outcome.Result) bool {
	return res.Class == outcome.Ambiguous && res.Reason == outcome.ReasonTimeout
}

// Streak has the calls that a provider refused in a row, in the same way.
type Streak struct {
	// Refusal is how they were refused; see the function Refusal.
	Refusal string
	// Notifications are the UIDs of the different outboxes, at most InARow.
	Notifications []types.UID
	// Namespaces are those of the outboxes, at most two.
	Namespaces []string
	// Calls is the number of calls.
	Calls int
}

// General tells whether so many different notifications were refused that the provider may be at fault.
func (s Streak) General() bool { return len(s.Notifications) >= InARow }

// With returns the streak with one more refused call.
func (s Streak) With(refusal string, notification types.UID) Streak {
	if s.Refusal != refusal {
		s = Streak{Refusal: refusal}
	}
	s.Calls++
	if len(s.Notifications) < InARow && !slices.Contains(s.Notifications, notification) {
		s.Notifications = append(slices.Clip(s.Notifications), notification)
	}
	return s
}

// From returns the streak with the namespace of its last call.
func (s Streak) From(namespace string) Streak {
	if len(s.Namespaces) < 2 && !slices.Contains(s.Namespaces, namespace) {
		s.Namespaces = append(slices.Clip(s.Namespaces), namespace)
	}
	return s
}

// Refused has what is known when a provider has refused a call.
type Refused struct {
	Provider *v1alpha1.NotificationProvider
	// Secrets lists the versions of the provider's Secrets that the call used.
	Secrets string
	// Last is the last pause of the provider, even if it is over. It is nil if there was none,
	// or if a correction or an accepted call has ended it.
	Last *v1alpha1.ProviderPause
	// Streak has the calls refused in a row, including this one.
	Streak Streak
	// Alone tells that the notification is at fault; see the function Alone.
	Alone bool
	// Again tells that a shared provider refused the notification before, and is not known to have accepted
	// anything since.
	Again bool
	Now   time.Time
}

// Alone tells whether the provider has accepted something since it refused an outbox. Then the
// notification is at fault, and the refusal says nothing about the provider. Otherwise the
// outbox would have ended, or the provider would still be parked. last is as in Refused. Of a shared provider
// that is not certain: it may have gone on for other namespaces.
func Alone(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider, last *v1alpha1.ProviderPause) bool {
	reason := apiutil.LastAttemptReason(&ob.Status)
	return last == nil && (NeedsFixReason(reason) || IsPermanentRejection(reason)) && !IsFixedSinceAttempt(&ob.Status, provider)
}

// Blame decides whether the notification or the provider is at fault for a refused call. It
// returns the result to record for the notification, and the pause for the provider; nil if
// there is none.
func Blame(res outcome.Result, r Refused) (outcome.Result, *v1alpha1.ProviderPause) {
	row := r.Streak.General()
	switch {
	case r.Alone && res.Follow == outcome.FollowPark:
		res.Follow = outcome.FollowRetry
		return res, nil
	case r.Alone && res.Follow == outcome.FollowDeadLetter:
		return res, nil
	case r.oneTeam():
		// What one team writes must not keep the others from being heard.
		switch {
		case res.Follow == outcome.FollowDeadLetter && (row || r.Again):
			res.Follow = outcome.FollowRetryRejection
		case res.Follow == outcome.FollowPark || res.Follow == outcome.FollowClose || res.Follow == outcome.FollowDeadLetter:
			res.Follow = outcome.FollowRetry
		}
		return res, nil
	case res.Follow == outcome.FollowPark || res.Follow == outcome.FollowClose:
		return res, PauseAfter(res, r.Provider, r.Secrets, r.Now)
	}
	reason := v1alpha1.ReasonRefusesAll
	if TimedOut(res) {
		reason = v1alpha1.ReasonTimesOut
	}
	again := r.Last != nil && r.Last.Reason == reason
	switch {
	case row, again && reason == v1alpha1.ReasonRefusesAll, again && r.lasted() > 0:
		res.Follow = outcome.FollowPark
		return res, r.pause(reason, res, r.patience(reason))
	case reason == v1alpha1.ReasonTimesOut && r.Streak.Calls >= InARow:
		// One notification alone proves little. So the provider reports the problem, but other
		// notifications are tried at once, one call at a time.
		return res, r.pause(reason, res, 0)
	}
	if res.Follow == outcome.FollowDeadLetter {
		res.Follow = outcome.FollowRetry // It is only a suspect so far.
	}
	return res, nil
}

// oneTeam tells whether a shared provider has refused the notifications of one namespace alone. One that was parked
// is known to refuse others, too, although a process that has just started has not seen it.
func (r *Refused) oneTeam() bool {
	return r.Provider.Spec.SharedWith != nil && len(r.Streak.Namespaces) < 2 && r.Last == nil
}

// FirstPatience is the first pause of a provider that times out, and refusedPatience that of
// one that refuses notifications. The latter is shorter: a refusal costs the provider less, and
// the next notification may show that the provider is not at fault.
const (
	FirstPatience   = time.Minute
	refusedPatience = 10 * time.Second
)

// patience is how long the provider is left alone before one call tries it. It doubles each
// time.
func (r *Refused) patience(reason string) time.Duration {
	least := refusedPatience
	if reason == v1alpha1.ReasonTimesOut {
		least = FirstPatience
	}
	last := time.Duration(0)
	if r.Last != nil && r.Last.Reason == reason {
		last = r.lasted()
	}
	return min(max(2*last, least), r.Provider.Spec.Retry.MaxBackoff.Duration)
}

// lasted is how long the last pause was.
func (r *Refused) lasted() time.Duration {
	if r.Last == nil || r.Last.Since == nil || r.Last.Until == nil {
		return 0
	}
	return r.Last.Until.Sub(r.Last.Since.Time)
}

func (r *Refused) pause(reason string, res outcome.Result, patience time.Duration) *v1alpha1.ProviderPause {
	words := "it refused several different notifications in the same way; the last answer: " + res.Message
	if reason == v1alpha1.ReasonTimesOut {
		field, limit := r.Provider.Spec.AnswerTimeout()
		words = "it did not answer within " + field + " (" + limit.String() + ")"
	}
	p := newPause(reason, advised(words, faultAdvice(reason, r.Provider), r.Provider), r.Provider, r.Secrets, r.Now)
	p.Until = apiutil.TimestampRoundedUp(r.Now.Add(patience))
	if patience == 0 {
		p.Until = p.Since
	}
	return p
}

// Vouches tells whether an accepted call shows that a provider can be called again. What went to a
// recipient of its own does not show that the usual one is there. last is as in Refused.
func Vouches(res outcome.Result, last *v1alpha1.ProviderPause) bool {
	return !res.Apart || last == nil || last.Reason != outcome.ReasonEndpointNotFound && last.Reason != outcome.ReasonForbidden
}

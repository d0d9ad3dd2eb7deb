// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/ratelimit"
)

// State is what one replica knows about the health of one provider. The zero value is a healthy provider.
type State struct {
	// Pause is the last published pause, even if it has expired. It is nil if there was none, or if a
	// configuration change or an accepted request has ended it.
	Pause *v1alpha1.ProviderPause

	// config is the configuration that the counters below belong to.
	config config
	// lastAccepted is the start of the last accepted request that proved the provider to work.
	lastAccepted time.Time
	streak       streak
	// retryAfters counts the responses with Retry-After since a request was accepted.
	retryAfters int
	// availableUntil is acceptedWindow after the last accepted request; see observeRetryAfter.
	availableUntil time.Time
	// failures counts consecutive classUnreachable results. BreakerThreshold of them open the circuit breaker.
	failures int
	// isDown is set if the last of them looks like an outage. That is taken for granted until presumedDownUntil; see IsDown.
	isDown            bool
	presumedDownUntil time.Time
	// breakerUntil is the end of the last break, in which the open circuit breaker allows no request. The time is kept
	// after the breaker closes, so that late results of older requests can be ignored.
	breakerUntil time.Time
}

// config identifies one configuration of a provider: its spec, its Secrets and its retry-now annotation.
type config struct {
	generation int64
	corrected  time.Time
}

func configOf(provider *v1alpha1.NotificationProvider) config {
	return config{generation: provider.Generation, corrected: apiutil.TimeOf(LastConfigChange(provider))}
}

func (c config) compare(other config) int {
	return cmp.Or(cmp.Compare(c.generation, other.generation), c.corrected.Compare(other.corrected))
}

// Sync returns the state for the provider's current configuration. After a configuration change, all counters start at
// zero, because the earlier failures may be fixed. The pause is kept; IsPauseInForce ignores it if it is outdated.
//
// Pass the latest version of the provider: Sync treats any difference as a change, even a change time that has moved
// back.
func (s State) Sync(provider *v1alpha1.NotificationProvider) State {
	if current := configOf(provider); current.compare(s.config) != 0 {
		return State{Pause: s.Pause, config: current}
	}
	return s
}

// Observation is the result of one request.
type Observation struct {
	// Provider is the version of the provider that the request used, and Secrets the versions of its Secrets.
	Provider *v1alpha1.NotificationProvider
	Secrets  string
	Outbox   *v1alpha1.NotificationOutbox
	// Attempt is the number of the attempt.
	Attempt int32
	// Route is where the request went.
	Route apiutil.Route
	// Prior is what State.PriorRejection returned before the request.
	Prior  PriorRejection
	Result outcome.Result
	// Admitted is the time of the request's Admission, Started the start of the attempt, and Now its end.
	Admitted, Started, Now time.Time
}

// Observe returns the state after a request, and the next step for the request's notification. The step is usually
// o.Result.Follow. If the provider may be at fault, Observe replaces the step, for example to let a rejected
// notification wait instead of being dead-lettered.
func Observe(s State, o Observation) (State, outcome.Follow) {
	follow := o.Result.Follow
	s = s.update(o.Provider, func(s *State) {
		s.observeReachability(o)
		follow = s.observeResponse(o)
	})
	return s, follow
}

// update records the result of a request by calling change, and returns the new state. provider is the version of the
// provider that the request used.
func (s State) update(provider *v1alpha1.NotificationProvider, change func(*State)) State {
	isOutdated := configOf(provider).compare(s.config) < 0
	if !isOutdated {
		s = s.Sync(provider)
		change(&s)
		return s
	}
	// The configuration changed during the request, so the result shows nothing about the new configuration. Discard its
	// effect on the counters, and do not let it end a pause. A new pause is safe to keep: it names the old configuration,
	// so IsPauseInForce ignores it for the new one.
	scratch := State{Pause: s.Pause}
	change(&scratch)
	if scratch.Pause != nil {
		s.Pause = scratch.Pause
	}
	return s
}

// observeReachability updates the circuit breaker.
func (s *State) observeReachability(o Observation) {
	if o.Admitted.Before(s.breakerUntil) {
		return // The request is older than the end of the last break, so it does not show whether the provider recovered.
	}
	switch outcome.HealthOf(o.Result, o.Attempt) {
	case outcome.Reachable:
		s.failures = 0
	case outcome.Unreachable:
		s.failures++
		s.isDown = showsOutage(o.Result)
		if s.failures == 1 || !o.Admitted.Before(s.presumedDownUntil) {
			s.presumedDownUntil = o.Now.Add(outagePresumption)
		}
		if s.IsBreakerOpen() {
			s.breakerUntil = o.Now.Add(BreakDuration(o.Provider.Spec.Retry))
		}
	case outcome.Inconclusive:
	}
}

// showsOutage reports whether a failure is unlikely to depend on the message, unlike a 500 or a timeout.
func showsOutage(res outcome.Result) bool {
	const badGateway, gatewayTimeout = 502, 504 // With 503 between them.
	return res.Class == outcome.Rejected || (res.HTTPStatus >= badGateway && res.HTTPStatus <= gatewayTimeout)
}

// observeResponse updates the counters and the pause with the result of a request, and returns the next step for its
// notification.
func (s *State) observeResponse(o Observation) outcome.Follow {
	res := o.Result
	if res.Class == outcome.Accepted {
		s.observeAccepted(o)
		return res.Follow
	}
	if res.IsRecipientSpecific && res.Class == outcome.Rejected && res.Follow != outcome.FollowRetry {
		// The receiver rejected only this message's recipient, such as an archived channel, so the provider is not at
		// fault. outbox.RerouteRejection sends the retry to its fallback.
		return outcome.FollowRetry
	}
	if FailureSignature(res, o.Attempt) != "" {
		return s.observeRejection(o)
	}
	// The remaining failures, such as a used-up quota, need no comparison with the failures of other notifications.
	switch class := classify(res); class {
	case classRateLimited, classRetryAfter:
		s.observeRetryAfter(class, o)
	case classQuota, classMisconfigured, classNotFound, classGone:
		s.pause(class, o)
	case classNone, classRejected, classTimeout, classUnreachable:
		// These results cannot pause the provider without a signature.
	}
	return res.Follow
}

// observeRetryAfter counts a response with Retry-After, and pauses the provider. If the provider has accepted a request
// within acceptedWindow, it is probably still available, so the pause waits until the count reaches the class's threshold.
func (s *State) observeRetryAfter(class failureClass, o Observation) {
	s.retryAfters++
	hasAcceptedRecently := o.Now.Before(s.availableUntil)
	if !hasAcceptedRecently || s.retryAfters >= policies[class].threshold {
		s.pause(class, o)
	}
}

// observeAccepted resets the failure counters after an accepted request, and ends the pause if ClearsPause allows it.
func (s *State) observeAccepted(o Observation) {
	s.retryAfters = 0
	s.availableUntil = o.Now.Add(acceptedWindow)
	s.streak = streak{}
	// A message that was accepted for another recipient does not show that the default one works again, unless the receiver
	// had rejected both.
	if o.Result.IsRecipientSpecific && IsForDefaultRecipient(s.Pause) && !WasRouteRejected(o.Outbox, o.Route) {
		return
	}
	s.lastAccepted = datetime.Later(s.lastAccepted, o.Started) // Responses can arrive out of order.
	if ClearsPause(s.Pause, o.Started) {
		s.Pause = nil
	}
}

// pause pauses the provider as the policy of the class specifies.
func (s *State) pause(class failureClass, o Observation) {
	length := s.nextPauseLength(class, o)
	s.publish(newPause(class, o, length), o)
}

// nextPauseLength returns how long a failure pauses the provider: for the response's Retry-After, until a fix, or with
// a backoff. The backoff starts at firstPause, and doubles with each failed probe, up to retry.maxBackoff.
func (s *State) nextPauseLength(class failureClass, o Observation) time.Duration {
	p := policies[class]
	retry := o.Provider.Spec.Retry
	if usesRetryAfter := p.firstPause == 0; usesRetryAfter {
		return ratelimit.RetryAfter(retry, o.Result.RetryAfter)
	}
	if p.firstPause == untilFixed {
		return untilFixed
	}
	if IsPauseInForce(s.Pause, o.Provider, o.Admitted) {
		// The request began before the pause ended, so it was not a probe. Otherwise a few concurrent requests would turn a
		// short pause into the longest.
		return min(p.firstPause, retry.MaxBackoff.Duration)
	}
	reason := cmp.Or(p.reason, o.Result.Reason)
	length := max(p.firstPause, 2*s.lastPauseLength(reason))
	return min(length, retry.MaxBackoff.Duration)
}

// publish sets s.Pause. Responses can arrive out of order, so a pause that is in force stays if it is the stronger one.
func (s *State) publish(pause *v1alpha1.ProviderPause, o Observation) {
	if IsPauseInForce(s.Pause, o.Provider, o.Now) {
		pause = StrongerPause(s.Pause, pause)
	}
	s.Pause = pause
}

// lastPauseLength returns the length of the last pause if it had the given reason, or else 0.
func (s *State) lastPauseLength(reason string) time.Duration {
	if s.Pause == nil || s.Pause.Reason != reason {
		return 0
	}
	if s.Pause.Since == nil || s.Pause.Until == nil {
		return 0
	}
	return s.Pause.Until.Sub(s.Pause.Since.Time)
}

// isPausedForAll reports whether the last pause, which may have expired, concerns every recipient.
func (s State) isPausedForAll() bool { return s.Pause != nil && !IsForDefaultRecipient(s.Pause) }

// IsBreakerOpen reports whether the circuit breaker is open or waits for the result of its probe.
// The end of a break does not close the breaker; only a Reachable result or a configuration change does.
func (s State) IsBreakerOpen() bool { return s.failures >= policies[classUnreachable].threshold }

// outagePresumption is how often IsDown is false for one probe. A gateway can also return 504 for only some messages, and a backlog
// of those must not keep an urgent one from being tried.
const outagePresumption = 5 * time.Minute

// IsDown reports whether the circuit breaker is presumably open because of an outage, and not because of the messages that were tried.
func (s State) IsDown(now time.Time) bool {
	return s.IsBreakerOpen() && s.isDown && now.Before(s.presumedDownUntil)
}

// LastAccepted returns the start of the last accepted request that proved the provider to work.
func (s State) LastAccepted() time.Time { return s.lastAccepted }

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
	// retryAfters counts the responses with Retry-After since a request was accepted. Until availableUntil
	// they pause the provider only at their threshold.
	retryAfters    int
	availableUntil time.Time
	// failures counts consecutive classUnreachable results. The circuit breaker is open from its threshold on.
	failures int
	// breakerUntil is the end of the last break. It is kept after the breaker closes, to recognize the results of
	// requests that were admitted before.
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

// Sync resets the counters if the provider has another configuration than the one they belong to. Pass the
// latest version of the provider: it can appear older, if a replica of fcd4b56 has dropped status.correction.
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
	// Prior is what State.PriorRejection returned before the request.
	Prior  PriorRejection
	Result outcome.Result
	// Admitted is the time of the request's Admission, Started the start of the attempt, and Now its end.
	Admitted, Started, Now time.Time
}

// Observe returns the state after a request, and the Follow to record for the notification. That differs from
// the Follow of the result if the provider may be at fault instead of the notification.
func Observe(s State, o Observation) (State, outcome.Follow) {
	follow := o.Result.Follow
	s = s.update(o.Provider, func(s *State) {
		s.observeReachability(o)
		follow = s.observeResponse(o)
	})
	return s, follow
}

// update applies a change that was observed with the given version of the provider. A change from an older
// configuration is applied to empty counters, which are then discarded. It can add a pause, which records its own
// configuration, but cannot end one.
func (s State) update(provider *v1alpha1.NotificationProvider, change func(*State)) State {
	if configOf(provider).compare(s.config) >= 0 {
		s = s.Sync(provider)
		change(&s)
		return s
	}
	scratch := State{Pause: s.Pause}
	change(&scratch)
	s.Pause = cmp.Or(scratch.Pause, s.Pause)
	return s
}

// observeReachability updates the circuit breaker.
func (s *State) observeReachability(o Observation) {
	if o.Admitted.Before(s.breakerUntil) {
		return // Only a request that was admitted after the break can extend or end it.
	}
	switch outcome.HealthOf(o.Result) {
	case outcome.Reachable:
		s.failures = 0
	case outcome.Unreachable:
		s.failures++
		if s.IsBreakerOpen() {
			s.breakerUntil = o.Now.Add(BreakDuration(o.Provider.Spec.Retry))
		}
	case outcome.Inconclusive:
	}
}

func (s *State) observeResponse(o Observation) outcome.Follow {
	res := o.Result
	class := classify(o.Result)
	switch {
	case res.Class == outcome.Accepted:
		s.observeAccepted(o)
	case res.IsRecipientSpecific && res.Class == outcome.Rejected && res.Follow != outcome.FollowRetry:
		return outcome.FollowRetry // Only the recipient was rejected; see outbox.RerouteRejection.
	case FailureSignature(res, o.Attempt) != "":
		return s.observeRejection(o)
	case class == classRateLimited || class == classRetryAfter:
		s.retryAfters++
		if s.retryAfters >= policies[class].threshold || !o.Now.Before(s.availableUntil) {
			s.pause(class, o)
		}
	case class == classQuota, class == classMisconfigured, class == classGone: // Without a signature, no tenant is at fault.
		s.pause(class, o)
	}
	return res.Follow
}

func (s *State) observeAccepted(o Observation) {
	s.retryAfters = 0
	s.availableUntil = o.Now.Add(acceptedWindow)
	// A message to another recipient does not prove that the default recipient exists again.
	mayLackRecipient := s.Pause != nil && (s.Pause.Reason == outcome.ReasonEndpointNotFound || s.Pause.Reason == outcome.ReasonForbidden)
	if o.Result.IsRecipientSpecific && mayLackRecipient {
		return
	}
	s.streak = streak{}
	s.lastAccepted = datetime.Later(s.lastAccepted, o.Started)
	if ClearsPause(s.Pause, o.Started) {
		s.Pause = nil
	}
}

// pause pauses the provider as the policy of the class specifies.
func (s *State) pause(class failureClass, o Observation) {
	p := policies[class]
	retry := o.Provider.Spec.Retry
	length := p.firstPause
	if length == 0 {
		length = ratelimit.RetryAfter(retry, o.Result.RetryAfter)
	} else if length != untilFixed {
		reason := cmp.Or(p.reason, o.Result.Reason)
		length = max(length, 2*s.lastPauseLength(reason))
		length = min(length, retry.MaxBackoff.Duration)
	}
	s.publish(newPause(class, o, length), o)
}

// publish sets the pause, unless a stronger one is in force: responses can arrive out of order.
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

// IsBreakerOpen reports whether the circuit breaker is open or waits for the result of its probe.
func (s State) IsBreakerOpen() bool { return s.failures >= policies[classUnreachable].threshold }

// LastAccepted returns the start of the last accepted request that proved the provider to work.
func (s State) LastAccepted() time.Time { return s.lastAccepted }

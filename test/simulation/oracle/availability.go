// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

const (
	// Lag is how long a running manager may take to react to an action or to record a result.
	Lag = 5 * time.Second
	// Grace is how long a delivery may take while the manager and the provider are available. It covers expiring claims
	// and the backoff after an outage.
	Grace = 2 * time.Minute
	// overtakeAfter is how long a receiver must reject a notification before later ones may overtake it.
	overtakeAfter = 2 * time.Minute
)

// availability records when the manager and the providers worked.
type availability struct {
	running spans
	crashes []time.Time
	// outages has the periods in which a provider could not be notified. blocked has those in which no request may be
	// made, and missing those in which it did not exist or was not shared. failures has those with error responses.
	outages, blocked, missing, failures map[string]spans
	// delays has the instants after which a provider may need another Grace, such as a request that uses up its rate limit.
	delays   map[string][]span
	settings map[string]settings
}

func newAvailability(t timeline) availability {
	av := availability{
		outages: map[string]spans{}, blocked: map[string]spans{}, missing: map[string]spans{}, failures: map[string]spans{},
		delays: map[string][]span{}, settings: map[string]settings{},
	}
	for _, a := range t.actions {
		av.settings[a.Subject] = av.settings[a.Subject].apply(a)
		rest := span{a.At, never}
		switch a.Kind { //nolint:exhaustive // The other actions concern items.
		case Start:
			av.running = append(av.running, span{a.At, t.live.to})
		case Crash:
			av.running, av.crashes = av.running.without(rest), append(av.crashes, a.At)
		case Stop:
			av.running = av.running.without(rest)
		case CrashPeer:
			av.crashes = append(av.crashes, a.At)
			fallthrough
		case StopPeer:
			av.addDelay(a.At, Providers...)
			av.addDelay(a.At, Tracker)
		case Throttle:
			av.addDelay(a.At, a.Subject)
		case Freeze:
			av.running = av.running.without(span{a.At, a.Time})
		case Rename, Unshare:
			av.missing[a.Subject] = append(av.missing[a.Subject], rest)
			fallthrough
		case Suspend, RemoveSecret:
			av.blocked[a.Subject] = append(av.blocked[a.Subject], rest)
			fallthrough
		case Disconnect, RejectResolves, FailRequests, FailComments, LoseResponses, RenameRepository:
			av.outages[a.Subject] = append(av.outages[a.Subject], rest)
		case Repair:
			av.blocked[a.Subject] = av.blocked[a.Subject].without(rest)
			av.outages[a.Subject], av.missing[a.Subject] = av.outages[a.Subject].without(rest), av.missing[a.Subject].without(rest)
		}
	}
	for _, p := range Providers {
		av.failures[p] = slices.Clone(av.outages[p]).without(av.blocked[p]...)
	}
	for _, m := range t.messages {
		if s := av.settings[m.Provider]; s.interval+s.groupWait > 0 {
			av.addDelay(m.At, m.Provider)
		}
		if m.IsUnconfirmed {
			av.addDelay(m.At, m.Provider)
			av.failures[m.Provider] = append(av.failures[m.Provider], span{m.At, m.At.Add(time.Second)})
		}
	}
	for _, r := range t.tickets {
		if r.IsUnconfirmed {
			av.addDelay(r.At, Tracker)
		}
	}
	return av
}

func (av availability) addDelay(at time.Time, providers ...string) {
	for _, p := range providers {
		av.delays[p] = append(av.delays[p], span{at, at.Add(1)})
	}
}

// findObservation returns by when the manager must have reacted to something that happened at a time.
func (av availability) findObservation(at time.Time) time.Time {
	if observed, ok := av.running.within(span{at, never}).findRun(Lag); ok {
		return observed
	}
	return never
}

// wasObserved reports whether the manager must have reacted to a state that lasted from one time to another.
func (av availability) wasObserved(from, to time.Time) bool {
	observed := av.findObservation(from)
	return observed.Before(never) && !observed.After(to)
}

// mayBeAmbiguous reports whether a crash or a server error in a period may have hidden the outcome of an attempt.
func (av availability) mayBeAmbiguous(provider string, s span) bool {
	return slices.ContainsFunc(av.crashes, s.has) || len(av.failures[provider].within(s)) > 0
}

// mayBeRetried reports whether the operator may have missed that a message arrived.
func (av availability) mayBeRetried(m *message) bool {
	return m.IsUnconfirmed || slices.ContainsFunc(av.crashes, func(at time.Time) bool { return !at.Before(m.At) && !av.wasObserved(m.At, at) })
}

// findDeadline returns by when the providers must have been notified of something that a term needs during some periods.
// ok is false if there was no opportunity, or if the notification may be held.
func (av availability) findDeadline(t *term, needed spans, extra time.Duration, providers ...string) (deadline time.Time, ok bool) {
	var working spans
	for _, s := range needed {
		working = append(working, av.running.within(s)...)
	}
	for _, p := range providers {
		working = working.without(av.outages[p]...).without(av.delays[p]...)
		extra += av.settings[p].interval + av.settings[p].groupWait + av.findHoldDelay(p, t.from)
	}
	deadline, ok = working.findRun(Grace + extra)
	return deadline, ok && !slices.ContainsFunc(providers, func(p string) bool {
		return av.settings[p].holds && av.mayBeAmbiguous(p, span{t.from, deadline})
	})
}

// findHoldDelay returns how long lost attempts can still use up a rate limit at a time. Under Hold, the claim that finds such an
// attempt takes the turn of its retry, but the receiver sees no request.
func (av availability) findHoldDelay(provider string, at time.Time) (delay time.Duration) {
	s := av.settings[provider]
	if !s.holds {
		return 0
	}
	for _, crash := range av.crashes {
		if !crash.Before(at) {
			continue
		}
		idle := av.running.within(span{crash, at}).without(av.outages[provider]...).without(av.delays[provider]...)
		catchUpTime := Grace + delay + s.interval // The attempts of earlier crashes go first.
		if _, hasCaughtUp := idle.findRun(catchUpTime); !hasCaughtUp {
			delay += s.interval
		}
	}
	return delay
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// NeedsFixReason reports whether a reason means that a user has to fix the provider or its receiver.
func NeedsFixReason(reason string) bool {
	switch reason {
	case outcome.ReasonRedirected, outcome.ReasonUnauthorized, outcome.ReasonForbidden, outcome.ReasonEndpointNotFound,
		outcome.ReasonEndpointGone, v1alpha1.ReasonRefusesAll, v1alpha1.ReasonTimesOut:
		return true
	}
	return false
}

// NeedsFix reports whether a pause is for a fault that a user has to fix. Otherwise the provider asked for the pause.
func NeedsFix(pause *v1alpha1.ProviderPause) bool { return NeedsFixReason(pause.Reason) }

// IsPauseInForce reports whether a pause blocks requests to the provider now.
func IsPauseInForce(pause *v1alpha1.ProviderPause, provider *v1alpha1.NotificationProvider, now time.Time) bool {
	if pause == nil || IsPauseOutdated(pause, provider) {
		return false
	}
	return pause.Until == nil || now.Before(pause.Until.Time)
}

func newPause(class failureClass, o Observation, length time.Duration) *v1alpha1.ProviderPause {
	pause := &v1alpha1.ProviderPause{
		Reason:                 cmp.Or(policies[class].reason, o.Result.Reason),
		Message:                apiutil.Truncate(pauseMessage(class, o.Result, o.Provider), 2048),
		Since:                  apiutil.Timestamp(o.Now),
		Generation:             o.Provider.Generation,
		Secrets:                o.Secrets,
		ObservedCorrectionTime: LastConfigChange(o.Provider),
	}
	switch {
	case length == reportOnly:
		pause.Until = pause.Since
	case length != untilFixed:
		pause.Until = apiutil.TimestampRoundedUp(o.Now.Add(length))
	}
	return pause
}

// StrongerPause returns the one of two pauses that takes precedence, regardless of their order, because responses can
// arrive out of order. A pause for a newer configuration wins. Then the reason decides: EndpointGone, then any other
// fault that needs a fix, then a pause that the provider asked for. Of two otherwise equal pauses, the later end wins.
func StrongerPause(a, b *v1alpha1.ProviderPause) *v1alpha1.ProviderPause {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	order := cmp.Or(
		cmp.Compare(b.Generation, a.Generation),
		apiutil.TimeOf(b.ObservedCorrectionTime).Compare(apiutil.TimeOf(a.ObservedCorrectionTime)),
		cmp.Compare(severity(b), severity(a)),
	)
	if order > 0 || (order == 0 && a.Until.Before(b.Until)) {
		return b
	}
	return a
}

func severity(pause *v1alpha1.ProviderPause) int {
	switch {
	case pause.Reason == outcome.ReasonEndpointGone:
		return 2
	case NeedsFix(pause):
		return 1
	}
	return 0
}

// ClearsPause reports whether an accepted request ends a pause. Only a pause that needs a fix can end this way, and
// never EndpointGone. For RefusesAll and TimesOut any accepted request is enough. For the others, the request must
// have started after the pause, which is stored in whole seconds.
func ClearsPause(pause *v1alpha1.ProviderPause, start time.Time) bool {
	if pause == nil || !NeedsFix(pause) || pause.Reason == outcome.ReasonEndpointGone {
		return false
	}
	if pause.Reason == v1alpha1.ReasonRefusesAll || pause.Reason == v1alpha1.ReasonTimesOut {
		return true
	}
	return pause.Since == nil || !start.Before(pause.Since.Add(time.Second))
}

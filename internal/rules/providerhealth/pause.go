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

// IsForDefaultRecipient reports whether a pause concerns only the provider's default recipient. pause may be nil.
func IsForDefaultRecipient(pause *v1alpha1.ProviderPause) bool {
	return pause != nil && pause.Scope == v1alpha1.PauseScopeDefaultRecipient
}

// scopeOf returns the scope of the pause that a failure causes, or "" if the failure may affect every notification.
func scopeOf(res outcome.Result, provider *v1alpha1.NotificationProvider) v1alpha1.PauseScope {
	if !res.IsRecipientFailure || res.IsRecipientSpecific {
		return ""
	}
	if routing := apiutil.RoutingOf(provider); !routing.IsEnabled() && len(routing.Namespaces) == 0 {
		return "" // Every notification goes to the default recipient.
	}
	return v1alpha1.PauseScopeDefaultRecipient
}

// newPause returns the pause that a failed request causes. length is a duration, reportOnly or untilFixed.
func newPause(class failureClass, o Observation, length time.Duration) *v1alpha1.ProviderPause {
	pause := &v1alpha1.ProviderPause{
		Reason:                 cmp.Or(policies[class].reason, o.Result.Reason),
		Scope:                  scopeOf(o.Result, o.Provider),
		Message:                apiutil.Truncate(pauseMessage(class, o.Result, o.Provider), 2048),
		Since:                  apiutil.Timestamp(o.Now),
		Generation:             o.Provider.Generation,
		Secrets:                o.Secrets,
		ObservedCorrectionTime: LastConfigChange(o.Provider),
	}
	if length == untilFixed {
		return pause // Without Until, it never expires.
	}
	if length == reportOnly {
		pause.Until = pause.Since // The pause has already expired, so it blocks no request.
	} else {
		pause.Until = apiutil.TimestampRoundedUp(o.Now.Add(length))
	}
	return pause
}

// StrongerPause returns the pause that takes precedence: the one for the newer configuration, then the more severe one,
// and then the one that ends later. Start times are ignored, because responses can arrive out of order. Either pause may
// be nil. If neither takes precedence, the result is a.
func StrongerPause(a, b *v1alpha1.ProviderPause) *v1alpha1.ProviderPause {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	order := cmp.Or(
		cmp.Compare(a.Generation, b.Generation),
		apiutil.TimeOf(a.ObservedCorrectionTime).Compare(apiutil.TimeOf(b.ObservedCorrectionTime)),
		cmp.Compare(severity(a), severity(b)),
	)
	if order > 0 {
		return a
	}
	if order < 0 || a.Until.Before(b.Until) {
		return b
	}
	return a
}

// severity ranks EndpointGone above any other fault that needs a fix, and those above a pause that the provider asked for.
// Of two faults, the one that affects every recipient ranks higher.
func severity(pause *v1alpha1.ProviderPause) int {
	switch {
	case pause.Reason == outcome.ReasonEndpointGone:
		return 3
	case IsForDefaultRecipient(pause):
		return 1
	case NeedsFix(pause):
		return 2
	}
	return 0
}

// ClearsPause reports whether a pause ends because the provider accepted a request that began at start.
func ClearsPause(pause *v1alpha1.ProviderPause, start time.Time) bool {
	if pause == nil {
		return false
	}
	if !NeedsFix(pause) {
		return false // The provider asked for the pause, so it lasts for its full length.
	}
	switch pause.Reason {
	case outcome.ReasonEndpointGone:
		return false // The endpoint was removed permanently, so only a configuration change ends the pause.
	case v1alpha1.ReasonRefusesAll, v1alpha1.ReasonTimesOut:
		return true // These reasons mean that all requests fail, which any accepted request disproves.
	}
	// Only a request that started after the pause began shows a fix. An earlier one may have been accepted just before the
	// credentials were revoked. Since is rounded down to whole seconds, so add a second.
	return pause.Since == nil || !start.Before(pause.Since.Add(time.Second))
}

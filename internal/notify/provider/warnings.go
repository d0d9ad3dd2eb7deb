// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"fmt"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Warning describes a setting that is probably a mistake, but does not stop delivery.
type Warning struct {
	// Reason is a reason of the Ready condition.
	Reason  string
	Message string
}

// ListWarnings returns the warnings about a provider, most serious first. The caller must have applied its defaults.
// sender may be nil.
func ListWarnings(p *v1alpha1.NotificationProvider, sender delivery.Sender) []Warning {
	var out []Warning
	if checker, ok := sender.(delivery.URLChecker); ok && checker.HasBracesInURL() {
		out = append(out, Warning{v1alpha1.ReasonURLHasBraces, "the URL contains braces, but the operator replaces no placeholders: " +
			"to send a webhook's idempotency key in the URL, use spec.idempotency.queryParameter or pathSegment; " +
			"if the braces are intended, write them as %7B and %7D"})
	}
	// After a lost response, the next attempt waits until the claim has expired.
	keys := p.Spec.Idempotency
	lease := p.Spec.LeaseDuration.Duration
	if keys.Mode == v1alpha1.IdempotencyKeyed && keys.Window.Duration <= lease {
		out = append(out, Warning{v1alpha1.ReasonIdempotencyWindowTooShort, fmt.Sprintf(
			"a lost response causes a duplicate, because the retry waits for spec.leaseDuration (%s) "+
				"and the receiver forgets the key after %s: "+
				"set leaseDuration and retry.maxBackoff well below spec.idempotency.window", lease, keys.Window.Duration)})
	}
	if zone, ok := TimeZone(p); !ok {
		out = append(out, Warning{v1alpha1.ReasonTimeZoneUnknown, fmt.Sprintf(
			"spec.timeZone %s is unknown, so messages show times in %s: use %s",
			p.Spec.TimeZone, zone, datetime.SuggestZone(p.Spec.TimeZone))})
	}
	return out
}

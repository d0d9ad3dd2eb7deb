// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func pauseOf(reason string, until time.Duration) *v1alpha1.ProviderPause {
	p := &v1alpha1.ProviderPause{Reason: reason, Generation: 3, Secrets: "s@1", Message: "the provider answered"}
	if until != 0 {
		p.Until = &metav1.Time{Time: noon.Add(until)}
	}
	return p
}

func TestNext(t *testing.T) {
	t.Parallel()
	hook := func() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops").Generation(3) }
	unauthorized, gone, limited := pauseOf(outcome.ReasonUnauthorized, time.Minute), pauseOf(outcome.ReasonEndpointGone, 0), pauseOf(outcome.ReasonRateLimited, time.Minute)
	type want struct {
		Ready, Reconciling, Stalled string
		Paused                      bool
		Guarantee                   v1alpha1.Guarantee
	}
	ready := func(w want) want {
		w.Ready = "True Reconciled"
		if w.Guarantee == "" {
			w.Guarantee = v1alpha1.GuaranteeAtLeastOnce
		}
		return w
	}
	stalled := func(reason string, paused bool) want {
		return want{Ready: "False " + reason, Stalled: "True " + reason, Paused: paused, Guarantee: v1alpha1.GuaranteeAtLeastOnce}
	}
	cases := map[string]struct {
		facts provider.Facts
		want  want
	}{
		"default":           {provider.Facts{Provider: hook().Obj()}, ready(want{})},
		"keyed idempotency": {provider.Facts{Provider: hook().Keyed(time.Hour).Obj()}, ready(want{Guarantee: v1alpha1.GuaranteeEffectivelyOnce})},
		"suspended is not stalled": {
			provider.Facts{Provider: hook().Suspend().Obj(), Problem: &endpoint.Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: "x"}},
			want{Ready: "True Suspended", Guarantee: v1alpha1.GuaranteeAtLeastOnce},
		},
		"suspended keeps its pause": {
			provider.Facts{Provider: hook().Suspend().Obj(), Pause: unauthorized, Secrets: "s@1"},
			want{Ready: "True Suspended", Paused: true, Guarantee: v1alpha1.GuaranteeAtLeastOnce},
		},
		"missing Secret": {
			provider.Facts{Provider: hook().Obj(), Problem: &endpoint.Problem{Reason: v1alpha1.ReasonSecretNotFound, Message: "x"}},
			want{Ready: "False SecretNotFound", Reconciling: "True SecretNotFound", Guarantee: v1alpha1.GuaranteeAtLeastOnce},
		},
		"invalid Secret": {
			provider.Facts{Provider: hook().Obj(), Problem: &endpoint.Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: "x"}}, stalled("SecretInvalid", false),
		},
		"forbidden Secret": {
			provider.Facts{Provider: hook().Obj(), Problem: &endpoint.Problem{Reason: v1alpha1.ReasonSecretForbidden, Message: "x"}}, stalled("SecretForbidden", false),
		},
		"401":                          {provider.Facts{Provider: hook().Obj(), Pause: unauthorized, Secrets: "s@1"}, stalled("Unauthorized", true)},
		"401, pause expired":           {provider.Facts{Provider: hook().Obj(), Pause: pauseOf(outcome.ReasonUnauthorized, -time.Hour), Secrets: "s@1"}, stalled("Unauthorized", true)},
		"401, Secret changed":          {provider.Facts{Provider: hook().Obj(), Pause: unauthorized, Secrets: "s@2"}, ready(want{})},
		"401, spec changed":            {provider.Facts{Provider: hook().Generation(4).Obj(), Pause: unauthorized, Secrets: "s@1"}, ready(want{})},
		"404":                          {provider.Facts{Provider: hook().Obj(), Pause: pauseOf(outcome.ReasonEndpointNotFound, time.Minute), Secrets: "s@1"}, stalled("EndpointNotFound", true)},
		"410":                          {provider.Facts{Provider: hook().Obj(), Pause: gone, Secrets: "s@1"}, stalled("EndpointGone", true)},
		"410, Secret changed":          {provider.Facts{Provider: hook().Obj(), Pause: gone, Secrets: "s@2"}, ready(want{})},
		"410, spec changed":            {provider.Facts{Provider: hook().Generation(4).Obj(), Pause: gone, Secrets: "s@1"}, ready(want{})},
		"429 stays Ready":              {provider.Facts{Provider: hook().Obj(), Pause: limited, Secrets: "s@1"}, ready(want{Paused: true})},
		"429, Secret changed":          {provider.Facts{Provider: hook().Obj(), Pause: limited, Secrets: "s@2"}, ready(want{})},
		"429, pause expired":           {provider.Facts{Provider: hook().Obj(), Pause: pauseOf(outcome.ReasonRateLimited, -1), Secrets: "s@1"}, ready(want{})},
		"pause only in the old status": {provider.Facts{Provider: hook().Pause(unauthorized).Obj(), Secrets: "s@1"}, ready(want{})},
		"missing Secret takes precedence over a pause": {
			provider.Facts{Provider: hook().Obj(), Pause: gone, Problem: &endpoint.Problem{Reason: v1alpha1.ReasonSecretNotFound, Message: "x"}},
			want{Ready: "False SecretNotFound", Reconciling: "True SecretNotFound", Paused: true, Guarantee: v1alpha1.GuaranteeAtLeastOnce},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.facts.Now = noon.Add(300 * time.Millisecond)
			// Stale conditions from an earlier reconciliation must be removed.
			for _, kind := range []string{"Reconciling", "Stalled"} {
				tc.facts.Provider.Status.Conditions = append(tc.facts.Provider.Status.Conditions, metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: "Old"})
			}
			before := tc.facts.Provider.DeepCopy()
			st := provider.Next(tc.facts)
			got := want{Paused: st.Pause != nil, Guarantee: st.Guarantee}
			for _, c := range st.Conditions {
				text := string(c.Status) + " " + c.Reason
				switch c.Type {
				case "Ready":
					got.Ready = text
				case "Reconciling":
					got.Reconciling = text
				case "Stalled":
					got.Stalled = text
				}
				if c.ObservedGeneration != tc.facts.Provider.Generation || c.Message == "" {
					t.Errorf("condition %+v", c)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("status (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, tc.facts.Provider); diff != "" {
				t.Errorf("Next changed the provider:\n%s", diff)
			}
			// I10: the same facts must not cause another write.
			again := tc.facts
			again.Provider = tc.facts.Provider.DeepCopy()
			again.Provider.Status = st
			again.Pause, again.Now = st.Pause, noon.Add(20*time.Second)
			if second := provider.Next(again); !equality.Semantic.DeepEqual(second, st) {
				t.Errorf("second reconcile changed the status:\n%s", cmp.Diff(st, second))
			}
		})
	}
}

// The condition is set by the first failed event and remains until the spec changes. The provider stays Ready.
func TestExpressionFailureIsReported(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("hook", "ops").Generation(3).Obj()
	nextConditions := func(failed *providerstate.ExpressionFailure) string {
		p.Status = provider.Next(provider.Facts{Provider: p, Now: noon, Failed: failed})
		text := ""
		for _, c := range p.Status.Conditions {
			text += c.Type + " " + string(c.Status) + " " + c.Reason + ": " + c.Message + "\n"
		}
		return text
	}
	const ready = "Ready True Reconciled: the provider is ready to send notifications\n"
	const failed = ready + "ExpressionFailed True ExpressionFailed: spec.text failed: no such key; event a was sent in the default format\n"
	first, second := &providerstate.ExpressionFailure{Key: "a", Error: "spec.text failed: no such key"}, &providerstate.ExpressionFailure{Key: "b", Error: "x"}
	for i, step := range []struct {
		generation int64
		failed     *providerstate.ExpressionFailure
		want       string
	}{{3, nil, ready}, {3, first, failed}, {3, second, failed}, {3, nil, failed}, {4, nil, ready}} {
		p.Generation = step.generation
		if got := nextConditions(step.failed); got != step.want {
			t.Errorf("step %d: got\n%swant\n%s", i, got, step.want)
		}
	}
}

func TestInvalidQuietHoursAreReported(t *testing.T) {
	t.Parallel()
	nights := []v1alpha1.QuietTime{{From: "20:00", To: "07:00"}}
	for name, tc := range map[string]struct {
		quiet *v1alpha1.QuietHours
		want  string
	}{
		"none":                 {nil, ""},
		"nights":               {&v1alpha1.QuietHours{TimeZone: "Europe/Berlin", Weekly: nights}, ""},
		"an unknown time zone": {&v1alpha1.QuietHours{TimeZone: "Berlin", Weekly: nights}, "Unknown: spec.quiet.timeZone Berlin is unknown, so quiet hours are disabled: use Europe/Berlin"},
		"no such day":          {&v1alpha1.QuietHours{TimeZone: "UTC", Weekly: nights, Dates: []v1alpha1.QuietDate{"2027-02-29"}}, "Unknown: spec.quiet.dates has the invalid entry 2027-02-29: use a date such as 2026-12-25, or a range such as 2026-12-24/2027-01-01"},
		"always quiet":         {&v1alpha1.QuietHours{TimeZone: "UTC", Weekly: append(nights, v1alpha1.QuietTime{From: "07:00", To: "20:00"})}, "Endless: spec.quiet covers all times, so no notifications are sent; leave a gap in the quiet hours, or set spec.suspend instead"},
	} {
		p := wrappers.MakeProvider("hook", "ops").Generation(3).Obj()
		for _, spec := range []*v1alpha1.QuietHours{{TimeZone: "Nowhere"}, tc.quiet} {
			p.Spec.Quiet = spec
			p.Status = provider.Next(provider.Facts{Provider: p, Now: noon})
		}
		got := ""
		if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionQuietHoursInvalid); c != nil {
			got = c.Reason + ": " + c.Message
		}
		if got != tc.want || !meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.ConditionReady) {
			t.Errorf("%s: got %q, want %q; conditions %+v", name, got, tc.want, p.Status.Conditions)
		}
		// kubectl get shows the reason of the Ready condition.
		reason := v1alpha1.ReasonReconciled
		if tc.want != "" {
			reason = v1alpha1.ReasonQuietHoursInvalid
		}
		if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); c == nil || c.Reason != reason {
			t.Errorf("%s: Ready is %+v, want the reason %s", name, c, reason)
		}
	}
}

func TestUnknownTimeZoneIsReportedWithoutBlocking(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("hook", "ops").Obj()
	p.Spec.TimeZone = "Berlin"
	c := meta.FindStatusCondition(provider.Next(provider.Facts{Provider: p, Now: noon}).Conditions, v1alpha1.ConditionReady)
	if c == nil || c.Status != metav1.ConditionTrue || c.Reason != v1alpha1.ReasonTimeZoneUnknown || !strings.Contains(c.Message, "Europe/Berlin") {
		t.Errorf("Ready is %+v", c)
	}
}

func TestTicketProviderWithoutCommentsIsReadyButWarns(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("tracker", "ops").Obj()
	p.Spec.Type = v1alpha1.ProviderTicket
	for _, comment := range []*v1alpha1.TicketComment{nil, {Body: "{}"}} {
		p.Spec.Ticket = &v1alpha1.TicketProvider{Comment: comment}
		p.Status = provider.Next(provider.Facts{Provider: p, Now: noon})
		isSilent := meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.ConditionUpdatesSilent)
		ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
		if isSilent != (comment == nil) || ready.Reason != v1alpha1.ReasonReconciled {
			t.Errorf("comment %v: got %+v, want Reconciled, and UpdatesSilent only without a comment", comment, p.Status.Conditions)
		}
	}
}

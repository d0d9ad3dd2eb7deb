// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

func sampleDurations() []string {
	texts := []string{
		"0", "0s", "1m", "0m", "59s", "60s", "90m", "5241600m", "5241601m", "05241600m", "87360h", "87361h", "87600h", "87601h", "9999999h",
		"1d", "3640d", "3641d", "3650d", "9999d", "9999d24h", "1w", "520w", "521w", "519w6d24h", "519w7d1m", "0w0d0h1m", "0w0d0h0m", "1d12h",
		"1w2d", "24h", "24h0m0s", "168h0m0s", "1.5h", ".5h", "5.h", "30m1h", "999us", "1000µs", "1ns", "86400000ms", "24h1ns", "1h1d", "1d1d",
		"1D", "1M", "1y", "1d ", " 1d", "1 d", "1d\n", "d", "30", "+1d", "-1d", "1.5d", "1,5d", "１d", "P1D", "999w9999d99999h",
		"1h" + strings.Repeat("0", 27) + "1µs",
		"99999h99999h99999h99999h99999h", "1mo", "99mo", "100mo", "999mo", "1000mo", "0mo", "01mo", "9y", "10y", "1y1mo", "1mo1d", "mo",
	}
	random := rand.New(rand.NewPCG(5, 6))
	for range 30 {
		var text string
		for _, unit := range []string{"w", "d", "h", ".25h", "m", "s", "ms"} {
			if random.IntN(3) == 0 {
				text += fmt.Sprint(random.IntN(600), unit)
			}
		}
		if text != "" {
			texts = append(texts, text, mutateOneRune(random, text, "0123456789.wdhms "))
		}
	}
	return texts
}

// A value that is stored but cannot be parsed would never notify, or would keep the manager from listing its kind.
func TestAPIServerAndOperatorAcceptTheSameDurations(t *testing.T) {
	accepted, total := 0, 0
	for _, text := range sampleDurations() {
		length, isDuration := v1alpha1.ParseDuration(text)
		period, periodErr := datetime.ParsePeriod(text)
		_, leadErr := datetime.ParseLeadTime(text)
		_, intervalErr := datetime.ParseInterval(text)
		isDelay := isDuration && (length == 0 || (length >= time.Millisecond && length <= 87600*time.Hour))
		for patch, isReadable := range map[string]bool{
			`spec: {escalations: [{after: %q, notify: [{providerName: a}]}]}`: isDelay,
			`spec: {reminders: [{before: %q}]}`:                               leadErr == nil,
			`spec: {repeatEvery: %q}`:                                         periodErr == nil && period >= 5*time.Minute,
			`spec: {renewal: {every: %q}}`:                                    intervalErr == nil,
		} {
			total++
			_, err := workItem.create(t, encode(t, workItem.withPatch(t, fmt.Sprintf(patch, text))), dryRun)
			if (err == nil) != isReadable {
				t.Errorf(patch+": the API server returned %v, but the operator can read it: %t", text, err, isReadable)
			}
			if err == nil {
				accepted++
			} else if !apierrors.IsInvalid(err) || strings.Contains(err.Error(), "evaluating rule") {
				t.Errorf("%q: got %v, want the rule's own message", text, err)
			}
		}
	}
	checkPartlyAccepted(t, accepted, total)
}

// The rule against duplicate steps shows which length the API server gives a text.
func TestAPIServerAndOperatorAgreeOnLengths(t *testing.T) {
	for _, text := range sampleDurations() {
		length, ok := v1alpha1.ParseDuration(text)
		if !ok || length < time.Millisecond || length >= 87600*time.Hour {
			continue
		}
		for next, isIncreasing := range map[time.Duration]bool{length: false, length + time.Microsecond: true} {
			steps := fmt.Sprintf(`spec: {escalations: [{after: %q, %s}, {after: %q, %[2]s}]}`, text, "notify: [{providerName: a}]", next)
			if _, err := workItem.create(t, encode(t, workItem.withPatch(t, steps)), dryRun); (err == nil) != isIncreasing {
				t.Errorf("%s, then %s: got %v, want them accepted: %t", text, next, err, isIncreasing)
			}
		}
	}
}

func TestEveryKindTakesDaysAndWeeks(t *testing.T) {
	const template = `template: {spec: {repeatEvery: 24h0m0s, escalations: [{after: 1d, notify: [{providerName: a}]}]}}`
	for _, tt := range []struct {
		kind  kind
		patch string
	}{
		{provider, `spec: {onEnd: Notify, ttlAfterFinished: 4w, retry: {deadline: 1w, maxBackoff: 1d}, rateLimit: {requests: 1, period: 1d}}`},
		{workSchedule, `spec: {keepFinished: 2y, ` + template + `}`},
		{workSource, `spec: {keepWithdrawn: 18mo, ` + template + `}`},
	} {
		if _, err := tt.kind.create(t, encode(t, tt.kind.withPatch(t, tt.patch)), dryRun); err != nil {
			t.Errorf("%s: %v", tt.patch, err)
		}
	}
	checkRejected(t, provider, invalidCase{`spec: {retry: {deadline: 1d, maxBackoff: 1w}}`, "spec.retry", "must not be longer than deadline"})
	checkRejected(t, provider, invalidCase{`spec: {retry: {initialBackoff: 1d}}`, "spec.retry", "must not be longer than maxBackoff"})
}

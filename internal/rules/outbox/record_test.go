// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// startAttempts returns an outbox whose n-th attempt was started by "a" at noon.
func startAttempts(provider *v1alpha1.NotificationProvider, n int) (*v1alpha1.NotificationOutbox, outbox.RunningAttempt) {
	_, _, ob := newItemAndOutbox(provider)
	var start outbox.RunningAttempt
	for i := range n {
		if i > 0 {
			ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(429), noon, noon)
		}
		ob.Status, start = outbox.BeginAttempt(ob, provider, nil, "a", noon)
	}
	return ob, start
}

func deliveredSummary(st v1alpha1.NotificationOutboxStatus) string {
	c := meta.FindStatusCondition(st.Conditions, v1alpha1.ConditionDelivered)
	if c == nil {
		return ""
	}
	return string(c.Status) + " " + c.Reason
}

func secondsUntil(t *metav1.Time) float64 {
	if t == nil {
		return 0
	}
	return t.Sub(noon).Seconds()
}

func TestRecordOutcome(t *testing.T) {
	t.Parallel()
	claimEnds := noon.Add(time.Minute)
	with := httpcall.FromResponse
	type want struct {
		phase               v1alpha1.OutboxPhase
		delivered           string
		soonest, latest     float64 // of the next attempt, in seconds from noon
		sent, ended, paused bool
	}
	pending := v1alpha1.OutboxPending
	cases := map[string]struct {
		res  outcome.Result
		hold bool
		want want
	}{
		"2xx":                            {res: with(202, 0), want: want{phase: v1alpha1.OutboxSent, delivered: "True Sent", sent: true, ended: true}},
		"2xx under Hold":                 {res: with(200, 0), hold: true, want: want{phase: v1alpha1.OutboxSent, delivered: "True Sent", sent: true, ended: true}},
		"400":                            {res: with(400, 0), want: want{phase: v1alpha1.OutboxDeadLettered, delivered: "False Refused", ended: true}},
		"302 pauses":                     {res: with(302, 0), want: want{phase: pending, delivered: "False Redirected", soonest: 600, latest: 600, paused: true}},
		"422":                            {res: with(422, 0), want: want{phase: v1alpha1.OutboxDeadLettered, delivered: "False IdempotencyKeyConflict", ended: true}},
		"422 under Hold":                 {res: with(422, 0), hold: true, want: want{phase: v1alpha1.OutboxDeadLettered, delivered: "False IdempotencyKeyConflict", ended: true}},
		"503 with Retry-After":           {res: with(503, 7*time.Second), want: want{phase: pending, delivered: "False Unavailable", soonest: 7, latest: 7}},
		"429 with Retry-After":           {res: with(429, 7*time.Second), want: want{phase: pending, delivered: "False RateLimited", soonest: 7, latest: 7}},
		"429 with excessive Retry-After": {res: with(429, httpcall.MaxRetryAfter), want: want{phase: pending, delivered: "False RateLimited", soonest: 600, latest: 600}},
		"429 with negative Retry-After":  {res: with(429, -time.Hour), want: want{phase: pending, delivered: "False RateLimited", soonest: 1, latest: 2}},
		"I12: 500 waits for the claim": {
			res: with(500, 0), want: want{phase: pending, delivered: "False ServerError", soonest: 60, latest: 60},
		},
		"502 with Retry-After": {
			res: with(502, time.Second), want: want{phase: pending, delivered: "False ServerError", soonest: 60, latest: 60},
		},
		"503 without Retry-After": {
			res: with(503, 0), want: want{phase: pending, delivered: "False Unavailable", soonest: 60, latest: 60},
		},
		"409 waits for the claim": {
			res: with(409, 0), want: want{phase: pending, delivered: "False RequestInProgress", soonest: 60, latest: 60},
		},
		"I12: 500 under Hold":     {res: with(500, 0), hold: true, want: want{phase: v1alpha1.OutboxHeld, delivered: "False AmbiguousOutcome", ended: true}},
		"I12: timeout under Hold": {res: outcome.NoResponse(outcome.ReasonTimeout, "late"), hold: true, want: want{phase: v1alpha1.OutboxHeld, delivered: "False AmbiguousOutcome", ended: true}},
		"503 under Hold":          {res: with(503, 0), hold: true, want: want{phase: v1alpha1.OutboxHeld, delivered: "False AmbiguousOutcome", ended: true}},
		"Retry-After under Hold":  {res: with(503, 7*time.Second), hold: true, want: want{phase: pending, delivered: "False Unavailable", soonest: 7, latest: 7}},
		"not sent, under Hold": {
			res: outcome.NotSent(outcome.ReasonConnectionRefused, "no"), hold: true, want: want{phase: pending, delivered: "False ConnectionRefused", soonest: 1, latest: 2},
		},
		"401 pauses":                        {res: with(401, 0), want: want{phase: pending, delivered: "False Unauthorized", soonest: 600, latest: 600, paused: true}},
		"403 pauses":                        {res: with(403, 0), hold: true, want: want{phase: pending, delivered: "False Forbidden", soonest: 600, latest: 600, paused: true}},
		"404 pauses":                        {res: with(404, 3*time.Second), want: want{phase: pending, delivered: "False EndpointNotFound", soonest: 600, latest: 600, paused: true}},
		"410 pauses until the spec changes": {res: with(410, 0), want: want{phase: pending, delivered: "False EndpointGone", paused: true}},
	}
	for name, tc := range cases {
		for _, attempt := range []int{1, 2} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				provider := makeProvider().Obj()
				ob, start := startAttempts(provider, attempt)
				wanted := tc.want
				if attempt == 2 && wanted.latest == 2 {
					wanted.latest = 4 // The ceiling doubles.
				}
				if tc.hold {
					provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
				}
				before := ob.DeepCopy()
				st := outbox.RecordOutcome(ob, provider, start, tc.res, noon, claimEnds)
				if diff := cmp.Diff(before, ob); diff != "" {
					t.Errorf("RecordOutcome modified its argument:\n%s", diff)
				}
				got := want{
					phase: st.Phase, delivered: deliveredSummary(st), soonest: wanted.soonest, latest: wanted.latest,
					sent: st.SentTime != nil, ended: st.FinishedTime != nil, paused: st.ExcusedSince != nil,
				}
				if diff := cmp.Diff(wanted, got, cmp.AllowUnexported(want{})); diff != "" {
					t.Errorf("status (-want +got):\n%s", diff)
				}
				if next := secondsUntil(st.NextAttemptTime); next < wanted.soonest || next > wanted.latest {
					t.Errorf("next attempt after %g s, want %g to %g", next, wanted.soonest, wanted.latest)
				}
				if st.Attempts != int32(attempt) || st.LastAttempt.Number != int32(attempt) || len(st.History) != attempt {
					t.Errorf("%d attempts, last is %d, %d in history", st.Attempts, st.LastAttempt.Number, len(st.History))
				}
				last := *st.LastAttempt
				if last.Holder != "a" || string(last.Outcome) != string(tc.res.Class) || last.Reason != tc.res.Reason || int(last.HTTPStatus) != tc.res.HTTPStatus || last.FinishTime == nil {
					t.Errorf("last attempt %+v", last)
				}
			})
		}
	}
}

// A Retry-After that is shorter than the backoff is ignored: attempts are never closer than the initial backoff, and
// the delay still grows.
func TestRetryAfterDoesNotShortenTheBackoff(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Retry(24*time.Hour, 30*time.Second, 10*time.Minute).Obj()
	ob, start := startAttempts(provider, 1)
	res := httpcall.FromResponse(503, time.Second)
	st := outbox.RecordOutcome(ob, provider, start, res, noon, noon.Add(time.Minute))
	if next := secondsUntil(st.NextAttemptTime); next < 30 {
		t.Errorf("the next attempt is after %g s with an initialBackoff of 30 s and Retry-After: 1", next)
	}
}

// I12: whatever the backoff, the attempt after an ambiguous one waits until the claim expires, rounded up to seconds.
func TestI12_AmbiguousWaitsForTheClaim(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	for _, ends := range []time.Duration{-time.Hour, 0, time.Nanosecond, 1500 * time.Millisecond, time.Minute + time.Millisecond, time.Hour} {
		ob, start := startAttempts(provider, 1)
		st := outbox.RecordOutcome(ob, provider, start, outcome.NoResponse(outcome.ReasonTimeout, "late"), noon, noon.Add(ends))
		if st.NextAttemptTime.Time.Before(noon.Add(ends)) || st.NextAttemptTime.Time.Before(noon.Add(time.Second)) {
			t.Errorf("next attempt at %s, but the claim expires %s after noon", st.NextAttemptTime, ends)
		}
		if st.NextAttemptTime.Nanosecond() != 0 {
			t.Errorf("the API keeps whole seconds, not %s", st.NextAttemptTime.Format(time.RFC3339Nano))
		}
	}
}

// Strings are truncated to the limits of the CRD and remain valid UTF-8. An invalid HTTP status is omitted.
func TestRecordOutcomeRespectsSchemaLimits(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	for _, message := range []string{strings.Repeat("€", 5000), strings.Repeat("x", 5000), ""} {
		for _, status := range []int{-1, 0, 7, 99, 1000, 1 << 40} {
			ob, start := startAttempts(provider, 1)
			res := outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: "R" + strings.Repeat("r", 300), Message: message, HTTPStatus: status}
			st := outbox.RecordOutcome(ob, provider, start, res, noon, noon)
			last := st.LastAttempt
			if len(last.Reason) > 128 || utf8.RuneCountInString(last.Message) > 2048 || !utf8.ValidString(last.Message) || last.HTTPStatus != 0 {
				t.Errorf("reason of %d bytes, message of %d runes, status %d", len(last.Reason), utf8.RuneCountInString(last.Message), last.HTTPStatus)
			}
			if c := st.Conditions[0]; len(c.Message) > 32768 || !utf8.ValidString(c.Message) {
				t.Errorf("condition message of %d bytes", len(c.Message))
			}
		}
	}
}

func TestHistoryKeepsTheLastTen(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	ob, start := startAttempts(provider, 25)
	st := outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(204), noon, noon)
	var numbers []int32
	for _, a := range st.History {
		numbers = append(numbers, a.Number)
	}
	if want := []int32{16, 17, 18, 19, 20, 21, 22, 23, 24, 25}; !slices.Equal(numbers, want) {
		t.Errorf("history %v, want %v", numbers, want)
	}
	if st.FirstAttemptTime == nil || !st.FirstAttemptTime.Time.Equal(noon) {
		t.Errorf("first attempt at %s", st.FirstAttemptTime)
	}
}

// I8: an attempt is counted before its request. The Lease counts the first one.
func TestI8_AttemptIsCountedBeforeTheRequest(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Keyed(time.Hour).Obj()
	_, _, fresh := newItemAndOutbox(provider)
	since := noon.Add(-2 * time.Minute)
	cases := map[string]struct {
		before  func(*v1alpha1.NotificationOutboxStatus)
		lost    *outbox.LostAttempt
		number  int32
		history []string
		first   time.Time
	}{
		"no earlier attempt": {number: 1, first: noon},
		"first attempt recorded only in the Lease": {
			lost: &outbox.LostAttempt{Holder: "b", Since: metaTime(since)}, number: 2, history: []string{"1 b Ambiguous HolderLost"}, first: since,
		},
		"first attempt recorded as started": {
			before: func(st *v1alpha1.NotificationOutboxStatus) {
				st.Attempts, st.FirstAttemptTime, st.RetryStartTime = 1, metaTime(since), metaTime(since)
				st.LastAttempt = &v1alpha1.Attempt{Number: 1, Holder: "b"}
			},
			lost: &outbox.LostAttempt{Holder: "b", Since: metaTime(noon)}, number: 2, history: []string{"1 b Ambiguous HolderLost"}, first: since,
		},
		"last attempt has an outcome": {
			before: func(st *v1alpha1.NotificationOutboxStatus) {
				st.Attempts, st.FirstAttemptTime, st.RetryStartTime = 4, metaTime(since), metaTime(since)
				st.LastAttempt = &v1alpha1.Attempt{Number: 4, Holder: "b", Outcome: v1alpha1.OutcomeRejected}
			},
			lost: &outbox.LostAttempt{Holder: "b", Since: metaTime(noon)}, number: 5, first: since,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ob := fresh.DeepCopy()
			if tc.before != nil {
				tc.before(&ob.Status)
			}
			st, start := outbox.BeginAttempt(ob, provider, tc.lost, "me", noon)
			if start != (outbox.RunningAttempt{Number: tc.number, Holder: "me", At: noon}) || st.Attempts != tc.number {
				t.Errorf("started %+v, %d attempts, want number %d", start, st.Attempts, tc.number)
			}
			var history []string
			for _, a := range st.History {
				history = append(history, strings.Join([]string{fmt.Sprint(a.Number), a.Holder, string(a.Outcome), a.Reason}, " "))
			}
			if diff := cmp.Diff(tc.history, history, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("history (-want +got):\n%s", diff)
			}
			if st.LastAttempt.Outcome != "" || st.LastAttempt.Holder != "me" || st.NextAttemptTime != nil {
				t.Errorf("last attempt %+v, next %s", st.LastAttempt, st.NextAttemptTime)
			}
			if !st.FirstAttemptTime.Time.Equal(tc.first) || st.Guarantee != v1alpha1.GuaranteeEffectivelyOnce || deliveredSummary(st) != "False AttemptRunning" {
				t.Errorf("first attempt %s, guarantee %s, %s", st.FirstAttemptTime, st.Guarantee, deliveredSummary(st))
			}
		})
	}
}

// A pause before the first attempt does not extend the retry deadline, which starts at that attempt even if only the
// Lease records it. The deadline is then paused until the takeover, because the outbox may have been blocked again.
func TestPauseBeforeFirstAttemptDoesNotExtendDeadline(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	suspended := outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseProviderSuspended, Message: "suspended"}
	long := noon.Add(-30 * 24 * time.Hour)
	claimed := noon.Add(-time.Minute)
	lost := &outbox.LostAttempt{Holder: "b", Since: metaTime(claimed)}
	limit := claimed.Add(24 * time.Hour)
	for name, begin := range map[string]func(*v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus{
		"when it is recorded as lost": func(ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
			return outbox.RecordLostAttempt(ob, lost)
		},
		"when the next attempt starts": func(ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationOutboxStatus {
			st, _ := outbox.BeginAttempt(ob, provider, lost, "me", noon)
			return st
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, _, ob := newItemAndOutbox(provider)
			ob.Status = outbox.RecordBlocked(ob, provider, suspended, long)
			st := begin(ob)
			at, ok := outbox.RetryDeadline(&st, provider.Spec.Retry, noon)
			if want := limit.Add(noon.Sub(claimed)); !ok || !at.Equal(want) {
				t.Errorf("the deadline is at %s, want %s: a day after the takeover", at, want)
			}
		})
	}
	// The same sequence without a crash, for comparison.
	_, _, ob := newItemAndOutbox(provider)
	ob.Status = outbox.RecordBlocked(ob, provider, suspended, long)
	st := outbox.RecordOutcome(ob, provider, outbox.RunningAttempt{Number: 1, Holder: "b", At: claimed}, httpcall.FromStatus(503), claimed, claimed)
	if at, ok := outbox.RetryDeadline(&st, provider.Spec.Retry, noon); !ok || !at.Equal(limit) {
		t.Errorf("without a crash the deadline is at %s, want %s", at, limit)
	}
}

// The first attempt is lost and the provider is suspended for longer than the retry deadline. The notification is sent
// afterwards, whether or not it was blocked before that attempt.
func TestSuspendedAfterALostFirstAttempt(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	suspended := outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseProviderSuspended, Message: "suspended"}
	for _, since := range []time.Duration{-time.Hour, time.Minute} {
		item, _, ob := newItemAndOutbox(provider)
		ob.Status = outbox.RecordBlocked(ob, provider, suspended, noon.Add(since))
		ob.Status = outbox.RecordLostAttempt(ob, &outbox.LostAttempt{Holder: "b", Since: metaTime(noon)})
		got := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: noon.Add(25 * time.Hour), IsItemLive: true})
		if got.Action != outbox.Attempt {
			t.Errorf("blocked %s after the attempt: %+v", since, got)
		}
	}
}

// Time spent without a Secret or with a paused provider is added to the deadline exactly once.
func TestPausedTimeAccumulates(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	ob, start := startAttempts(provider, 1)
	at := func(d time.Duration) time.Time { return noon.Add(d) }
	ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(401), at(time.Minute), at(time.Minute))
	ob.Status, start = outbox.BeginAttempt(ob, provider, nil, "a", at(11*time.Minute))
	if ob.Status.ExcusedSeconds != 600 || ob.Status.ExcusedSince != nil {
		t.Errorf("deadline paused for %d s since %s, want 600", ob.Status.ExcusedSeconds, ob.Status.ExcusedSince)
	}
	ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(503), at(12*time.Minute), at(12*time.Minute))
	ob.Status = outbox.RecordBlocked(ob, nil, outbox.Decision{Cause: outbox.CauseProviderNotFound, Message: "gone"}, at(20*time.Minute))
	ob.Status = outbox.RecordBlocked(ob, provider, outbox.Decision{Cause: outbox.CauseProviderSuspended, Message: "suspended"}, at(25*time.Minute))
	ob.Status, _ = outbox.BeginAttempt(ob, provider, nil, "a", at(30*time.Minute))
	if ob.Status.ExcusedSeconds != 1200 {
		t.Errorf("deadline paused for %d s, want 1200", ob.Status.ExcusedSeconds)
	}
}

// I10: a blocked outbox is written once.
func TestI10_WaitingIsRecordedOnce(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Keyed(time.Hour).Obj()
	for reason, wantPaused := range map[string]bool{
		v1alpha1.ReasonProviderSuspended: true, v1alpha1.ReasonProviderNotFound: true, v1alpha1.ReasonSecretNotFound: true,
		v1alpha1.ReasonProviderNotReady: true, v1alpha1.ReasonFormatMismatch: true,
		v1alpha1.ReasonClaimRefused: false, v1alpha1.ReasonNotRequested: false,
	} {
		_, _, ob := newItemAndOutbox(provider)
		d := outbox.Decision{Action: outbox.Wait, Cause: outbox.Cause(reason), Message: "words"}
		ob.Status = outbox.RecordBlocked(ob, provider, d, noon)
		if again := outbox.RecordBlocked(ob, provider, d, noon.Add(time.Minute)); !equality.Semantic.DeepEqual(again, ob.Status) {
			t.Errorf("%s is recorded twice:\n%s", reason, cmp.Diff(ob.Status, again))
		}
		if got := ob.Status.ExcusedSince != nil; got != wantPaused {
			t.Errorf("%s pauses the deadline: %t, want %t", reason, got, wantPaused)
		}
		if deliveredSummary(ob.Status) != "False "+reason || ob.Status.Attempts != 0 {
			t.Errorf("%s after %d attempts", deliveredSummary(ob.Status), ob.Status.Attempts)
		}
		if got := ob.Status.Phase; (got == "") != (reason == v1alpha1.ReasonNotRequested) {
			t.Errorf("%s: phase %q", reason, got)
		}
	}
}

// I9: finishing without an attempt always records a reason, and counts a lost attempt.
func TestI9_FinishRecordsReason(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	for reason, phase := range map[string]v1alpha1.OutboxPhase{
		v1alpha1.ReasonDeadlineExceeded: v1alpha1.OutboxDeadLettered, v1alpha1.ReasonAmbiguousOutcome: v1alpha1.OutboxHeld,
		v1alpha1.ReasonWorkItemCompleted: v1alpha1.OutboxSuperseded, v1alpha1.ReasonWorkItemCancelled: v1alpha1.OutboxSuperseded,
		v1alpha1.ReasonWorkItemGone: v1alpha1.OutboxSuperseded, v1alpha1.ReasonOvertaken: v1alpha1.OutboxSuperseded,
	} {
		ob, _ := startAttempts(provider, 2)
		since := noon
		ob.Status.ExcusedSince = metaTime(since)
		st := outbox.RecordFinish(ob, provider, nil, outbox.Decision{Phase: phase, Reason: reason}, noon.Add(time.Second))
		if st.Phase != phase || deliveredSummary(st) != "False "+reason || st.Conditions[0].Message == "" || st.FinishedTime == nil || st.NextAttemptTime != nil || st.ExcusedSince != nil {
			t.Errorf("%s: %+v", reason, st)
		}
		if st.LastAttempt.Outcome != v1alpha1.OutcomeAmbiguous || st.Attempts != 2 {
			t.Errorf("%s: the attempt that was running is %+v", reason, st.LastAttempt)
		}
	}
	_, _, ob := newItemAndOutbox(provider)
	st := outbox.RecordFinish(ob, provider, &outbox.LostAttempt{Holder: strings.Repeat("h", 300)}, outbox.Decision{Phase: v1alpha1.OutboxSuperseded, Reason: v1alpha1.ReasonOvertaken}, noon)
	if st.Attempts != 1 || len(st.LastAttempt.Holder) > 253 {
		t.Errorf("%d attempts by a holder of %d bytes", st.Attempts, len(st.LastAttempt.Holder))
	}
	if st.Guarantee != v1alpha1.GuaranteeAtLeastOnce {
		t.Errorf("an attempt that was lost shows the guarantee %q (I11)", st.Guarantee)
	}
}

// I6: only the current attempt may record its outcome.
func TestI6_StateOfAttempt(t *testing.T) {
	t.Parallel()
	first := outbox.RunningAttempt{Number: 1, Holder: "a", At: noon}
	second := outbox.RunningAttempt{Number: 2, Holder: "a", At: noon}
	attempt := func(n int32, holder string, o v1alpha1.AttemptOutcome, reason string) v1alpha1.NotificationOutboxStatus {
		return v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxPending, Attempts: n, LastAttempt: &v1alpha1.Attempt{Number: n, Holder: holder, Outcome: o, Reason: reason}}
	}
	ended := func(st v1alpha1.NotificationOutboxStatus, phase v1alpha1.OutboxPhase) v1alpha1.NotificationOutboxStatus {
		st.Phase = phase
		return st
	}
	cases := map[string]struct {
		status v1alpha1.NotificationOutboxStatus
		start  outbox.RunningAttempt
		want   outbox.AttemptState
	}{
		"first attempt, empty status":                    {v1alpha1.NotificationOutboxStatus{}, first, outbox.StillRunning},
		"first attempt, outbox was blocked":              {v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxPending}, first, outbox.StillRunning},
		"later attempt, started":                         {attempt(2, "a", "", ""), second, outbox.StillRunning},
		"own outcome recorded":                           {attempt(2, "a", v1alpha1.OutcomeRejected, "x"), second, outbox.AlreadyRecorded},
		"own success recorded":                           {ended(attempt(1, "a", v1alpha1.OutcomeAccepted, "x"), v1alpha1.OutboxSent), first, outbox.AlreadyRecorded},
		"another holder started the next attempt":        {attempt(2, "b", "", ""), first, outbox.TooLate},
		"another holder finished the next attempt":       {attempt(2, "b", v1alpha1.OutcomeAccepted, "x"), first, outbox.TooLate},
		"same number, another holder":                    {attempt(2, "a2", "", ""), second, outbox.TooLate},
		"recorded as lost":                               {attempt(2, "a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost), second, outbox.TooLate},
		"recorded as lost and held":                      {ended(attempt(1, "a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost), v1alpha1.OutboxHeld), first, outbox.TooLate},
		"finished before the first attempt was recorded": {v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxSuperseded}, first, outbox.TooLate},
		"finished during a later attempt":                {ended(attempt(2, "a", "", ""), v1alpha1.OutboxSuperseded), second, outbox.TooLate},
		"later attempt, empty status":                    {v1alpha1.NotificationOutboxStatus{}, second, outbox.TooLate},
		"first attempt, recorded for another holder":     {attempt(1, "b", "", ""), first, outbox.TooLate},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := outbox.StateOfAttempt(&v1alpha1.NotificationOutbox{Status: tc.status}, tc.start); got != tc.want {
				t.Errorf("state %d, want %d", got, tc.want)
			}
		})
	}
}

// I10: the TTL starts when the result becomes visible.
func TestI10_TTLStartsWhenResultIsRecorded(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	later := noon.Add(time.Hour) // The API server was unavailable.
	for name, tc := range map[string]struct {
		status int
		ends   bool
	}{"finished": {200, true}, "retried": {503, false}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ob, start := startAttempts(provider, 1)
			st := outbox.RestampFinish(outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(tc.status), noon, noon), later)
			switch {
			case !tc.ends && st.FinishedTime != nil:
				t.Errorf("finishedTime is %s, want none", st.FinishedTime)
			case tc.ends && (!st.FinishedTime.Time.Equal(later) || !st.SentTime.Time.Equal(noon)):
				t.Errorf("finished at %s, sent at %s", st.FinishedTime, st.SentTime)
			}
		})
	}
}

// A long outage causes more rejections than the history keeps. The outbox is still known to be undelivered, unless a
// dropped attempt was ambiguous or was dropped by a version that did not count rejections.
func TestMayHaveArrivedCountsDroppedHistory(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		first   outcome.Result
		counted bool
		want    bool
	}{
		"rejected":  {httpcall.FromStatus(429), true, false},
		"ambiguous": {httpcall.FromStatus(502), true, true},
		"unknown":   {httpcall.FromStatus(429), false, true},
	} {
		provider := makeProvider().Obj()
		ob, start := startAttempts(provider, 1)
		for i := range outbox.MaxHistory + 3 {
			res := httpcall.FromStatus(429)
			if i == 0 {
				res = tc.first
			}
			ob.Status = outbox.RecordOutcome(ob, provider, start, res, noon, noon)
			if !tc.counted {
				ob.Status.EarlierRejections = 0
			}
			if i < outbox.MaxHistory+2 {
				ob.Status, start = outbox.BeginAttempt(ob, provider, nil, "a", noon)
			}
		}
		if got := apiutil.MayHaveArrived(ob); got != tc.want {
			t.Errorf("%s: %t after %d attempts", name, got, ob.Status.Attempts)
		}
	}
}

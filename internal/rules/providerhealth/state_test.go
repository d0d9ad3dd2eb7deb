// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerhealth_test

import (
	"strconv"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	noon    = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	timeout = outcome.NoResponse(outcome.ReasonTimeout, "no answer within 10s")
)

// replica feeds results into the State of one provider.
type replica struct {
	providerhealth.State
	provider *v1alpha1.NotificationProvider
	now      time.Time
	// follow is what the last Observe returned.
	follow outcome.Follow
	serial int
}

type (
	step   func(*replica)
	option func(*providerhealth.Observation)
)

// results observes the same result for n different notifications.
func results(n int, res outcome.Result, options ...option) step {
	return func(r *replica) {
		for range n {
			o := providerhealth.Observation{Provider: r.provider, Outbox: r.newOutbox("ops"), Attempt: 1, Result: res, Admitted: r.now, Started: r.now, Now: r.now}
			for _, apply := range options {
				apply(&o)
			}
			r.State, r.follow = providerhealth.Observe(r.State, o)
		}
	}
}

func (r *replica) newOutbox(namespace string) *v1alpha1.NotificationOutbox {
	r.serial++
	return &v1alpha1.NotificationOutbox{Namespace: namespace, UID: types.UID(strconv.Itoa(r.serial))}
}

func responses(n, status int, options ...option) step {
	return results(n, httpcall.FromStatus(status), options...)
}

// peer observes a rejection that another replica recorded some time ago without attributing it.
func peer(status int, namespace string, ago time.Duration) step {
	return func(r *replica) {
		ob, res, at := r.newOutbox(namespace), httpcall.FromStatus(status), r.now.Add(-ago)
		res.Follow = outcome.FollowRetry
		ob.Status = outbox.RecordOutcome(ob, r.provider, outbox.RunningAttempt{Number: 1, Holder: "peer", At: at}, res, at, at)
		r.State = providerhealth.ObservePeer(r.State, r.provider, ob, outbox.StateOf(ob) == outbox.StateAwaitingAttribution, r.now)
	}
}

func wait(d time.Duration) step { return func(r *replica) { r.now = r.now.Add(d) } }
func share(r *replica)          { r.provider.Spec.SharedWith = &v1alpha1.Sharing{} }
func restart(r *replica)        { r.State = providerhealth.State{Pause: r.Pause} }
func changeSpec(r *replica)     { r.provider.Generation++ }

func changeSecret(r *replica) {
	r.provider.Status.Correction = &v1alpha1.ProviderCorrection{Time: providerhealth.NextConfigChange(r.provider, r.now)}
}

// dropCorrection includes the Sync that precedes the next request.
func dropCorrection(r *replica) {
	r.provider.Status.Correction = nil
	r.State = r.Sync(r.provider)
}

func withMaxBackoff(d time.Duration) step {
	return func(r *replica) { r.provider.Spec.Retry.MaxBackoff.Duration = d }
}

func sameOutbox(o *providerhealth.Observation)     { o.Outbox.UID = "same" }
func otherNamespace(o *providerhealth.Observation) { o.Outbox.Namespace = "other" }
func ownRecipient(o *providerhealth.Observation)   { o.Result.IsRecipientSpecific = true }
func withRetryAfter(o *providerhealth.Observation) {
	o.Result = httpcall.FromResponse(o.Result.HTTPStatus, 30*time.Second)
}
func isolated(o *providerhealth.Observation)       { o.Prior = providerhealth.PriorIsolated }
func unresolved(o *providerhealth.Observation)     { o.Prior = providerhealth.PriorUnresolved }
func admittedAtNoon(o *providerhealth.Observation) { o.Admitted, o.Started = noon, noon }

func oldSpec(o *providerhealth.Observation) {
	o.Provider = o.Provider.DeepCopy()
	o.Provider.Generation--
}

// want is the expected state. until is relative to the end of the steps.
type want struct {
	follow outcome.Follow
	phase  string
	reason string
	until  time.Duration
}

type testCase struct {
	steps []step
	want  want
}

func run(t *testing.T, cases map[string]testCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &replica{provider: providerChangedAt(noon.Add(-time.Hour), time.Time{}), now: noon}
			for _, s := range tc.steps {
				s(r)
			}
			a := r.Admission(r.provider, r.now)
			got := want{follow: r.follow, phase: phaseOf(a)}
			if !a.NotBefore.IsZero() {
				got.until = a.NotBefore.Sub(r.now)
			}
			if r.Pause != nil {
				got.reason = r.Pause.Reason
			}
			if a.Pause != nil && a.Pause.Until != nil {
				got.until = a.Pause.Until.Sub(r.now)
			}
			if got != tc.want {
				t.Errorf("got %+v, want %+v", got, tc.want)
			}
			if a.NeedsFix != providerhealth.NeedsFixReason(got.reason) {
				t.Errorf("NeedsFix is %t for the reason %q", a.NeedsFix, got.reason)
			}
			if got.phase == healthy && a.Concurrency != int(r.provider.Spec.MaxInFlight) {
				t.Errorf("wrong concurrency: %+v", a)
			}
		})
	}
}

const (
	healthy, paused, probing = "healthy", "paused", "probing"
	none, retry, pause       = outcome.FollowNone, outcome.FollowRetry, outcome.FollowPause
)

func TestQuotaPausesTheProvider(t *testing.T) {
	t.Parallel()
	quota := results(1, outcome.Result{Class: outcome.Rejected, Follow: pause, Reason: outcome.ReasonQuotaExceeded})
	run(t, map[string]testCase{
		"one response":                    {[]step{quota}, want{pause, paused, "RefusesAll", time.Minute}},
		"one tenant of a shared provider": {[]step{share, quota}, want{pause, paused, "RefusesAll", time.Minute}},
		"probe fails":                     {[]step{quota, wait(time.Minute), quota}, want{pause, paused, "RefusesAll", 2 * time.Minute}},
		"probe to an assignee succeeds":   {[]step{quota, wait(time.Minute), responses(1, 200, ownRecipient)}, want{none, healthy, "", 0}},
	})
}

func TestRejectionsPauseTheProvider(t *testing.T) {
	t.Parallel()
	run(t, map[string]testCase{
		"two notifications":             {[]step{responses(2, 400)}, want{retry, healthy, "", 0}},
		"three notifications":           {[]step{responses(3, 400)}, want{pause, paused, "RefusesAll", 10 * time.Second}},
		"one notification repeatedly":   {[]step{responses(5, 400, sameOutbox)}, want{retry, healthy, "", 0}},
		"different statuses":            {[]step{responses(2, 400), responses(1, 413)}, want{retry, healthy, "", 0}},
		"accepted in between":           {[]step{responses(2, 400), responses(1, 200), responses(2, 400)}, want{retry, healthy, "", 0}},
		"pause expires":                 {[]step{responses(3, 400), wait(10 * time.Second)}, want{pause, probing, "RefusesAll", 0}},
		"probe fails after a restart":   {[]step{responses(3, 400), wait(time.Minute), restart, responses(1, 413)}, want{pause, paused, "RefusesAll", 20 * time.Second}},
		"backoff is capped":             {[]step{withMaxBackoff(15 * time.Second), responses(3, 400), wait(time.Minute), responses(1, 400)}, want{pause, paused, "RefusesAll", 15 * time.Second}},
		"probe succeeds":                {[]step{responses(3, 400), wait(time.Minute), responses(1, 200)}, want{none, healthy, "", 0}},
		"400 for a faulty notification": {[]step{responses(3, 400, isolated)}, want{outcome.FollowDeadLetter, healthy, "", 0}},
		"403":                           {[]step{responses(1, 403)}, want{pause, paused, "Forbidden", 10 * time.Minute}},
		"403 for a faulty notification": {[]step{responses(1, 403, isolated)}, want{retry, healthy, "", 0}},
		"403, earlier request accepted": {[]step{responses(1, 403), responses(1, 200)}, want{none, paused, "Forbidden", 10 * time.Minute}},
		"403, later request accepted":   {[]step{responses(1, 403), wait(time.Second), responses(1, 200)}, want{none, healthy, "", 0}},
		"403, other recipient accepted": {[]step{responses(1, 403), wait(time.Hour), responses(1, 200, ownRecipient)}, want{none, healthy, "", 0}},
		"401, other recipient accepted": {[]step{responses(1, 401), wait(time.Hour), responses(1, 200, ownRecipient)}, want{none, healthy, "", 0}},
		"404 for another recipient":     {[]step{responses(3, 404, ownRecipient)}, want{retry, healthy, "", 0}},
		"410":                           {[]step{responses(1, 410), wait(time.Hour)}, want{outcome.FollowDisable, paused, "EndpointGone", 0}},
		"410 outweighs later results":   {[]step{responses(1, 410), responses(1, 429, withRetryAfter), wait(time.Hour), responses(1, 200)}, want{none, paused, "EndpointGone", 0}},
	})
}

func TestPauseAfterNotFoundStartsShortAndDoubles(t *testing.T) {
	t.Parallel()
	notFound := responses(1, 404)
	run(t, map[string]testCase{
		"one response":        {[]step{notFound}, want{pause, paused, "EndpointNotFound", 10 * time.Second}},
		"concurrent requests": {[]step{responses(8, 404)}, want{pause, paused, "EndpointNotFound", 10 * time.Second}},
		"probe fails":         {[]step{notFound, wait(10 * time.Second), restart, notFound}, want{pause, paused, "EndpointNotFound", 20 * time.Second}},
		"backoff is capped":   {[]step{withMaxBackoff(15 * time.Second), notFound, wait(time.Minute), notFound}, want{pause, paused, "EndpointNotFound", 15 * time.Second}},
		"faulty notification": {[]step{responses(1, 404, isolated)}, want{retry, healthy, "", 0}},
	})
}

func TestOnlyAFailedProbeDoublesAPause(t *testing.T) {
	t.Parallel()
	quota := outcome.Result{Class: outcome.Rejected, Follow: pause, Reason: outcome.ReasonQuotaExceeded}
	for name, tc := range map[string]struct {
		result outcome.Result
		reason string
		first  time.Duration
	}{
		"timeout":   {timeout, "TimesOut", time.Minute},
		"rejection": {httpcall.FromStatus(400), "RefusesAll", 10 * time.Second},
		"quota":     {quota, "RefusesAll", time.Minute},
		"not found": {httpcall.FromStatus(404), "EndpointNotFound", 10 * time.Second},
	} {
		burst := results(20, tc.result)
		slow := results(1, tc.result, admittedAtNoon)
		run(t, map[string]testCase{
			name + ", concurrent requests":      {[]step{burst}, want{pause, paused, tc.reason, tc.first}},
			name + ", response after the pause": {[]step{burst, wait(tc.first), slow}, want{pause, paused, tc.reason, tc.first}},
			name + ", concurrent probes":        {[]step{burst, wait(tc.first), burst}, want{pause, paused, tc.reason, 2 * tc.first}},
		})
	}
}

func TestPauseForTheDefaultRecipient(t *testing.T) {
	t.Parallel()
	atDefault := func(o *providerhealth.Observation) {
		o.Provider.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "#payments"}
		o.Result.IsRecipientFailure = true
	}
	lost := responses(1, 403, atDefault)
	acceptedAfterRejectionOf := func(rejected v1alpha1.Attempt) step {
		rejected.Reason = outcome.ReasonRecipientRefused
		return responses(1, 200, ownRecipient, func(o *providerhealth.Observation) {
			o.Route.NamespaceRecipient = "#team"
			o.Outbox.Status.History = []v1alpha1.Attempt{rejected}
		})
	}
	fallbackWorks := acceptedAfterRejectionOf(v1alpha1.Attempt{Recipient: "#payments"})
	teamWorksAgain := acceptedAfterRejectionOf(v1alpha1.Attempt{NamespaceRecipient: "#team"})
	run(t, map[string]testCase{
		"other recipients keep all slots": {[]step{lost, wait(time.Hour)}, want{pause, healthy, "Forbidden", 0}},
		"other recipient accepted":        {[]step{lost, wait(time.Minute), responses(1, 200, ownRecipient)}, want{none, paused, "Forbidden", 9 * time.Minute}},
		"the team replaces an assignee":   {[]step{lost, wait(time.Minute), fallbackWorks}, want{none, paused, "Forbidden", 9 * time.Minute}},
		"the team was rejected too":       {[]step{lost, wait(time.Minute), teamWorksAgain}, want{none, healthy, "", 0}},
		"default recipient accepted":      {[]step{lost, wait(time.Hour), responses(1, 200)}, want{none, healthy, "", 0}},
		"a shorter pause for all wins":    {[]step{lost, results(3, timeout), lost}, want{pause, paused, "TimesOut", time.Minute}},
		"after another pause has ended":   {[]step{responses(1, 403, atDefault, isolated)}, want{pause, paused, "Forbidden", 10 * time.Minute}},
		"one tenant cannot widen it":      {[]step{share, lost, results(3, timeout)}, want{retry, paused, "Forbidden", 10 * time.Minute}},
		"full mailbox":                    {[]step{responses(3, 400, atDefault), wait(time.Minute), responses(1, 413)}, want{retry, healthy, "RefusesAll", 0}},
	})
}

func TestTimeoutsPauseTheProvider(t *testing.T) {
	t.Parallel()
	run(t, map[string]testCase{
		"two notifications":           {[]step{results(2, timeout)}, want{retry, healthy, "", 0}},
		"three notifications":         {[]step{results(3, timeout)}, want{pause, paused, "TimesOut", time.Minute}},
		"probe fails after a restart": {[]step{results(3, timeout), wait(time.Hour), restart, results(1, timeout)}, want{pause, paused, "TimesOut", 2 * time.Minute}},
		"backoff is capped":           {[]step{withMaxBackoff(90 * time.Second), results(3, timeout), wait(time.Minute), results(1, timeout)}, want{pause, paused, "TimesOut", 90 * time.Second}},
		"one notification repeatedly": {[]step{results(3, timeout, sameOutbox)}, want{retry, probing, "TimesOut", 0}},
		"one more after a restart":    {[]step{results(3, timeout, sameOutbox), restart, results(1, timeout)}, want{retry, probing, "TimesOut", 0}},
	})
}

// One tenant's notifications must not pause a shared provider for the others.
func TestSharedProviderPausesOnlyForTwoNamespaces(t *testing.T) {
	t.Parallel()
	run(t, map[string]testCase{
		"403 in one":            {[]step{share, responses(3, 403)}, want{retry, healthy, "", 0}},
		"404 in one":            {[]step{share, responses(3, 404)}, want{retry, healthy, "", 0}},
		"410 in one":            {[]step{share, responses(3, 410)}, want{retry, healthy, "", 0}},
		"400 in one":            {[]step{share, responses(3, 400)}, want{outcome.FollowRetryRejection, healthy, "", 0}},
		"400 in one, repeated":  {[]step{share, responses(1, 400, unresolved)}, want{outcome.FollowRetryRejection, healthy, "", 0}},
		"timeouts in one":       {[]step{share, results(3, timeout)}, want{retry, healthy, "", 0}},
		"403 in two":            {[]step{share, responses(1, 403), responses(1, 403, otherNamespace)}, want{pause, paused, "Forbidden", 10 * time.Minute}},
		"410 in two":            {[]step{share, responses(1, 410), responses(1, 410, otherNamespace)}, want{outcome.FollowDisable, paused, "EndpointGone", 0}},
		"400 in two":            {[]step{share, responses(2, 400), responses(1, 400, otherNamespace)}, want{pause, paused, "RefusesAll", 10 * time.Second}},
		"timeouts in two":       {[]step{share, results(2, timeout), results(1, timeout, otherNamespace)}, want{pause, paused, "TimesOut", time.Minute}},
		"probe after a restart": {[]step{share, responses(1, 403), responses(1, 403, otherNamespace), wait(time.Hour), restart, responses(1, 403)}, want{pause, paused, "Forbidden", 10 * time.Minute}},
	})
}

func TestRejectionsOfOtherReplicasCount(t *testing.T) {
	t.Parallel()
	run(t, map[string]testCase{
		"third rejection":  {[]step{responses(2, 400), peer(400, "ops", 0)}, want{retry, paused, "RefusesAll", 10 * time.Second}},
		"already paused":   {[]step{responses(3, 400), peer(400, "ops", 0)}, want{pause, paused, "RefusesAll", 10 * time.Second}},
		"second namespace": {[]step{share, responses(1, 403), peer(403, "other", time.Second)}, want{retry, paused, "Forbidden", 10 * time.Minute}},
		"old rejection":    {[]step{share, responses(1, 403), peer(403, "other", time.Minute)}, want{retry, healthy, "", 0}},
		"accepted since":   {[]step{share, responses(1, 200), responses(1, 403), peer(403, "other", time.Second)}, want{retry, healthy, "", 0}},
	})
}

// While a provider accepts other requests, a Retry-After delays only its notification. A 429 always pauses.
func TestRetryAfterPausesTheProvider(t *testing.T) {
	t.Parallel()
	accepted := responses(1, 200)
	run(t, map[string]testCase{
		"nothing accepted yet":    {[]step{responses(1, 503, withRetryAfter)}, want{retry, paused, "Unavailable", 30 * time.Second}},
		"two after an accepted":   {[]step{accepted, responses(2, 503, withRetryAfter)}, want{retry, healthy, "", 0}},
		"three after an accepted": {[]step{accepted, responses(3, 503, withRetryAfter)}, want{retry, paused, "Unavailable", 30 * time.Second}},
		"accepted in between":     {[]step{accepted, responses(2, 503, withRetryAfter), accepted, responses(2, 503, withRetryAfter)}, want{retry, healthy, "", 0}},
		"accepted a minute ago":   {[]step{accepted, wait(time.Minute), responses(1, 503, withRetryAfter)}, want{retry, paused, "Unavailable", 30 * time.Second}},
		"429":                     {[]step{accepted, responses(1, 429, withRetryAfter)}, want{retry, paused, "RateLimited", 30 * time.Second}},
		"expires without a probe": {[]step{responses(1, 429, withRetryAfter), wait(30 * time.Second)}, want{retry, healthy, "RateLimited", 0}},
	})
}

func TestCircuitBreaker(t *testing.T) {
	t.Parallel()
	trip, cancelled := responses(10, 500), results(30, outcome.NoResponse(outcome.ReasonCancelled, "stopping"))
	deferred := outcome.NotSent(outcome.ReasonUnavailable, "451")
	retried := func(o *providerhealth.Observation) { o.Attempt = 2 }
	ofRecipient := func(o *providerhealth.Observation) { o.Result.IsRecipientFailure = true }
	blocked, invalid := results(30, outcome.NotSent(outcome.ReasonAddressForbidden, "x")), results(30, outcome.Unsendable("x"), ownRecipient)
	run(t, map[string]testCase{
		"nine failures":               {[]step{responses(9, 500)}, want{retry, healthy, "", 0}},
		"response in between":         {[]step{responses(9, 500), responses(1, 400), responses(9, 500)}, want{retry, healthy, "", 0}},
		"ten failures":                {[]step{trip}, want{retry, paused, "", 15 * time.Second}},
		"short maxBackoff":            {[]step{withMaxBackoff(5 * time.Second), trip}, want{retry, paused, "", 5 * time.Second}},
		"shorter maxBackoff":          {[]step{withMaxBackoff(time.Millisecond), trip}, want{retry, paused, "", time.Second}},
		"break ends":                  {[]step{trip, wait(15 * time.Second)}, want{retry, probing, "", 0}},
		"probe fails":                 {[]step{trip, wait(time.Minute), responses(1, 500)}, want{retry, paused, "", 15 * time.Second}},
		"probe succeeds":              {[]step{trip, wait(time.Minute), responses(1, 200)}, want{none, healthy, "", 0}},
		"late failure":                {[]step{trip, wait(5 * time.Second), responses(1, 500, admittedAtNoon)}, want{retry, paused, "", 10 * time.Second}},
		"late success":                {[]step{trip, wait(time.Minute), responses(1, 200, admittedAtNoon)}, want{none, probing, "", 0}},
		"late failures after closing": {[]step{trip, wait(time.Minute), responses(1, 200), responses(10, 500, admittedAtNoon)}, want{retry, healthy, "", 0}},
		"first attempts are deferred": {[]step{responses(30, 425)}, want{retry, healthy, "", 0}},
		"retries are deferred":        {[]step{responses(10, 425, retried)}, want{retry, paused, "", 15 * time.Second}},
		"retries are rate limited":    {[]step{responses(10, 429, retried)}, want{retry, paused, "", 15 * time.Second}},
		"the mail server is busy":     {[]step{results(10, deferred, retried)}, want{retry, paused, "", 15 * time.Second}},
		"assignees are deferred":      {[]step{results(30, deferred, retried, ownRecipient, ofRecipient)}, want{retry, healthy, "", 0}},
		"inconclusive does not count": {[]step{cancelled, blocked, invalid}, want{retry, healthy, "", 0}},
		"inconclusive does not reset": {[]step{responses(9, 500), cancelled, blocked, invalid, responses(1, 500)}, want{retry, paused, "", 15 * time.Second}},
		"inconclusive is not a probe": {[]step{trip, wait(time.Minute), cancelled, blocked, invalid}, want{retry, probing, "", 0}},
	})
}

func TestConfigurationChangeResetsTheCounters(t *testing.T) {
	t.Parallel()
	run(t, map[string]testCase{
		"the change time moves back": {
			[]step{changeSecret, responses(1, 200), dropCorrection, responses(10, 500)}, want{retry, paused, "", 15 * time.Second},
		},
		"spec closes the breaker":       {[]step{responses(10, 500), changeSpec}, want{retry, healthy, "", 0}},
		"Secret closes the breaker":     {[]step{responses(10, 500), changeSecret}, want{retry, healthy, "", 0}},
		"spec ends the streak":          {[]step{responses(2, 400), changeSpec, responses(2, 400)}, want{retry, healthy, "", 0}},
		"Secret ends the streak":        {[]step{responses(2, 400), changeSecret, responses(2, 400)}, want{retry, healthy, "", 0}},
		"late failures do not count":    {[]step{changeSpec, responses(9, 500), responses(10, 500, oldSpec)}, want{retry, healthy, "", 0}},
		"late rejections do not count":  {[]step{changeSpec, responses(2, 400), responses(3, 400, oldSpec)}, want{retry, healthy, "", 0}},
		"late success does not reset":   {[]step{changeSpec, responses(2, 400), responses(1, 200, oldSpec), responses(1, 400)}, want{pause, paused, "RefusesAll", 10 * time.Second}},
		"late success does not unpause": {[]step{changeSpec, responses(3, 400), responses(1, 200, oldSpec)}, want{none, paused, "RefusesAll", 10 * time.Second}},
	})
}

func TestPriorRejectionAtASharedProviderNeedsAnAcceptedRequest(t *testing.T) {
	t.Parallel()
	r := &replica{provider: providerChangedAt(noon.Add(-time.Hour), time.Time{}), now: noon}
	share(r)
	ob := r.newOutbox("ops")
	ob.Status = outbox.RecordOutcome(ob, r.provider, outbox.RunningAttempt{Number: 1, At: noon}, httpcall.FromStatus(403), noon, noon)
	for i, tc := range []struct {
		step step
		want providerhealth.PriorRejection
	}{
		{responses(1, 200), providerhealth.PriorUnresolved}, // It did not start after the rejected one.
		{wait(time.Second), providerhealth.PriorUnresolved},
		{responses(1, 200), providerhealth.PriorIsolated},
		{changeSecret, providerhealth.PriorNone},
	} {
		tc.step(r)
		if got := r.PriorRejection(ob, r.provider); got != tc.want {
			t.Errorf("step %d: got %d, want %d", i, got, tc.want)
		}
	}
}

func TestRejectionSignature(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		res     outcome.Result
		attempt int32
		want    string
	}{
		"accepted":                      {httpcall.FromStatus(200), 1, ""},
		"400":                           {httpcall.FromStatus(400), 1, "Refused 400"},
		"413":                           {httpcall.FromStatus(413), 3, "Refused 413"},
		"403":                           {httpcall.FromStatus(403), 1, "Forbidden 403"},
		"422 on the first attempt":      {httpcall.FromStatus(422), 1, "IdempotencyKeyConflict 422"},
		"422 on a retry":                {httpcall.FromStatus(422), 2, ""},
		"429":                           {httpcall.FromStatus(429), 1, ""},
		"500":                           {httpcall.FromStatus(500), 1, ""},
		"410":                           {httpcall.FromStatus(410), 1, "EndpointGone 410"},
		"response timeout":              {timeout, 1, "Timeout"},
		"connect timeout":               {outcome.NotSent(outcome.ReasonTimeout, "x"), 1, ""},
		"a message that cannot be sent": {outcome.Unsendable("x"), 1, ""},
	} {
		if got := providerhealth.FailureSignature(tc.res, tc.attempt); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func phaseOf(a providerhealth.Admission) string {
	switch {
	case a.Pause != nil || !a.NotBefore.IsZero():
		return paused
	case a.Concurrency == 1:
		return probing
	}
	return healthy
}

func TestOutageIsPresumedOnlyAfterGatewayErrorsAndNotForEveryProbe(t *testing.T) {
	t.Parallel()
	for status, want := range map[int]int{500: 44, 502: 2, 503: 2, 504: 2} {
		r := &replica{provider: wrappers.MakeProvider("hook", "ops").Obj(), now: noon}
		responses(providerhealth.BreakerThreshold, status)(r)
		urgentTurns := 0
		for range 44 { // Eleven minutes
			r.now = r.now.Add(providerhealth.BreakDuration(r.provider.Spec.Retry))
			if !r.IsDown(r.now) {
				urgentTurns++
			}
			responses(1, status)(r)
		}
		if urgentTurns != want {
			t.Errorf("%d: %d probes may use an urgent notification, want %d", status, urgentTurns, want)
		}
	}
}

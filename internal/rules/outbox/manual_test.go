// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestReadDecision(t *testing.T) {
	t.Parallel()
	managed := wrappers.MakeOutbox("o", "ops").Decision("Replay", "why", "").Obj()
	managed.ManagedFields = []metav1.ManagedFieldsEntry{
		{Manager: "other", FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:annotations":{"f:workitem.dev/decision-reason":{}}}}`)},
		{Manager: "no fields"},
		{Manager: "kubectl-annotate", FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:annotations":{"f:workitem.dev/decision":{}}}}`)},
	}
	cases := map[string]struct {
		outbox *v1alpha1.NotificationOutbox
		want   v1alpha1.Decision
	}{
		"all annotations set":                  {wrappers.MakeOutbox("o", "ops").Decision("Replay", " fixed the firewall\n", " jane ").Obj(), v1alpha1.Decision{Action: "Replay", Reason: "fixed the firewall", By: "jane"}},
		"author defaults to the field manager": {managed, v1alpha1.Decision{Action: "Replay", Reason: "why", By: "kubectl-annotate"}},
		"unknown author":                       {wrappers.MakeOutbox("o", "ops").Decision("Nonsense", "", "").Obj(), v1alpha1.Decision{Action: "Nonsense", By: "unknown"}},
		"truncated": {
			wrappers.MakeOutbox("o", "ops").Decision("Abandon", strings.Repeat("r", 5000), strings.Repeat("b", 5000)).Obj(),
			v1alpha1.Decision{Action: "Abandon", Reason: strings.Repeat("r", 1024), By: strings.Repeat("b", 253)},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(tc.want, outbox.ReadDecision(tc.outbox)); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
		})
	}
}

func TestValidateDecision(t *testing.T) {
	t.Parallel()
	phases := []v1alpha1.OutboxPhase{"", v1alpha1.OutboxPending, v1alpha1.OutboxSent, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, v1alpha1.OutboxSuperseded}
	const y, n = outbox.DecisionValid, outbox.DecisionInvalid
	want := map[v1alpha1.DecisionAction][]outbox.DecisionValidity{
		v1alpha1.DecisionReplay:   {n, n, n, y, y, n},
		v1alpha1.DecisionMarkSent: {y, y, n, y, y, n},
		v1alpha1.DecisionAbandon:  {y, y, n, y, y, n},
		"Nonsense":                {n, n, n, n, n, n},
		"replay":                  {n, n, n, n, n, n},
	}
	for action, validities := range want {
		for i, phase := range phases {
			ob := wrappers.MakeOutbox("o", "ops").Phase(phase).Obj()
			got, why := outbox.ValidateDecision(ob, v1alpha1.Decision{Action: action, Reason: "why", By: "me"})
			if got != validities[i] || (why != "") != (got == outbox.DecisionInvalid) {
				t.Errorf("%s of %q: validity %d (%q), want %d", action, phase, got, why, validities[i])
			}
			if got, _ := outbox.ValidateDecision(ob, v1alpha1.Decision{Action: action, By: "me"}); got != outbox.DecisionInvalid {
				t.Errorf("%s of %q without a reason: validity %d", action, phase, got)
			}
		}
	}
	// The status was written but the annotation remains. The decision is not applied twice.
	for action, phase := range map[v1alpha1.DecisionAction]v1alpha1.OutboxPhase{
		v1alpha1.DecisionReplay: v1alpha1.OutboxPending, v1alpha1.DecisionMarkSent: v1alpha1.OutboxSent, v1alpha1.DecisionAbandon: v1alpha1.OutboxSuperseded,
	} {
		ob := wrappers.MakeOutbox("o", "ops").Phase(phase).Obj()
		ob.Status.Decision = &v1alpha1.Decision{Action: action, Reason: "why", Time: metaTime(noon)}
		if phase == v1alpha1.OutboxPending {
			ob.Status.NextAttemptTime = metaTime(noon)
		}
		if got, _ := outbox.ValidateDecision(ob, v1alpha1.Decision{Action: action, Reason: "why"}); got != outbox.DecisionApplied {
			t.Errorf("%s repeated: validity %d, want DecisionApplied", action, got)
		}
		if got, _ := outbox.ValidateDecision(ob, v1alpha1.Decision{Action: action, Reason: "another"}); got != outbox.DecisionInvalid {
			t.Errorf("%s with another reason: validity %d, want DecisionInvalid", action, got)
		}
	}
}

// A replay skips the backoff of a pending outbox, and can do so again after each attempt.
func TestReplaySkipsTheBackoff(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	item, _, _ := newItemAndOutbox(provider)
	decision := v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: "why", By: "me"}
	ob, start := startAttempts(provider, 1)
	for n := int32(1); n <= 2; n++ {
		ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(429), noon, noon)
		if got, why := outbox.ValidateDecision(ob, decision); got != outbox.DecisionValid {
			t.Fatalf("replay %d: validity %d (%s), want DecisionValid", n, got, why)
		}
		ob.Status = outbox.RecordDecision(ob, provider, nil, decision, noon)
		if got, _ := outbox.ValidateDecision(ob, decision); got != outbox.DecisionApplied {
			t.Errorf("replay %d repeated: validity %d, want DecisionApplied", n, got)
		}
		if d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: noon}); d.Action != outbox.Attempt {
			t.Errorf("after replay %d: %+v, want to send", n, d)
		}
		ob.Status, start = outbox.BeginAttempt(ob, provider, nil, "a", noon)
	}
	ob.Status = outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(200), noon, noon)
	if got, _ := outbox.ValidateDecision(ob, decision); got != outbox.DecisionApplied {
		t.Errorf("replay repeated after sending: validity %d, want DecisionApplied", got)
	}
}

// A replay probes a paused provider once; a later pause applies again. It never overrides Retry-After.
func TestReplayProbesPausedProvider(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	item, _, ob := newItemAndOutbox(provider)
	decision := v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: "why", By: "me"}
	if got, _ := outbox.ValidateDecision(ob, decision); got != outbox.DecisionInvalid {
		t.Errorf("replay of an outbox that is not blocked: validity %d, want DecisionInvalid", got)
	}
	decide := func(pause *v1alpha1.ProviderPause) outbox.Decision {
		return outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Pause: pause, Now: noon})
	}
	before := wrappers.PauseAfter(httpcall.FromStatus(403), provider, "", noon.Add(-time.Minute))
	ob.Status = outbox.RecordBlocked(ob, provider, decide(before), noon)
	if got, why := outbox.ValidateDecision(ob, decision); got != outbox.DecisionValid {
		t.Fatalf("validity %d (%s), want DecisionValid", got, why)
	}
	ob.Status = outbox.RecordDecision(ob, provider, nil, decision, noon)
	for name, tc := range map[string]struct {
		pause *v1alpha1.ProviderPause
		want  outbox.Cause
	}{
		"paused before the replay": {before, ""},
		"paused after the replay":  {wrappers.PauseAfter(httpcall.FromStatus(403), provider, "", noon.Add(time.Second)), outbox.CauseProviderNotReady},
		"endpoint gone":            {wrappers.PauseAfter(httpcall.FromStatus(410), provider, "", noon.Add(-time.Minute)), outbox.CauseProviderNotReady},
		"rate limited":             {wrappers.PauseAfter(httpcall.FromResponse(429, time.Minute), provider, "", noon), outbox.CauseRetryAfter},
	} {
		if d := decide(tc.pause); d.Cause != tc.want || (d.Action == outbox.Attempt) != (tc.want == "") {
			t.Errorf("%s: %+v, want the cause %q", name, d, tc.want)
		}
	}
}

// A decision that finishes an outbox must not race with an attempt. A replay leaves the claim to the next attempt;
// otherwise an ambiguous outcome would wait for the claim to expire twice.
func TestNeedsClaim(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	inFlight, start := startAttempts(provider, 2)
	ambiguous := inFlight.DeepCopy()
	ambiguous.Status = outbox.RecordOutcome(inFlight, provider, start, httpcall.FromStatus(500), noon, noon)
	held := wrappers.MakeOutbox("o", "ops").Phase(v1alpha1.OutboxHeld).Obj()
	for name, tc := range map[string]struct {
		outbox *v1alpha1.NotificationOutbox
		action v1alpha1.DecisionAction
		want   bool
	}{
		"replay during a request":             {inFlight, v1alpha1.DecisionReplay, true},
		"replay after an ambiguous outcome":   {ambiguous, v1alpha1.DecisionReplay, false},
		"MarkSent after an ambiguous outcome": {ambiguous, v1alpha1.DecisionMarkSent, true},
		"replay before the first attempt":     {wrappers.MakeOutbox("o", "ops").Obj(), v1alpha1.DecisionReplay, true},
		"replay of a Held outbox":             {held, v1alpha1.DecisionReplay, false},
		"Abandon of a Held outbox":            {held, v1alpha1.DecisionAbandon, false},
	} {
		if got := outbox.NeedsClaim(tc.outbox, v1alpha1.Decision{Action: tc.action}); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}

// I4: a replay sends the same key and body and keeps the attempt count. It restarts the retry deadline but not the
// idempotency window.
func TestReplayKeepsKeyAndAttempts(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Keyed(time.Hour).OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
	item, _, _ := newItemAndOutbox(provider)
	ob, start := startAttempts(provider, 3)
	ob.Status = outbox.RecordOutcome(ob, provider, start, outcome.NoResponse(outcome.ReasonTimeout, "late"), noon, noon)
	spec := ob.Spec
	if ob.Status.Phase != v1alpha1.OutboxHeld {
		t.Fatalf("phase %s", ob.Status.Phase)
	}
	now := noon.Add(100 * time.Hour)
	ob.Status = outbox.RecordDecision(ob, provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: "why", By: "me"}, now)
	st := ob.Status
	if diff := cmp.Diff(spec, ob.Spec); diff != "" {
		t.Errorf("the spec changed:\n%s", diff)
	}
	if st.Phase != v1alpha1.OutboxPending || st.Attempts != 3 || st.FinishedTime != nil || deliveredSummary(st) != "False Replayed" || len(st.History) != 3 {
		t.Errorf("after the replay: %+v", st)
	}
	if !st.FirstAttemptTime.Time.Equal(noon) || st.Guarantee != v1alpha1.GuaranteeAtLeastOnce {
		t.Errorf("I11: first attempt %s, guarantee %s: the provider has forgotten the key", st.FirstAttemptTime, st.Guarantee)
	}
	if diff := cmp.Diff(&v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: "why", By: "me", Time: metaTime(now)}, st.Decision); diff != "" {
		t.Errorf("decision (-want +got):\n%s", diff)
	}
	if d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: now}); d.Action != outbox.Attempt {
		t.Errorf("a replay 100 h after the first attempt decides %+v, want to send", d)
	}
	var next outbox.RunningAttempt
	ob.Status, next = outbox.BeginAttempt(ob, provider, &outbox.LostAttempt{Holder: "a"}, "b", now)
	if next.Number != 4 {
		t.Errorf("the replay is attempt %d, want 4", next.Number)
	}
	ob.Status = outbox.RecordLostAttempt(ob, nil)
	if d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: now}); d.Action != outbox.Finish || d.Phase != v1alpha1.OutboxHeld {
		t.Errorf("I12: a replay whose holder was lost decides %+v, want to be held again", d)
	}
}

// A replay survives being blocked: onAmbiguous: Hold does not hold it again before it is sent.
func TestReplaySurvivesASuspendedProvider(t *testing.T) {
	t.Parallel()
	provider := makeProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
	item, _, _ := newItemAndOutbox(provider)
	ob, start := startAttempts(provider, 1)
	ob.Status = outbox.RecordOutcome(ob, provider, start, outcome.NoResponse(outcome.ReasonTimeout, "late"), noon, noon)
	ob.Status = outbox.RecordDecision(ob, provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Reason: "why", By: "me"}, noon)
	ob.Status = outbox.RecordBlocked(ob, provider, outbox.Decision{Cause: outbox.CauseProviderSuspended, Message: "suspended"}, noon)
	later := noon.Add(48 * time.Hour)
	if d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: later}); d.Action != outbox.Attempt {
		t.Errorf("got %+v, want to send", d)
	}
}

func TestManualDecisionFinishesOutbox(t *testing.T) {
	t.Parallel()
	provider := makeProvider().Obj()
	lost := &outbox.LostAttempt{Holder: "b", Since: metaTime(noon)}
	for action, want := range map[v1alpha1.DecisionAction]struct {
		phase     v1alpha1.OutboxPhase
		delivered string
		sent      bool
	}{
		v1alpha1.DecisionMarkSent: {v1alpha1.OutboxSent, "True MarkedSent", true},
		v1alpha1.DecisionAbandon:  {v1alpha1.OutboxSuperseded, "False Abandoned", false},
	} {
		for _, p := range []*v1alpha1.NotificationProvider{provider, nil} {
			_, _, ob := newItemAndOutbox(provider)
			st := outbox.RecordDecision(ob, p, lost, v1alpha1.Decision{Action: action, Reason: "why", By: "me"}, noon.Add(time.Hour))
			if st.Phase != want.phase || deliveredSummary(st) != want.delivered || (st.SentTime != nil) != want.sent || st.FinishedTime == nil || st.NextAttemptTime != nil {
				t.Errorf("%s: %+v", action, st)
			}
			if st.Attempts != 1 || st.LastAttempt.Reason != v1alpha1.ReasonHolderLost {
				t.Errorf("%s: the lost attempt is not counted: %+v", action, st.LastAttempt)
			}
			if msg := st.Conditions[0].Message; !strings.Contains(msg, "me") || !strings.Contains(msg, "why") {
				t.Errorf("%s: message %q lacks the author or the reason", action, msg)
			}
		}
	}
}

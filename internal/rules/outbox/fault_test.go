// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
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

var late = outcome.Unanswered(outcome.ReasonTimeout, "no answer within 10s")

// rowOf is a streak of so many different notifications.
func rowOf(n int) providerhealth.Streak {
	var s providerhealth.Streak
	for i := range n {
		s = s.With("Refused 400", types.UID(rune('a'+i)))
	}
	return s
}

func TestRefusalSaysWhatIsAlike(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		res     outcome.Result
		attempt int32
		want    string
	}{
		"accepted":                       {httpcall.FromStatus(200), 1, ""},
		"400":                            {httpcall.FromStatus(400), 1, "Refused 400"},
		"413":                            {httpcall.FromStatus(413), 3, "Refused 413"},
		"403":                            {httpcall.FromStatus(403), 1, "Forbidden 403"},
		"422 for a key that is new":      {httpcall.FromStatus(422), 1, "IdempotencyKeyConflict 422"},
		"422 for a key that it may know": {httpcall.FromStatus(422), 2, ""},
		"429":                            {httpcall.FromStatus(429), 1, ""},
		"500":                            {httpcall.FromStatus(500), 1, ""},
		"410":                            {httpcall.FromStatus(410), 1, "EndpointGone 410"},
		"no answer in time":              {late, 1, "Timeout"},
		"no connection in time":          {outcome.NotSent(outcome.ReasonTimeout, "x"), 1, ""},
		"a message that cannot be sent":  {outcome.Unsendable("x"), 1, ""},
	} {
		if got := providerhealth.Refusal(tc.res, tc.attempt); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func TestStreakCountsDifferentNotificationsRefusedAlike(t *testing.T) {
	t.Parallel()
	s := providerhealth.Streak{}.With("x", "a").With("x", "a").With("x", "b")
	if len(s.Notifications) != 2 || s.Calls != 3 {
		t.Errorf("%d notifications in %d calls, want 2 in 3", len(s.Notifications), s.Calls)
	}
	if other := s.With("y", "c"); len(other.Notifications) != 1 || other.Calls != 1 {
		t.Errorf("refused otherwise: %+v", other)
	}
	if len(s.With("x", "c").With("x", "d").Notifications) != providerhealth.InARow || len(s.Notifications) != 2 {
		t.Error("a streak grows without bound, or changes an earlier one")
	}
}

func TestBlame(t *testing.T) {
	t.Parallel()
	pauseFor := func(reason string, lasted time.Duration) *v1alpha1.ProviderPause {
		return &v1alpha1.ProviderPause{Reason: reason, Since: stampOf(noon.Add(-lasted)), Until: stampOf(noon)}
	}
	slow := providerhealth.Streak{Refusal: "Timeout", Notifications: []types.UID{"a"}, Calls: providerhealth.InARow}
	for name, tc := range map[string]struct {
		res     outcome.Result
		refused providerhealth.Refused
		follow  outcome.Follow
		pause   string
		lasts   time.Duration
	}{
		"the second one refused":             {httpcall.FromStatus(400), providerhealth.Refused{Streak: rowOf(2)}, outcome.FollowRetry, "", 0},
		"400 for a fault of its own":         {httpcall.FromStatus(400), providerhealth.Refused{Alone: true}, outcome.FollowDeadLetter, "", 0},
		"the third one refused":              {httpcall.FromStatus(400), providerhealth.Refused{Streak: rowOf(3)}, outcome.FollowPark, "RefusesAll", 10 * time.Second},
		"refused as a probe":                 {httpcall.FromStatus(400), providerhealth.Refused{Streak: rowOf(1), Last: pauseFor("RefusesAll", time.Minute)}, outcome.FollowPark, "RefusesAll", 2 * time.Minute},
		"refusing for hours":                 {httpcall.FromStatus(413), providerhealth.Refused{Streak: rowOf(1), Last: pauseFor("RefusesAll", 8*time.Minute)}, outcome.FollowPark, "RefusesAll", 10 * time.Minute},
		"403":                                {httpcall.FromStatus(403), providerhealth.Refused{Streak: rowOf(1)}, outcome.FollowPark, "Forbidden", 10 * time.Minute},
		"410, which needs no proof":          {httpcall.FromStatus(410), providerhealth.Refused{Streak: rowOf(1)}, outcome.FollowClose, "EndpointGone", 0},
		"403 for a fault of its own":         {httpcall.FromStatus(403), providerhealth.Refused{Alone: true}, outcome.FollowRetry, "", 0},
		"one that times out":                 {late, providerhealth.Refused{Streak: rowOf(1)}, outcome.FollowRetry, "", 0},
		"one that times out again and again": {late, providerhealth.Refused{Streak: slow}, outcome.FollowRetry, "TimesOut", 0},
		"three that time out":                {late, providerhealth.Refused{Streak: rowOf(3)}, outcome.FollowPark, "TimesOut", time.Minute},
		"the next one that times out":        {late, providerhealth.Refused{Streak: rowOf(3), Last: pauseFor("TimesOut", 4*time.Minute)}, outcome.FollowPark, "TimesOut", 8 * time.Minute},
		"timing out for hours":               {late, providerhealth.Refused{Streak: rowOf(3), Last: pauseFor("TimesOut", 10*time.Minute)}, outcome.FollowPark, "TimesOut", 10 * time.Minute},
		"timing out after a restart":         {late, providerhealth.Refused{Streak: rowOf(1), Last: pauseFor("TimesOut", time.Minute)}, outcome.FollowPark, "TimesOut", 2 * time.Minute},
		"timing out alone after a restart":   {late, providerhealth.Refused{Streak: rowOf(1), Last: pauseFor("TimesOut", 0)}, outcome.FollowRetry, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.refused.Provider, tc.refused.Now = hook().Obj(), noon
			res, pause := providerhealth.Blame(tc.res, tc.refused)
			if res.Follow != tc.follow || res.Reason != tc.res.Reason {
				t.Errorf("booked as %s %s, want %s", res.Reason, res.Follow, tc.follow)
			}
			if pause == nil {
				pause = &v1alpha1.ProviderPause{Since: stampOf(noon), Until: stampOf(noon)}
			} else if pause.Until == nil { // It ends with a correction alone.
				pause.Until = pause.Since
			}
			if pause.Reason != tc.pause || pause.Until.Sub(pause.Since.Time) != tc.lasts {
				t.Errorf("paused for %q from %s to %s, want %q for %s", pause.Reason, pause.Since, pause.Until, tc.pause, tc.lasts)
			}
		})
	}
}

// What one team writes does not keep a shared provider from the others: it is parked once notifications of two
// namespaces got the same answer.
func TestBlame_ASharedProviderNeedsTwoNamespaces(t *testing.T) {
	t.Parallel()
	provider := hook().Obj()
	provider.Spec.SharedWith = &v1alpha1.Sharing{}
	for name, tc := range map[string]struct {
		res   outcome.Result
		n     int
		pause string
	}{
		"403": {httpcall.FromStatus(403), 1, "Forbidden"}, "404": {httpcall.FromStatus(404), 1, "EndpointNotFound"}, "410": {httpcall.FromStatus(410), 1, "EndpointGone"},
		"400": {httpcall.FromStatus(400), providerhealth.InARow, "RefusesAll"}, "no answer": {late, providerhealth.InARow, "TimesOut"},
	} {
		row := rowOf(max(tc.n, providerhealth.InARow)).From("team-a").From("team-a")
		res, pause := providerhealth.Blame(tc.res, providerhealth.Refused{Provider: provider, Streak: row, Now: noon})
		if pause != nil || res.Follow != outcome.FollowRetry && res.Follow != outcome.FollowInsist {
			t.Errorf("%s to one namespace: %s, and %+v", name, res.Follow, pause)
		}
		res, pause = providerhealth.Blame(tc.res, providerhealth.Refused{Provider: provider, Streak: row.From("team-b"), Now: noon})
		if pause == nil || pause.Reason != tc.pause || res.Follow == outcome.FollowRetry {
			t.Errorf("%s to two namespaces: %s, and %+v, want %s", name, res.Follow, pause, tc.pause)
			continue
		}
		// A process that has just started has seen nothing of that, but the pause.
		one := providerhealth.Streak{}.With(providerhealth.Refusal(tc.res, 1), "a").From("team-a")
		res, again := providerhealth.Blame(tc.res, providerhealth.Refused{Provider: provider, Streak: one, Last: pause, Now: noon.Add(time.Hour)})
		if again == nil || res.Follow == outcome.FollowRetry || res.Follow == outcome.FollowDeadLetter {
			t.Errorf("%s after a pause: %s, and %+v", name, res.Follow, again)
		}
	}
}

// If a shared provider refuses all that the only team sends, the provider may be at fault. Nothing is given up
// before the retry deadline, also after a restart, which forgets what was refused in a row.
func TestASharedProviderThatRefusesAllOfOneTeamIsTriedAgain(t *testing.T) {
	t.Parallel()
	provider := hook().Retry(time.Hour, time.Second, time.Minute).Obj()
	provider.Spec.SharedWith = &v1alpha1.Sharing{}
	item, _, _ := pair(provider)
	for name, tc := range map[string]struct {
		refused    providerhealth.Refused
		refusesAll bool
		after      time.Duration
		want       outbox.Action
	}{
		"the first, alone":               {providerhealth.Refused{Streak: rowOf(1)}, false, 5 * time.Second, outbox.Finish},
		"the first, others followed":     {providerhealth.Refused{Streak: rowOf(1)}, true, 5 * time.Second, outbox.Attempt},
		"the third, before its backoff":  {providerhealth.Refused{Streak: rowOf(3)}, false, 0, outbox.Wait},
		"the third":                      {providerhealth.Refused{Streak: rowOf(3)}, false, time.Minute, outbox.Attempt},
		"again after a restart":          {providerhealth.Refused{Streak: rowOf(1), Again: true}, false, time.Minute, outbox.Attempt},
		"the third, beyond the deadline": {providerhealth.Refused{Streak: rowOf(3)}, true, time.Hour, outbox.Finish},
	} {
		ob, start := running(provider, 1)
		tc.refused.Provider, tc.refused.Now, tc.refused.Streak = provider, noon, tc.refused.Streak.From("team-a")
		res, pause := providerhealth.Blame(httpcall.FromStatus(400), tc.refused)
		ob.Status = outbox.RecordOutcome(ob, provider, start, res, noon, noon)
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, RefusesAll: tc.refusesAll, Now: noon.Add(tc.after)})
		if pause != nil || d.Action != tc.want {
			t.Errorf("%s: %+v and %+v, want %d", name, pause, d, tc.want)
		}
	}
}

// Each replica sees a part of the calls. It learns from what others have just recorded, and not from old refusals.
func TestDoubted(t *testing.T) {
	t.Parallel()
	provider := hook().Obj()
	provider.Spec.SharedWith = &v1alpha1.Sharing{}
	ob, start := running(provider, 1)
	res, _ := providerhealth.Blame(httpcall.FromStatus(403), providerhealth.Refused{Provider: provider, Streak: rowOf(1).From("team-a"), Now: noon})
	ob.Status = outbox.RecordOutcome(ob, provider, start, res, noon, noon)
	for after, want := range map[time.Duration]bool{time.Second: true, time.Minute: false} {
		if got := outbox.Doubted(outbox.Facts{Outbox: ob, Provider: provider, Now: noon.Add(after)}); got != want {
			t.Errorf("after %s: %t, want %t", after, got, want)
		}
	}
	again := providerhealth.RefusedForGood(ob.Status.LastAttempt)
	if again.Follow != outcome.FollowPark || providerhealth.Refusal(again, 1) != providerhealth.Refusal(httpcall.FromStatus(403), 1) {
		t.Errorf("it is read again as %+v", again)
	}
}

// What waits for a correction is not given up, and its deadline does not count.
func TestTheProvidersFaultIsNotBookedOnANotification(t *testing.T) {
	t.Parallel()
	provider := hook().Obj()
	for name, res := range map[string]outcome.Result{"refused": httpcall.FromStatus(400), "too late": late} {
		item, _, _ := pair(provider)
		ob, start := running(provider, 1)
		booked, pause := providerhealth.Blame(res, providerhealth.Refused{Provider: provider, Streak: rowOf(3), Now: noon})
		ob.Status = outbox.RecordOutcome(ob, provider, start, booked, noon, noon)
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Pause: pause, Now: noon.Add(time.Second)})
		if ob.Status.Phase != v1alpha1.OutboxPending || ob.Status.ExcusedSince == nil || d.Action != outbox.Wait || d.CountsTowardsDeadline {
			t.Errorf("%s: %+v, then %+v", name, ob.Status, d)
		}
	}
}

// What is refused for good is given up a little later, and not if the provider turns out to be at
// fault meanwhile: then it is sent once that is corrected, like all that came after it.
func TestTheFirstOnesRefusedWaitForTheCorrectionToo(t *testing.T) {
	t.Parallel()
	provider := corrected(noon.Add(-time.Hour), time.Time{})
	item, _, _ := pair(provider)
	for _, status := range []int{400, 413, 422} {
		ob, start := running(provider, 1)
		first, _ := providerhealth.Blame(httpcall.FromStatus(status), providerhealth.Refused{Provider: provider, Streak: rowOf(1), Now: noon})
		ob.Status = outbox.RecordOutcome(ob, provider, start, first, noon, noon)
		decide := func(ob *v1alpha1.NotificationOutbox, p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause, after time.Duration) outbox.Decision {
			return outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: p, Pause: pause, Now: noon.Add(after)})
		}
		if d := decide(ob, provider, nil, 0); d.Action != outbox.Wait || d.At.Sub(noon) != 5*time.Second {
			t.Errorf("%d: at first %+v, want to wait for 5s", status, d)
		}
		d := decide(ob, provider, nil, 5*time.Second)
		st := outbox.RecordFinish(ob, provider, nil, d, noon)
		if d.Action != outbox.Finish || st.Phase != v1alpha1.OutboxDeadLettered || delivered(st) != "False "+ob.Status.LastAttempt.Reason ||
			st.Conditions[0].Message != ob.Status.Conditions[0].Message {
			t.Errorf("%d: then %+v and %+v, want a dead letter with the answer", status, d, st)
		}

		_, pause := providerhealth.Blame(httpcall.FromStatus(status), providerhealth.Refused{Provider: provider, Streak: rowOf(3), Now: noon})
		d = decide(ob, provider, pause, time.Second)
		if d.Action != outbox.Block {
			t.Fatalf("%d: with a provider that refuses all %+v, want to wait for it", status, d)
		}
		ob.Status = outbox.RecordBlocked(ob, provider, d, noon.Add(time.Second))
		if d := decide(ob, corrected(noon.Add(-time.Hour), noon.Add(time.Minute)), nil, time.Minute); d.Action != outbox.Attempt {
			t.Errorf("%d: after the correction %+v, want to send", status, d)
		}
		// Another notification was accepted: this one is tried once more, and not given up unheard.
		ob.Status, _ = outbox.ResumeDeadline(ob, noon.Add(time.Minute))
		if d := decide(ob, provider, nil, time.Minute); d.Action != outbox.Attempt {
			t.Errorf("%d: once another one is accepted %+v, want to send", status, d)
		}
		// Refused again, it is at fault: it neither waits nor parks the provider anew.
		if !providerhealth.Alone(ob, provider, nil) || providerhealth.Alone(ob, provider, pause) {
			t.Errorf("%d: whose fault it is depends on what the provider accepted", status)
		}
		again, parked := providerhealth.Blame(httpcall.FromStatus(status), providerhealth.Refused{Provider: provider, Alone: true, Now: noon})
		if st := outbox.RecordOutcome(ob, provider, outbox.RunningAttempt{Number: 2, Holder: "a", At: noon}, again, noon, noon); parked != nil || st.Phase != v1alpha1.OutboxDeadLettered {
			t.Errorf("%d: refused again %+v, and the provider %+v", status, st, parked)
		}
	}
}

// A key that the provider may know from an earlier attempt is the notification's own matter.
func TestAKeyThatIsKnownIsNoFaultOfTheProvider(t *testing.T) {
	t.Parallel()
	provider := hook().Obj()
	ob, start := running(provider, 2)
	if st := outbox.RecordOutcome(ob, provider, start, httpcall.FromStatus(422), noon, noon); st.Phase != v1alpha1.OutboxDeadLettered {
		t.Errorf("the outbox is %+v, want a dead letter", st)
	}
}

// A receiver that does its work and answers too late is not made to do it again and again.
func TestRepeatsAfterTimeoutsAreFew(t *testing.T) {
	t.Parallel()
	provider := hook().Obj()
	item, _, ob := pair(provider)
	now, calls := noon, 0
	for now.Before(noon.Add(time.Hour)) {
		d := outbox.Decide(outbox.Facts{Outbox: ob, Item: item, Provider: provider, Now: now})
		if d.Action == outbox.Wait {
			now = d.At
			continue
		}
		st, start := outbox.BeginAttempt(ob, provider, nil, "a", now)
		ob.Status = st
		now = now.Add(10 * time.Second)
		ob.Status = outbox.RecordOutcome(ob, provider, start, late, now, now.Add(50*time.Second))
		calls++
	}
	if calls > 9 {
		t.Errorf("%d calls in an hour", calls)
	}
}

func TestProbeChoosesWhatWasTriedLongestAgo(t *testing.T) {
	t.Parallel()
	tried := func(name string, ago time.Duration) *v1alpha1.NotificationOutbox {
		ob := wrappers.MakeOutbox(name, "ops").Attempts(1, noon.Add(-ago)).LastAttempt("a", v1alpha1.OutcomeRejected, outcome.ReasonRefused).Obj()
		ob.Status.LastAttempt.StartTime = stampOf(noon.Add(-ago))
		return ob
	}
	last, earlier, never := tried("last", time.Minute), tried("earlier", time.Hour), wrappers.MakeOutbox("never", "ops").Obj()
	later := wrappers.OutboxFrom(tried("later", 2*time.Hour)).NextAttempt(noon.Add(time.Second)).Obj()
	sent := wrappers.MakeOutbox("done", "ops").Phase(v1alpha1.OutboxSent).Obj()
	byHand := wrappers.MakeOutbox("by-hand", "ops").Delivered("False", v1alpha1.ReasonNotRequested).Obj()
	choose := func(passed string, all ...*v1alpha1.NotificationOutbox) string {
		var list []v1alpha1.NotificationOutbox
		for _, ob := range all {
			list = append(list, *ob)
		}
		skip := func(ob *v1alpha1.NotificationOutbox) bool { return strings.Contains(passed, ob.Name) }
		if next := outbox.Probe(list, hook().Obj(), noon, skip); next != nil {
			return next.Name
		}
		return ""
	}
	for _, tc := range []struct {
		passed string
		all    []*v1alpha1.NotificationOutbox
		want   string
	}{
		{"", []*v1alpha1.NotificationOutbox{last, earlier, never, later, sent, byHand}, "never"},
		{"never", []*v1alpha1.NotificationOutbox{last, earlier, never, later, sent, byHand}, "earlier"},
		{"", []*v1alpha1.NotificationOutbox{last}, "last"},
		{"", []*v1alpha1.NotificationOutbox{later, sent, byHand}, ""},
	} {
		if got := choose(tc.passed, tc.all...); got != tc.want {
			t.Errorf("chose %q, want %q", got, tc.want)
		}
	}
}

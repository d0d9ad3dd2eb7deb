// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package claim_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	noon  = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	ours  = wrappers.UID("outbox")
	other = wrappers.UID("earlier outbox")
)

// selfID is this process, and previousSelfID an earlier process on the same host.
const (
	selfID         = "node-1_5d0c_aaaa"
	previousSelfID = "node-1_5d0c_bbbb"
	otherID        = "node-2_77aa_cccc"
	leaseDuration  = 30 * time.Second
)

func leaseHeldBy(by string) *wrappers.Lease {
	return wrappers.MakeLease("o", "ops").Owner("o", ours).Holder(by).Seconds(30).Renewed(noon).Acquired(noon)
}

func TestDecide(t *testing.T) {
	t.Parallel()
	create, renew, takeOver := claim.Step{Action: claim.Create}, claim.Step{Action: claim.Renew}, claim.Step{Action: claim.TakeOver}
	wait := func(d time.Duration) claim.Step { return claim.Step{Action: claim.Wait, After: d} }
	cases := map[string]struct {
		lease    *wrappers.Lease
		canRenew bool
		self     string
		observed time.Duration
		want     claim.Step
	}{
		"no Lease":                                        {want: create},
		"no Lease, after a rejection":                     {canRenew: true, want: create},
		"another holder's claim is waited for":            {lease: leaseHeldBy(otherID), want: wait(leaseDuration)},
		"waits for the remaining duration":                {lease: leaseHeldBy(otherID), observed: 29 * time.Second, want: wait(time.Second)},
		"expires when unchanged for its duration":         {lease: leaseHeldBy(otherID), observed: leaseDuration, want: takeOver},
		"expired long ago":                                {lease: leaseHeldBy(otherID), observed: 10000 * time.Hour, want: takeOver},
		"CanRenew does not apply to another holder":       {lease: leaseHeldBy(otherID), canRenew: true, want: wait(leaseDuration)},
		"I12: own claim is waited for without CanRenew":   {lease: leaseHeldBy(selfID), want: wait(leaseDuration)},
		"own claim is renewed after a definite rejection": {lease: leaseHeldBy(selfID), canRenew: true, want: renew},
		"own claim is renewed even after it expired":      {lease: leaseHeldBy(selfID), canRenew: true, observed: time.Hour, want: renew},
		"earlier process on the same host":                {lease: leaseHeldBy(previousSelfID), canRenew: true, want: wait(leaseDuration)},
		"empty holder does not match an empty identity":   {lease: leaseHeldBy(""), canRenew: true, self: "-", want: wait(leaseDuration)},
		"missing holder does not match an empty identity": {
			lease: wrappers.MakeLease("o", "ops").Owner("o", ours).Seconds(30), canRenew: true, self: "-", want: wait(leaseDuration),
		},
		"a released Lease is taken over when it expires": {lease: wrappers.MakeLease("o", "ops").Owner("o", ours).Seconds(30), observed: leaseDuration, want: takeOver},
		"a Lease of an earlier outbox is not renewed": {
			lease: wrappers.MakeLease("o", "ops").Owner("o", other).Holder(selfID).Seconds(30), canRenew: true, want: wait(leaseDuration),
		},
		"a Lease of an earlier outbox is taken over when it expires": {
			lease: wrappers.MakeLease("o", "ops").Owner("o", other).Holder(selfID).Seconds(30), observed: leaseDuration, want: takeOver,
		},
		"an owner of another kind with the same UID is not a claim": {
			lease: wrappers.MakeLease("o", "ops").OwnerKind("Pod", ours).Holder(selfID).Seconds(30), canRenew: true, want: wait(leaseDuration),
		},
		"missing duration falls back to leaseDuration": {
			lease: wrappers.MakeLease("o", "ops").Owner("o", ours).Holder(otherID), observed: 59 * time.Second, want: wait(time.Second),
		},
		"zero duration falls back":      {lease: leaseHeldBy(otherID).Seconds(0), observed: 59 * time.Second, want: wait(time.Second)},
		"negative duration falls back":  {lease: leaseHeldBy(otherID).Seconds(-5), observed: 59 * time.Second, want: wait(time.Second)},
		"maximum duration":              {lease: leaseHeldBy(otherID).Seconds(3600), observed: 59 * time.Minute, want: wait(time.Minute)},
		"excessive duration falls back": {lease: leaseHeldBy(otherID).Seconds(2147483647), observed: 59 * time.Second, want: wait(time.Second)},
	}
	for name, tc := range cases {
		// I7: the holder's clock has no influence on the decision.
		for skew, renewed := range map[string]*time.Time{
			"no skew": new(noon), "clock 10 min behind": new(noon.Add(-10 * time.Minute)), "clock 10 min ahead": new(noon.Add(10 * time.Minute)), "no timestamps": nil,
		} {
			t.Run(name+"/"+skew, func(t *testing.T) {
				t.Parallel()
				f := claim.Facts{Self: selfID, OutboxUID: ours, Duration: time.Minute, ObservedAt: noon, Now: noon.Add(tc.observed), CanRenew: tc.canRenew}
				if tc.self == "-" {
					f.Self = ""
				}
				if tc.lease != nil {
					f.Lease = tc.lease.Obj()
					f.Lease.Spec.RenewTime, f.Lease.Spec.AcquireTime = toMicroTime(renewed), toMicroTime(renewed)
				}
				before := f.Lease.DeepCopy()
				if diff := cmp.Diff(tc.want, claim.Decide(f)); diff != "" {
					t.Errorf("decision (-want +got):\n%s", diff)
				}
				if diff := cmp.Diff(before, f.Lease); diff != "" {
					t.Errorf("Decide changed the Lease:\n%s", diff)
				}
			})
		}
	}
}

func toMicroTime(t *time.Time) *metav1.MicroTime {
	if t == nil {
		return nil
	}
	return &metav1.MicroTime{Time: *t}
}

// ABA: if a holder stalls while its claim passes to another process and then to a new process on the same host, it is
// no longer the holder.
func TestHeldBy(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		lease *wrappers.Lease
		self  string
		want  bool
	}{
		"this process":                       {leaseHeldBy(selfID), selfID, true},
		"another process":                    {leaseHeldBy(otherID), selfID, false},
		"earlier process on the same host":   {leaseHeldBy(previousSelfID), selfID, false},
		"identity is a prefix of the holder": {leaseHeldBy(selfID + "x"), selfID, false},
		"empty holder and identity":          {leaseHeldBy(""), "", false},
		"missing holder, empty identity":     {wrappers.MakeLease("o", "ops").Owner("o", ours), "", false},
		"owned by another outbox":            {wrappers.MakeLease("o", "ops").Owner("o", other).Holder(selfID), selfID, false},
		"no owner":                           {wrappers.MakeLease("o", "ops").Holder(selfID), selfID, false},
		"one of two owners":                  {wrappers.MakeLease("o", "ops").OwnerKind("Pod", other).Owner("o", ours).Holder(selfID), selfID, true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := claim.IsHeldBy(tc.lease.Obj(), tc.self, ours); got != tc.want {
				t.Errorf("held: %t, want %t", got, tc.want)
			}
		})
	}
}

func newOutbox() *v1alpha1.NotificationOutbox {
	ob := wrappers.MakeOutbox("o", "ops").Obj()
	ob.UID = ours
	return ob
}

func TestLeaseConstructors(t *testing.T) {
	t.Parallel()
	later := noon.Add(time.Hour)
	created := claim.New(newOutbox(), selfID, 1500*time.Millisecond, noon)
	want := wrappers.MakeLease("o", "ops").Owner("o", ours).Holder(selfID).Seconds(2).Renewed(noon).Acquired(noon).Transitions(0).Obj()
	want.UID = ""
	want.Labels[v1alpha1.LabelNoBackup] = v1alpha1.LabelNoBackupValue
	if diff := cmp.Diff(want, created); diff != "" {
		t.Errorf("created (-want +got):\n%s", diff)
	}
	if created.GenerateName != "" || !claim.IsHeldBy(created, selfID, ours) {
		t.Error("a new Lease is not held by its creator")
	}
	renewed := claim.Renewed(created, time.Minute, later)
	if !renewed.Spec.RenewTime.Time.Equal(later) || !renewed.Spec.AcquireTime.Time.Equal(noon) || *renewed.Spec.LeaseDurationSeconds != 60 || *renewed.Spec.LeaseTransitions != 0 {
		t.Errorf("renewed: %+v", renewed.Spec)
	}
	if !created.Spec.RenewTime.Time.Equal(noon) {
		t.Error("Renewed modified its argument")
	}
	for name, tc := range map[string]struct {
		from *wrappers.Lease
		want int32
	}{
		"from another holder":  {leaseHeldBy(otherID).Transitions(4), 5},
		"from the same holder": {leaseHeldBy(selfID).Transitions(4), 4},
		"from an empty holder": {leaseHeldBy("").Transitions(0), 1},
		"without a count":      {leaseHeldBy(otherID), 1},
		"of an earlier outbox": {wrappers.MakeLease("o", "ops").Owner("o", other).Holder(otherID), 1},
		"without a label":      {leaseHeldBy(otherID), 1},
	} {
		from := tc.from.Obj()
		from.ResourceVersion = "7"
		if name == "without a label" {
			from.Labels = nil
		}
		before := from.DeepCopy()
		got := claim.TakenOver(from, newOutbox(), selfID, time.Minute, later)
		if *got.Spec.LeaseTransitions != tc.want || !claim.IsHeldBy(got, selfID, ours) || !got.Spec.AcquireTime.Time.Equal(later) || got.Labels[v1alpha1.LabelClaim] != v1alpha1.LabelClaimValue {
			t.Errorf("%s: %+v", name, got)
		}
		if got.ResourceVersion != "7" {
			t.Errorf("%s: the precondition is lost", name)
		}
		if claim.IsForOutbox(got, other) {
			t.Errorf("%s: an earlier outbox still owns it", name)
		}
		if diff := cmp.Diff(before, from); diff != "" {
			t.Errorf("%s: TakenOver modified its argument:\n%s", name, diff)
		}
	}
}

// The Lease is never shorter than the provider's leaseDuration.
func TestSecondsAreRoundedUp(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration]int32{
		0: 0, time.Nanosecond: 1, time.Second: 1, time.Second + 1: 2, 5 * time.Second: 5, 5*time.Second + 500*time.Millisecond: 6, time.Hour: 3600,
	} {
		if got := claim.Seconds(d); got != want {
			t.Errorf("%s: %d, want %d", d, got, want)
		}
	}
}

func TestTerm(t *testing.T) {
	t.Parallel()
	for _, d := range []time.Duration{5 * time.Second, 7500 * time.Millisecond, time.Minute, time.Hour} {
		term := claim.NewTerm(noon, d)
		whole := time.Duration(claim.Seconds(d)) * time.Second
		until := noon.Add(whole * 4 / 5)
		if !term.TrustedUntil().Equal(until) || term.Margin() != whole/5 {
			t.Errorf("%s: trusted until %s, want %s", d, term.TrustedUntil(), until)
		}
		if !term.IsTrusted(until.Add(-1)) || term.IsTrusted(until) {
			t.Errorf("%s: the trust does not end at %s", d, until)
		}
		// There is time to retry a failed first renewal more than once before the term ends.
		if term.RenewInterval() != whole/3 || term.RenewInterval()+3*term.RenewRetryDelay() > whole-term.Margin() {
			t.Errorf("%s: renews every %s, then every %s", d, term.RenewInterval(), term.RenewRetryDelay())
		}
	}
}

// I6: the term starts before the request is sent. However slow a renewal is, the term ends a margin before any process
// that saw the renewed Lease may take it over.
func TestI6_SlowSuccessfulRenewalDoesNotExtendTrust(t *testing.T) {
	t.Parallel()
	for _, slow := range []time.Duration{0, time.Second, 20 * time.Second, time.Hour} {
		sent := noon
		responded := sent.Add(slow)
		term := claim.NewTerm(sent, leaseDuration)
		if want := sent.Add(24 * time.Second); !term.TrustedUntil().Equal(want) {
			t.Errorf("a response after %s is trusted until %s, want %s", slow, term.TrustedUntil(), want)
		}
		if slow >= 24*time.Second && term.IsTrusted(responded) {
			t.Errorf("a claim whose request took %s is trusted", slow)
		}
		// No process can observe the write before it was sent.
		d := claim.Decide(claim.Facts{Lease: leaseHeldBy(selfID).Obj(), Self: otherID, OutboxUID: ours, Duration: leaseDuration, ObservedAt: sent, Now: term.TrustedUntil()})
		if d.Action != claim.Wait || d.After != term.Margin() {
			t.Errorf("at the end of the term another process decides %+v, want to wait for the margin", d)
		}
	}
}

func FuzzDecide(f *testing.F) {
	f.Add(selfID, selfID, int32(30), int64(0), int64(60), true, true)
	f.Add("", "", int32(0), int64(31), int64(-1), true, false)
	f.Add(otherID, selfID, int32(-2147483648), int64(1<<40), int64(1<<40), false, true)
	f.Fuzz(func(t *testing.T, holder, self string, seconds int32, observedSeconds, renewedSeconds int64, canRenew, owned bool) {
		observed := time.Duration(observedSeconds%(1<<31)) * time.Second
		b := wrappers.MakeLease("o", "ops").Holder(holder).Seconds(seconds).Renewed(noon.Add(time.Duration(renewedSeconds%(1<<31)) * time.Second))
		if owned {
			b.Owner("o", ours)
		}
		facts := claim.Facts{Lease: b.Obj(), Self: self, OutboxUID: ours, Duration: time.Minute, ObservedAt: noon, Now: noon.Add(observed), CanRenew: canRenew}
		got := claim.Decide(facts)
		duration := time.Minute
		if seconds > 0 && seconds <= 3600 {
			duration = time.Duration(seconds) * time.Second
		}
		isOwn := canRenew && owned && self != "" && holder == self
		switch got.Action {
		case claim.Create:
			t.Errorf("got Create for an existing Lease")
		case claim.Renew:
			if !isOwn {
				t.Errorf("renews a claim of %q (owned: %t, canRenew: %t) as %q", holder, owned, canRenew, self)
			}
		case claim.TakeOver:
			if observed < duration {
				t.Errorf("takes over after %s of %s", observed, duration)
			}
		case claim.Wait:
			if isOwn || got.After <= 0 || got.After != duration-observed {
				t.Errorf("waits %s after %s of %s", got.After, observed, duration)
			}
		}
		facts.Lease.Spec.RenewTime, facts.Lease.Spec.AcquireTime, facts.Lease.Spec.LeaseTransitions = nil, nil, nil
		if again := claim.Decide(facts); again != got {
			t.Errorf("I7: %+v depends on the holder's clock: %+v without it", got, again)
		}
	})
}

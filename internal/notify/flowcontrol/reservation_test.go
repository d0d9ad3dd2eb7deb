// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func newHourlyProvider() *v1alpha1.NotificationProvider {
	p := wrappers.MakeProvider("hook", "ops").Obj()
	p.Spec.RateLimit = &v1alpha1.RateLimit{Requests: 1, Period: v1alpha1.Duration{Duration: time.Hour}}
	return p
}

func TestOnlyTheFirstOfTwoRacingReservationsIsGranted(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a, b, p := newFixture(t), newFixture(t), newHourlyProvider()
		first, second := a.mustAcquire(p, "first", 16), b.mustAcquire(p, "second", 16)
		granted := make(chan bool, 1)
		go func() { granted <- second.Wait(t.Context()) }()
		synctest.Wait()
		for _, s := range []*Slot{first, second} {
			a.ObserveReservation(s.Reservation.ID, false)
			b.ObserveReservation(s.Reservation.ID, false)
		}
		if !first.Wait(t.Context()) || <-granted {
			t.Error("want only the first request to be sent")
		}
	})
}

func TestBrokenWatchFallsBackToALocalLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b, p := newFixture(t), newHourlyProvider()
		s := b.mustAcquire(p, "first", 16)
		b.mustStart(s)
		s.Release(accepted)
		b.mustWait(p, "second", 16)
	})
}

func TestThreeReplicasKeepTheTeamsLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := wrappers.MakeProvider("teams", "ops").Type(v1alpha1.ProviderMicrosoftTeams).Obj()
		provider.ApplyDefaults(p)
		replicas, start := []*fixture{newFixture(t), newFixture(t), newFixture(t)}, time.Now()
		var sent []time.Duration
		for n := 0; len(sent) < 40; n++ {
			s, _ := replicas[n%3].Acquire(p, Candidate{Key: newKey("next")}, 16, time.Time{})
			if s == nil {
				time.Sleep(100 * time.Millisecond)
				continue
			}
			for _, replica := range replicas {
				replica.ObserveReservation(s.Reservation.ID, false)
			}
			replicas[n%3].mustStart(s)
			sent = append(sent, time.Since(start))
			s.Release(accepted)
		}
		if sent[4] != 0 || sent[5] != 12*time.Second || sent[39] > 8*time.Minute {
			t.Errorf("want a burst of 5 and then one request in 12s, got %v", sent)
		}
		for i := 25; i < len(sent); i++ {
			if sent[i]-sent[i-25] <= 5*time.Minute {
				t.Fatalf("more than 25 requests in 5m: %v", sent)
			}
		}
	})
}

// The other claims of a grouped request follow its reservation, and may take as long as several intervals.
func TestALateRequestKeepsItsDistanceFromTheNextOne(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b, p := newFixture(t), wrappers.MakeProvider("chat", "ops").Type(v1alpha1.ProviderSlack).Obj()
		provider.ApplyDefaults(p)
		late := b.mustAcquire(p, "late", 16)
		b.ObserveReservation(late.Reservation.ID, false)
		time.Sleep(2 * time.Second)
		next := b.mustAcquire(p, "next", 16)
		b.ObserveReservation(next.Reservation.ID, false)
		b.mustStart(next)
		first := time.Now()
		b.mustStart(late)
		if gap := time.Since(first); gap < time.Second {
			t.Errorf("the requests are %s apart, at a limit of one per second", gap)
		}
	})
}

func TestReservationSurvivesRemovalOfTheLimit(t *testing.T) {
	t.Parallel()
	b, p := newFixture(t), newHourlyProvider()
	reserved := b.mustAcquire(p, "first", 16)
	unlimited := p.DeepCopy()
	unlimited.Generation, unlimited.Spec.RateLimit = p.Generation+1, nil
	if b.mustAcquire(unlimited, "second", 16).Reservation != nil {
		t.Error("a provider without a limit got a reservation")
	}
	b.ObserveReservation(reserved.Reservation.ID, false)
	if !reserved.Wait(t.Context()) {
		t.Error("the request that was reserved under the removed limit is not sent")
	}
}

func TestPruningKeepsRecentReservations(t *testing.T) {
	t.Parallel()
	b, p := newFixture(t), newHourlyProvider()
	s := b.mustAcquire(p, "first", 16)
	b.ObserveReservation(s.Reservation.ID, false)
	s.Cancel()
	for i := range 2 * pruneThreshold {
		other := wrappers.MakeProvider("other", "ops").Obj()
		other.UID = types.UID(strconv.Itoa(i))
		b.mustAcquire(other, "other", 1).Cancel()
	}
	if len(b.providers) > pruneThreshold+1 {
		t.Errorf("%d providers are tracked, want at most %d", len(b.providers), pruneThreshold+1)
	}
	b.mustWait(p, "second", 16)
}

// Idle providers would otherwise evict each other and lose their adaptive limits.
func TestManyRateLimitedProvidersDoNotCauseConstantPruning(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for i := range pruneThreshold + 1 {
		b.ObserveReservation(strconv.Itoa(i)+" reservation", false)
	}
	one, other := wrappers.MakeProvider("one", "ops").Obj(), wrappers.MakeProvider("other", "ops").Obj()
	b.mustAcquire(one, "a", 1).Cancel()
	b.mustAcquire(other, "b", 1).Cancel()
	if b.providers[one.UID] == nil {
		t.Error("the second provider evicted the first")
	}
}

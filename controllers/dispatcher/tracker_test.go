// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// markSent records the request of a first attempt.
func markSent(known *record) { known.lastSentAttempt = 1 }

func TestTrackerKeepsOneRecordPerOutbox(t *testing.T) {
	t.Parallel()
	ob := wrappers.MakeOutbox("report", "ops").Obj()
	recreated := ob.DeepCopy()
	recreated.UID = "another"
	lease := wrappers.MakeLease("report", "ops").Obj()
	for name, tc := range map[string]struct {
		steps func(*tracker)
		query *v1alpha1.NotificationOutbox
		want  record
	}{
		"no record":               {func(*tracker) {}, ob, record{}},
		"the record is kept":      {func(m *tracker) { m.observeOutbox(ob); m.update(ob, markSent); m.observeOutbox(ob) }, ob, record{uid: ob.UID, lastSentAttempt: 1}},
		"the record is forgotten": {func(m *tracker) { m.update(ob, markSent); m.forget(client.ObjectKeyFromObject(ob), noon) }, ob, record{}},
		"recreated with the same name": {
			func(m *tracker) {
				m.update(ob, markSent)
				m.observeOutbox(recreated)
				m.update(recreated, func(*record) {})
			}, recreated, record{uid: recreated.UID},
		},
		"late update for the old outbox": {
			func(m *tracker) {
				m.update(ob, markSent)
				m.observeOutbox(recreated)
				m.update(ob, markSent)
				m.update(recreated, markSent)
			}, recreated, record{uid: recreated.UID, lastSentAttempt: 1},
		},
		"an update for the old outbox is ignored":    {func(m *tracker) { m.update(recreated, func(*record) {}); m.update(ob, markSent) }, recreated, record{uid: recreated.UID}},
		"the old outbox does not get the new record": {func(m *tracker) { m.update(recreated, markSent) }, ob, record{}},
		"its Lease was seen first": {
			func(m *tracker) { m.observeLease(lease, noon); m.observeOutbox(ob); m.update(ob, markSent) }, ob,
			record{uid: ob.UID, lastSentAttempt: 1, lease: observedLease{uid: lease.UID, version: lease.ResourceVersion, at: noon}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newTracker()
			tc.steps(m)
			got := m.get(tc.query)
			got.lease = observedLease{uid: got.lease.uid, version: got.lease.version, at: got.lease.at}
			if got != tc.want {
				t.Errorf("got %+v, want %+v", got, tc.want)
			}
		})
	}
}

func TestTrackerIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	m := newTracker()
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			ob := wrappers.MakeOutbox("report", "ops").Obj()
			lease := wrappers.MakeLease("report", "ops").Obj()
			for range 100 {
				m.observeOutbox(ob)
				m.observeLease(lease, noon)
				m.update(ob, markSent)
				m.get(ob)
				m.forget(client.ObjectKeyFromObject(ob), noon)
			}
		})
	}
	wg.Wait()
}

// I5: the outbox cache is not trusted after a time without events or a suspend of the machine. Events in one namespace
// do not count for another.
func TestI5_StaleCacheIsNotTrusted(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	f := newTracker()
	if f.isCacheTrusted("ops", noon) {
		t.Error("trusted before anything was seen")
	}
	f.observeEvent("ops", noon)
	for after, want := range map[time.Duration]bool{0: true, trustCacheFor - 1: true, trustCacheFor: false, time.Hour: false} {
		if got := f.isCacheTrusted("ops", noon.Add(after)); got != want {
			t.Errorf("after %s: trusted %t, want %t", after, got, want)
		}
	}
	if f.isCacheTrusted("dev", noon) {
		t.Error("another namespace is trusted")
	}
	f.observeEvent("ops", noon.Add(time.Hour))
	if !f.isCacheTrusted("ops", noon.Add(time.Hour)) {
		t.Error("not trusted again")
	}
}

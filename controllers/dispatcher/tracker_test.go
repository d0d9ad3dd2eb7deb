// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// calledOnce records the request of a first attempt.
func calledOnce(known *record) { known.lastSentAttempt = 1 }

func TestTrackerKeepsOneRecordPerOutbox(t *testing.T) {
	t.Parallel()
	ob := wrappers.MakeOutbox("report", "ops").Obj()
	again := ob.DeepCopy()
	again.UID = "another"
	lease := wrappers.MakeLease("report", "ops").Obj()
	for name, tc := range map[string]struct {
		steps func(*tracker)
		ask   *v1alpha1.NotificationOutbox
		want  record
	}{
		"nothing was noted": {func(*tracker) {}, ob, record{}},
		"it is remembered":  {func(m *tracker) { m.observeOutbox(ob); m.update(ob, calledOnce); m.observeOutbox(ob) }, ob, record{uid: ob.UID, lastSentAttempt: 1}},
		"it is gone":        {func(m *tracker) { m.update(ob, calledOnce); m.forget(client.ObjectKeyFromObject(ob), noon) }, ob, record{}},
		"another one has its name": {
			func(m *tracker) { m.update(ob, calledOnce); m.observeOutbox(again); m.update(again, func(*record) {}) }, again, record{uid: again.UID},
		},
		"a call for the one before begins after that": {
			func(m *tracker) {
				m.update(ob, calledOnce)
				m.observeOutbox(again)
				m.update(ob, calledOnce)
				m.update(again, calledOnce)
			}, again, record{uid: again.UID, lastSentAttempt: 1},
		},
		"a call for the one before says nothing of it": {func(m *tracker) { m.update(again, func(*record) {}); m.update(ob, calledOnce) }, again, record{uid: again.UID}},
		"and nothing of it is told of the one before":  {func(m *tracker) { m.update(again, calledOnce) }, ob, record{}},
		"its Lease was seen first": {
			func(m *tracker) { m.observeLease(lease, noon); m.observeOutbox(ob); m.update(ob, calledOnce) }, ob,
			record{uid: ob.UID, lastSentAttempt: 1, lease: observedLease{uid: lease.UID, version: lease.ResourceVersion, at: noon}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newTracker()
			tc.steps(m)
			got := m.get(tc.ask)
			got.lease = observedLease{uid: got.lease.uid, version: got.lease.version, at: got.lease.at}
			if got != tc.want {
				t.Errorf("remembered %+v, want %+v", got, tc.want)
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
				m.update(ob, calledOnce)
				m.get(ob)
				m.forget(client.ObjectKeyFromObject(ob), noon)
			}
		})
	}
	wg.Wait()
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// calledOnce notes the call of a first attempt.
func calledOnce(known *record) { known.called = 1 }

func TestMemoryOfAnOutbox(t *testing.T) {
	t.Parallel()
	ob := wrappers.MakeOutbox("report", "ops").Obj()
	again := ob.DeepCopy()
	again.UID = "another"
	lease := wrappers.MakeLease("report", "ops").Obj()
	for name, tc := range map[string]struct {
		steps func(*memory)
		ask   *v1alpha1.NotificationOutbox
		want  record
	}{
		"nothing was noted": {func(*memory) {}, ob, record{}},
		"it is remembered":  {func(m *memory) { m.meet(ob); m.note(ob, calledOnce); m.meet(ob) }, ob, record{uid: ob.UID, called: 1}},
		"it is gone":        {func(m *memory) { m.note(ob, calledOnce); m.forget(client.ObjectKeyFromObject(ob), noon) }, ob, record{}},
		"another one has its name": {
			func(m *memory) { m.note(ob, calledOnce); m.meet(again); m.note(again, func(*record) {}) }, again, record{uid: again.UID},
		},
		"a call for the one before begins after that": {
			func(m *memory) {
				m.note(ob, calledOnce)
				m.meet(again)
				m.note(ob, calledOnce)
				m.note(again, calledOnce)
			}, again, record{uid: again.UID, called: 1},
		},
		"a call for the one before says nothing of it": {func(m *memory) { m.note(again, func(*record) {}); m.note(ob, calledOnce) }, again, record{uid: again.UID}},
		"and nothing of it is told of the one before":  {func(m *memory) { m.note(again, calledOnce) }, ob, record{}},
		"its Lease was seen first": {
			func(m *memory) { m.observe(lease, noon); m.meet(ob); m.note(ob, calledOnce) }, ob,
			record{uid: ob.UID, called: 1, lease: sighting{uid: lease.UID, version: lease.ResourceVersion, at: noon}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newMemory(providerstate.NewStore())
			tc.steps(m)
			got := m.recall(tc.ask)
			got.lease = sighting{uid: got.lease.uid, version: got.lease.version, at: got.lease.at}
			if got != tc.want {
				t.Errorf("remembered %+v, want %+v", got, tc.want)
			}
		})
	}
}

// Pauses counts each outbox at one provider at most, and none that is gone.
func TestMemoryOfARetry(t *testing.T) {
	t.Parallel()
	ob, again := wrappers.MakeOutbox("report", "ops").Obj(), wrappers.MakeOutbox("report", "ops").Obj()
	again.UID = "another"
	signed, other := wrappers.MakeProvider("one", "ops").Signed("s", "k").Obj(), wrappers.MakeProvider("other", "ops").Signed("s", "k").Obj()
	plain := wrappers.MakeProvider("plain", "ops").Obj()
	for name, tc := range map[string]struct {
		steps func(*memory)
		want  types.UID
	}{
		"it waits":                  {func(m *memory) { m.retries(ob, signed); m.retries(ob, signed) }, signed.UID},
		"it does not wait any more": {func(m *memory) { m.retries(ob, signed); m.retries(ob, signed); m.retries(ob, nil) }, ""},
		"it waits somewhere else":   {func(m *memory) { m.retries(ob, signed); m.retries(ob, other) }, other.UID},
		"no Secret could end it":    {func(m *memory) { m.retries(ob, plain) }, ""},
		"it is gone":                {func(m *memory) { m.retries(ob, signed); m.forget(client.ObjectKeyFromObject(ob), noon) }, ""},
		"another has its name":      {func(m *memory) { m.retries(ob, signed); m.meet(again) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newMemory(providerstate.NewStore())
			tc.steps(m)
			for _, provider := range []types.UID{signed.UID, other.UID, plain.UID} {
				if got := m.pauses.Retrying(provider); got != (provider == tc.want) {
					t.Errorf("somebody waits at %s: %t", provider, got)
				}
			}
		})
	}
}

func TestMemoryIsSafeForConcurrentUse(t *testing.T) {
	t.Parallel()
	m := newMemory(providerstate.NewStore())
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			ob, provider := wrappers.MakeOutbox("report", "ops").Obj(), wrappers.MakeProvider("hook", "ops").Signed("s", "k").Obj()
			lease := wrappers.MakeLease("report", "ops").Obj()
			for range 100 {
				m.meet(ob)
				m.observe(lease, noon)
				m.note(ob, calledOnce)
				m.recall(ob)
				m.retries(ob, provider)
				m.forget(client.ObjectKeyFromObject(ob), noon)
			}
		})
	}
	wg.Wait()
}

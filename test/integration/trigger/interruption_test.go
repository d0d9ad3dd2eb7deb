// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// errStatus is an unexpected response status.
type errStatus int

func (e errStatus) Error() string { return fmt.Sprintf("the response status is %d", int(e)) }

// The client disconnects after the trigger has committed some items, while it is processing others.
func TestClientDisconnectLosesNothing(t *testing.T) {
	t.Parallel()
	const items = 20
	env := framework.New(t)
	provider := env.Provider("ops", nil)
	m := env.StartTriggerOnlyManager()
	for n := range items {
		createOverdueItem(env, fmt.Sprintf("report-%d", n), "ops", m)
	}
	token := createAuthorizedCaller(env)
	url := m.TriggerURL()
	gate := wire.NewGate()
	// The trigger has fewer workers than there are items, and each worker blocks here.
	held := m.Wire.Inject(create, items, wire.HoldUntil(gate))

	ctx, disconnect := context.WithCancel(t.Context())
	gone := make(chan error, 1)
	go func() {
		_, err := postTrigger(ctx, url, token)
		gone <- err
	}()
	env.Await("a commit", held.WaitHits(env.Within(framework.Soon), 1))
	disconnect()
	if err := <-gone; err == nil {
		t.Fatal("the client got a response: the test proves nothing")
	}
	gate.Open()
	held.Remove()

	// The leader reports the items that were already committed, and the next request processes the rest.
	got := mustTrigger(env, url, token)
	if got.ProcessedCount >= items {
		t.Errorf("the next request processed %d items, as if the first had not committed any", got.ProcessedCount)
	}
	startLeader(env)
	for n := range items {
		awaitSent(env, fmt.Sprintf("report-%d", n))
	}
	wantCalls(t, provider, items)
	for _, item := range env.Items() {
		if item.Status.Occurrence != 1 {
			t.Errorf("%s has occurrence %d, want 1", item.Name, item.Status.Occurrence)
		}
	}
	if n := len(env.Outboxes()); n != items {
		t.Errorf("there are %d outboxes, want %d", n, items)
	}
}

// A request that is in flight during shutdown gets a response, and the next replica finishes the work.
func TestShutdownDuringARequestReturns503(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.Always(deliverytest.Response{}))
	m := env.StartTriggerOnlyManager()
	createOverdueItem(env, "report", "ops", m)
	token := createAuthorizedCaller(env)
	url := m.TriggerURL()
	gate := wire.NewGate()
	held := m.Wire.Inject(commit, 1, wire.HoldUntil(gate))
	responses := make(chan response, 1)
	failed := make(chan error, 1)
	go func() {
		got, err := postTrigger(env.T.Context(), url, token)
		if err != nil {
			failed <- err
			return
		}
		responses <- got
	}()
	env.Await("the commit", held.WaitHits(env.Within(framework.Soon), 1))
	m.BeginStop()
	select {
	case got := <-responses:
		if got.status != http.StatusServiceUnavailable {
			t.Errorf("the trigger returned %d: %s", got.status, got.body)
		}
		wantProblem(t, got, "no work is lost")
	case err := <-failed:
		t.Error("the trigger request got no response:", err)
	}
	gate.Open()
	m.Stop()

	env.StartManager()
	awaitSent(env, "report")
	wantCalls(t, provider, 1)
	if got := env.GetItem("report").Status.Phase; got != v1alpha1.PhaseOverdue {
		t.Errorf("the item is %s", got)
	}
}

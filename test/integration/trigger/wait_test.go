// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestWaitReportsFailures(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	env.Provider("good", nil)
	env.Provider("rejecting", deliverytest.Always(deliverytest.Response{Status: 400}))
	env.Provider("slow", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}))
	m := env.StartTriggerOnlyManager()
	for name, provider := range map[string]string{"a-good": "good", "b-rejected": "rejecting", "c-slow": "slow", "d-nowhere": "missing"} {
		createOverdueItem(env, name, provider, m)
	}
	token := createAuthorizedCaller(env)
	url := m.TriggerURL()

	got := mustTrigger(env, url+"?wait=15s", token) // It must outlast the good delivery on a busy machine.
	id := func(name string) string { return env.Namespace + "/" + name }
	wantResult(t, got, 4, 4, id("b-rejected"), id("c-slow"), id("d-nowhere"))

	gate.Open()
	startLeader(env)
	awaitSent(env, "c-slow")
	env.Provider("missing", nil)
	awaitSent(env, "d-nowhere")
	wantResult(t, mustTrigger(env, url+"?wait=1m", token), 0, 0)
}

// Without wait, the response lists the items whose outbox could not be created.
func TestMissingProviderIsReportedWithoutWait(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartTriggerOnlyManager()
	createOverdueItem(env, "report", "missing", m)
	token := createAuthorizedCaller(env)
	wantResult(t, mustTrigger(env, m.TriggerURL(), token), 1, 1, env.Namespace+"/report")
}

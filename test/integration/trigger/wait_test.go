// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestWaitReportsFailures(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	env.Provider("good", nil)
	env.Provider("refusing", deliverytest.Always(deliverytest.Response{Status: 400}))
	env.Provider("slow", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}))
	m := env.StartTriggerOnlyManager()
	for name, provider := range map[string]string{"a-good": "good", "b-refused": "refusing", "c-slow": "slow", "d-nowhere": "missing"} {
		overdueItem(env, name, provider, m)
	}
	token := callerWithRight(env)
	url := m.TriggerURL()

	got := passes(env, url+"?wait=3s", token)
	id := func(name string) string { return env.Namespace + "/" + name }
	wantResult(t, got, 4, 4, id("b-refused"), id("c-slow"), id("d-nowhere"))

	gate.Open()
	schedule(env)
	sent(env, "c-slow")
	env.Provider("missing", nil)
	sent(env, "d-nowhere")
	wantResult(t, passes(env, url+"?wait=1m", token), 0, 0)
}

// Without wait, the response lists the items whose outbox could not be created.
func TestMissingProviderIsReportedWithoutWait(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartTriggerOnlyManager()
	overdueItem(env, "report", "missing", m)
	token := callerWithRight(env)
	wantResult(t, passes(env, m.TriggerURL(), token), 1, 1, env.Namespace+"/report")
}

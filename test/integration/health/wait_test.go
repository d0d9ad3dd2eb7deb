// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// kubectlWait runs kubectl wait for a condition of an object.
func kubectlWait(env *framework.Env, condition, object, timeout string) (string, error) {
	env.T.Helper()
	return env.Kubectl("", "-n", env.Namespace, "wait", "--for=condition="+condition, object, "--timeout="+timeout)
}

func TestKubectlWait_SupportsEveryCondition(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	gate := wire.NewGate()
	t.Cleanup(gate.Open)
	env.Provider("ops", deliverytest.Always(deliverytest.Response{Hold: gate.Opened()}))
	env.Provider("strict", deliverytest.AlwaysStatus(400))
	env.StartManager()
	env.Item("report", wrappers.DueIn(time.Hour), wrappers.Notify("ops"))
	env.Item("early", wrappers.Notify("not-yet"))
	env.Item("rejected", wrappers.Notify("strict"))

	reach := func(object string, conditions ...string) {
		t.Helper()
		for _, condition := range conditions {
			if out, err := kubectlWait(env, condition, object, "1m"); err != nil {
				t.Errorf("kubectl wait for %s of %s: %v\n%s", condition, object, err, out)
			}
		}
	}
	reach("np/ops", "Ready")
	reach("wi/early", "Ready=False", "Reconciling")
	reach("nob/"+env.OutboxOf("rejected", "strict").Name, "Delivered=False", "Stalled")
	reach("wi/report", "Ready", "Overdue=False")
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now()) })
	reach("wi/report", "Overdue", "Notified=False")

	name := env.OutboxOf("report", "ops").Name
	if out, err := kubectlWait(env, "Delivered", "nob/"+name, "1s"); err == nil {
		t.Errorf("kubectl wait succeeded for an undelivered outbox: %s", out)
	}
	gate.Open()
	reach("nob/"+name, "Delivered")
	reach("wi/report", "Notified")
}

// A status for an older generation does not apply to the current spec.
func TestKubectlWait_IgnoresAStaleStatus(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartManager()
	env.Item("report", wrappers.DueIn(time.Hour))
	if out, err := kubectlWait(env, v1alpha1.ConditionReady, "wi/report", "1m"); err != nil {
		t.Fatalf("kubectl wait: %v\n%s", err, out)
	}
	m.Stop()
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now()) })
	if out, err := kubectlWait(env, v1alpha1.ConditionReady, "wi/report", "1s"); err == nil || !strings.Contains(out, "timed out") {
		t.Errorf("kubectl wait accepted a stale status (%v): %s", err, out)
	}
	env.StartManager()
	if out, err := kubectlWait(env, v1alpha1.ConditionReady, "wi/report", "1m"); err != nil {
		t.Errorf("kubectl wait: %v\n%s", err, out)
	}
}

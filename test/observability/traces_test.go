// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"net/http"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// expectChildOf checks that child is a direct child of parent in the same trace.
func expectChildOf(t *testing.T, child, parent span) {
	t.Helper()
	if child.TraceID != parent.TraceID || child.ParentSpanID != parent.SpanID {
		t.Errorf("%s has trace %s and parent %s, want trace %s and parent %s %s", child.Name, child.TraceID, child.ParentSpanID, parent.TraceID, parent.Name, parent.SpanID)
	}
}

func traceparentHeader(call deliverytest.Call) string { return call.Header.Get("Traceparent") }

func TestTraceContinuesAcrossRestart(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	traces := startCollector(env)
	gate := make(chan struct{})
	endpoint := env.Provider("ops", deliverytest.Sequence(deliverytest.Response{Drop: true, Hold: gate}, deliverytest.Response{}))
	first := env.StartProcessWith(launch.Options{Env: traces.variables})
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(endpoint, 1)
	outbox := traces.await("outbox", "")
	first.Kill()
	env.ShortenClaims(first.Identity(), time.Second)
	close(gate)

	env.StartProcessWith(launch.Options{Env: traces.variables})
	calls := env.AwaitCalls(endpoint, 2)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	transition := traces.await("transition", "")
	expectChildOf(t, transition, traces.await("schedule", ""))
	expectChildOf(t, outbox, transition)
	lost, accepted := traces.await("attempt", "1"), traces.await("attempt", "2")
	expectChildOf(t, lost, outbox)
	expectChildOf(t, accepted, outbox)
	if got := lost.attribute("workitem.outcome") + " " + accepted.attribute("workitem.outcome"); got != "Ambiguous Accepted" {
		t.Errorf("the outcomes are %s", got)
	}
	if got := env.OutboxOf("report", "ops").Annotations[v1alpha1.AnnotationTraceParent]; got != outbox.traceparent() {
		t.Errorf("the outbox has the trace %q, want %q", got, outbox.traceparent())
	}
	for i, attempt := range []span{lost, accepted} {
		call := traces.awaitCallSpan(attempt)
		if traceparentHeader(calls[i]) != call.traceparent() {
			t.Errorf("the receiver got the trace %q with request %d, want %q", traceparentHeader(calls[i]), i+1, call.traceparent())
		}
	}
}

// An outbox cannot be created while its provider does not exist.
func TestALateOutboxBelongsToItsTransition(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	traces := startCollector(env)
	first := env.StartProcessWith(launch.Options{Env: traces.variables})
	env.Item("report", wrappers.Notify("ops"))
	transition := traces.await("transition", "")
	first.Kill()
	env.Provider("ops", deliverytest.Sequence())
	env.StartProcessWith(launch.Options{Env: traces.variables})
	expectChildOf(t, traces.await("outbox", ""), transition)
}

func TestTheTriggerContinuesTheTraceOfItsCaller(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	traces := startCollector(env)
	endpoint := env.Provider("ops", deliverytest.Sequence())
	env.Item("report", wrappers.Notify("ops"))
	holdLeaderLease(env)
	process, err := env.LaunchProcess(launch.Options{Name: "triggered", Env: traces.variables, Flags: []string{"--leader-elect", framework.TriggerFlag}})
	if err != nil {
		t.Fatal(err)
	}
	env.GrantTrigger("caller")
	caller := span{TraceID: "0af7651916cd43dd8448eb211c80319c", SpanID: "b7ad6b7169203331", Name: "caller"}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, process.TriggerURL()+"?namespace="+env.Namespace, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+env.Token("caller"))
	req.Header.Set("Traceparent", caller.traceparent())
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} // The certificate is self-signed.
	resp, err := client.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("the trigger responded with %s", resp.Status)
	}
	request, transition, outbox := traces.await("POST /v1/overdue:process", ""), traces.await("transition", ""), traces.await("outbox", "")
	expectChildOf(t, request, caller)
	expectChildOf(t, transition, request)
	expectChildOf(t, outbox, transition)
	attempt := traces.await("attempt", "1")
	expectChildOf(t, attempt, outbox)
	if got := traceparentHeader(env.AwaitCalls(endpoint, 1)[0]); got != traces.awaitCallSpan(attempt).traceparent() {
		t.Errorf("the receiver got the trace %q", got)
	}
}

// holdLeaderLease assigns the leader Lease to a replica that does not exist.
func holdLeaderLease(env *framework.Env) {
	env.T.Helper()
	sum, now := sha256.Sum256([]byte(env.Namespace)), metav1.NowMicro()
	env.Create(&coordinationv1.Lease{
		Namespace: env.Namespace, Name: hex.EncodeToString(sum[:4]) + "." + controllers.ElectionName,
		Spec: coordinationv1.LeaseSpec{
			HolderIdentity: new("another replica"), LeaseDurationSeconds: new(int32(time.Hour / time.Second)), AcquireTime: &now, RenewTime: &now,
		},
	})
}

func TestTracingIsOffWithoutACollector(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	endpoint := env.Provider("ops", deliverytest.Sequence())
	env.StartProcess()
	env.Item("report", wrappers.Notify("ops"))
	if call := env.AwaitCalls(endpoint, 1)[0]; call.Header.Values("Traceparent") != nil {
		t.Errorf("the receiver got %v", call.Header)
	}
	if got := env.OutboxOf("report", "ops").Annotations; got != nil {
		t.Errorf("the outbox has the annotations %v", got)
	}
}

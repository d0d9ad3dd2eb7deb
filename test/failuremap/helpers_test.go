// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The names of the only item and the only provider of most windows.
const (
	report = "report"
	ops    = "ops"
)

// keyed makes a provider deduplicate by idempotency key, which is the best case for every design.
var keyed = wrappers.KeyedIdempotency(v1alpha1.DialectIETF)

// openItem creates the item in phase Open, not due yet.
func openItem(env *framework.Env) {
	env.T.Helper()
	env.Item(report, wrappers.DueIn(time.Hour), wrappers.Notify(ops))
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, report, func(item *v1alpha1.WorkItem) {
		if item.Status.Phase == "" {
			item.Status.Phase = v1alpha1.PhaseOpen
		}
	})
}

// setOverdue moves the item's due time into the past.
func setOverdue(env *framework.Env) {
	env.T.Helper()
	env.ChangeItem(report, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = wrappers.DueTime(time.Now().Add(-time.Minute)) })
	awaitWatchCache(env)
}

// awaitWatchCache waits until the API server's watch cache has the item's latest version, so that a process that starts
// afterward gets one event for it. After a second event, a baseline would reconcile the item again, and repeat its
// request if its cache does not show its own write yet. Only the window again-stale-item measures that.
func awaitWatchCache(env *framework.Env) {
	env.T.Helper()
	env.Eventually("the watch cache has the item", framework.Soon, func() error {
		latest := env.GetItem(report)
		cached, anyVersion := &v1alpha1.WorkItem{}, &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
		if err := env.Client.Get(env.T.Context(), client.ObjectKeyFromObject(latest), cached, anyVersion); err != nil {
			return fmt.Errorf("reading it: %w", err)
		}
		if cached.ResourceVersion != latest.ResourceVersion {
			return fmt.Errorf("it has version %s, want %s", cached.ResourceVersion, latest.ResourceVersion)
		}
		return nil
	})
}

// createOverdueItem creates an Overdue item and its outbox with the operator's WorkItem controller, so that the
// dispatchers of all designs start from the same objects.
func createOverdueItem(env *framework.Env) *v1alpha1.NotificationOutbox {
	env.T.Helper()
	item := env.Item(report, wrappers.Notify(ops))
	entrant := workitem.New(workitem.Options{
		Client: env.Client, API: env.Client, Clock: clock.RealClock{},
		Events: kube.Recorder{Events: events.NewFakeRecorder(eventBufferSize)}, Providers: sharing.New(env.Client, nil, nil),
	})
	if _, err := entrant.Reconcile(env.T.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(item)}); err != nil {
		env.T.Fatal("recording the outbox:", err)
	}
	awaitWatchCache(env)
	return env.OutboxOf(report, ops)
}

// awaitOverdue waits until an item is Overdue.
func awaitOverdue(env *framework.Env, name string) {
	env.T.Helper()
	env.EventuallyItem(name, "Overdue", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOverdue })
}

// awaitSent waits until an outbox is Sent.
func awaitSent(env *framework.Env, name string) *v1alpha1.NotificationOutbox {
	env.T.Helper()
	return env.EventuallyOutbox(name, "Sent", framework.Later, framework.InPhase(v1alpha1.OutboxSent))
}

// awaitResponses waits until each manager has received responses to n matching requests.
func awaitResponses(env *framework.Env, match wire.Match, n int, managers ...*framework.Manager) {
	env.T.Helper()
	for _, m := range managers {
		env.Await("the responses to "+m.Name, m.Wire.WaitFor(env.Within(framework.Soon), n, match))
	}
}

// insecureClient accepts the trigger's self-signed certificate.
var insecureClient = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// callTrigger requests a reconcile over HTTP and waits for it to finish.
func callTrigger(env *framework.Env, url, token string) {
	env.T.Helper()
	req, err := http.NewRequestWithContext(env.Within(framework.Soon), http.MethodPost, url, http.NoBody)
	if err != nil {
		env.T.Fatal("creating the request:", err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := insecureClient.Do(req)
	if err != nil {
		env.T.Fatal("calling the trigger:", err)
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		env.T.Fatalf("the trigger returned %s", resp.Status)
	}
}

// newGate returns a closed gate that is opened when the test ends.
func newGate(env *framework.Env) *wire.Gate {
	gate := wire.NewGate()
	env.T.Cleanup(gate.Open)
	return gate
}

// stop shuts managers down gracefully, so their in-flight work is finished when it returns.
func stop(managers ...*framework.Manager) {
	for _, m := range managers {
		m.Stop()
	}
}

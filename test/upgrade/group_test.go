// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// groupSize is the number of items that notify each provider.
const groupSize = 5

// createGroupingProvider creates a Slack provider with grouping, and returns its incoming webhook.
func createGroupingProvider(env *framework.Env, name string, wait time.Duration, more ...wrappers.ProviderChange) *deliverytest.Endpoint {
	env.T.Helper()
	hook := env.Endpoint(name, deliverytest.None, deliverytest.Always(deliverytest.Response{Body: "ok"}))
	env.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: name}, StringData: map[string]string{"url": hook.URL()},
	})
	env.Create(env.NewProvider(name, append(more, func(p *v1alpha1.NotificationProvider) {
		url := &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: "url"}}
		p.Spec.Type, p.Spec.Webhook, p.Spec.Slack = v1alpha1.ProviderSlack, nil, &v1alpha1.SlackProvider{WebhookURLFrom: url}
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: metav1.Duration{Duration: wait}}
	})...))
	return hook
}

// createMembers creates overdue items that are named after their provider, and returns their outboxes.
func createMembers(env *framework.Env, provider string) []*v1alpha1.NotificationOutbox {
	env.T.Helper()
	outboxes := make([]*v1alpha1.NotificationOutbox, groupSize)
	for i := range outboxes {
		item := env.Item(fmt.Sprintf("%s-%d", provider, i), wrappers.Notify(provider))
		outboxes[i] = env.OutboxOf(item.Name, provider)
	}
	return outboxes
}

// countNaming returns how many of the requests name the item of an outbox.
func countNaming(calls []deliverytest.Call, ob *v1alpha1.NotificationOutbox) (n int) {
	for _, call := range calls {
		if slices.Contains(channels.ListNamed(call.Body, ob.Spec.ProviderName+"-"), ob.Spec.WorkItemRef.Name) {
			n++
		}
	}
	return n
}

func awaitGroupedRequest(env *framework.Env, hook *deliverytest.Endpoint, provider string) {
	env.T.Helper()
	env.Await("a grouped request to "+provider, hook.WaitFor(env.Within(framework.Soon), func(calls []deliverytest.Call) bool {
		return slices.ContainsFunc(calls, func(call deliverytest.Call) bool { return len(channels.ListNamed(call.Body, provider+"-")) > 1 })
	}))
}

// The current dispatcher crashes with three groups: one is waiting, one has its request in flight, and one was accepted
// but only two members have recorded that. The previous release must send every member that is not Sent, and no other.
func TestRollbackInTheMiddleOfAGroupLosesNothing(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	hooks := map[string]*deliverytest.Endpoint{
		"waiting":  createGroupingProvider(env, "waiting", 10*time.Minute),
		"sending":  createGroupingProvider(env, "sending", 2*time.Second),
		"accepted": createGroupingProvider(env, "accepted", 2*time.Second),
	}
	never := wire.NewGate()
	t.Cleanup(never.Open)
	hooks["sending"].SetScript(deliverytest.Always(deliverytest.Response{Status: http.StatusBadGateway, Hold: never.Opened()}))
	items := env.StartManager(framework.Run(options.WorkItem))
	waiting, sending, accepted := createMembers(env, "waiting"), createMembers(env, "sending"), createMembers(env, "accepted")
	recorded, unrecorded := accepted[:2], accepted[2:]
	dispatcher := env.StartManager(framework.Run(options.Dispatcher), framework.OnWire(func(w *wire.Wire) {
		for _, ob := range unrecorded {
			w.Inject(wire.Named(ob.Name).And(wire.BodyHas(`"phase":"Sent"`)), 0, wire.HoldUntil(never))
		}
	}))
	awaitGroupedRequest(env, hooks["sending"], "sending")
	awaitGroupedRequest(env, hooks["accepted"], "accepted")
	for _, ob := range recorded {
		env.EventuallyOutbox(ob.Name, "it is Sent", framework.Later, framework.InPhase(v1alpha1.OutboxSent))
	}
	dispatcher.Crash()
	items.Stop()
	env.ShortenClaims(dispatcher.Identity, framework.MinLease)

	hooks["sending"].SetScript(deliverytest.Always(deliverytest.Response{Body: "ok"}))
	// The previous release groups too, and would wait for the full ten minutes.
	env.ChangeProvider("waiting", func(p *v1alpha1.NotificationProvider) { p.Spec.Grouping.Wait.Duration = 2 * time.Second })
	before := map[string]int{}
	for name, hook := range hooks {
		before[name] = len(hook.Calls())
	}
	env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})
	for _, ob := range slices.Concat(waiting, sending, accepted) {
		env.AwaitReported(ob.Spec.WorkItemRef.Name, v1alpha1.NotificationSent, 1)
		calls, status := hooks[ob.Spec.ProviderName].Calls(), env.GetOutbox(ob.Name).Status
		if afterRollback := countNaming(calls[before[ob.Spec.ProviderName]:], ob); (afterRollback == 0) != slices.Contains(recorded, ob) {
			t.Errorf("%s was sent %d times after the rollback", ob.Spec.WorkItemRef.Name, afterRollback)
		}
		if n := countNaming(calls, ob); n > int(status.Attempts) {
			t.Errorf("%s was sent %d times, but its attempts are %+v", ob.Spec.WorkItemRef.Name, n, status.History)
		}
	}
}

// The second release creates outboxes without an entry. They must not wait for a group that they cannot join.
func TestOutboxesOfTheSecondReleaseAreSentIndividually(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
	env := framework.New(t)
	hook := createGroupingProvider(env, "chat", 10*time.Minute, wrappers.Suspended, wrappers.LeaseDuration(time.Minute))
	released := env.StartProcessWith(launch.Options{Name: "released", Binary: binary})
	outboxes := createMembers(env, "chat")
	released.Kill()

	env.ChangeProvider("chat", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	env.StartManager()
	for _, ob := range outboxes {
		env.AwaitReported(ob.Spec.WorkItemRef.Name, v1alpha1.NotificationSent, 1)
		if n := countNaming(hook.Calls(), ob); n != 1 {
			t.Errorf("%s was sent %d times", ob.Spec.WorkItemRef.Name, n)
		}
	}
	if n := len(hook.Calls()); n != groupSize {
		t.Errorf("%d notifications took %d requests", groupSize, n)
	}
}

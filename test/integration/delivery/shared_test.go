// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// tier is the namespace label that these tests use to share providers.
const tier = "example.com/tier"

// sharedByTier shares a provider with the namespaces that a test labels.
func sharedByTier(p *v1alpha1.NotificationProvider) {
	p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{tier: "product"}}}
}

// labelNamespace adds the label that sharedByTier selects to a test's namespace.
func labelNamespace(env *framework.Env) {
	env.T.Helper()
	ns := &corev1.Namespace{}
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Name: env.Namespace}, ns); err != nil {
		env.T.Fatal(err)
	}
	ns.Labels[tier] = "product"
	if err := env.Client.Update(env.T.Context(), ns); err != nil {
		env.T.Fatal(err)
	}
}

// A platform team configures the pager once. Its URL and signing key are read from the provider's namespace.
func TestAProviderIsSharedWithOtherNamespaces(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	platform.Create(signingSecret(platform, "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"))
	pager := platform.Provider("pager", ok, wrappers.SignedWith("hook", "whsec"), sharedByTier)
	labelNamespace(team)
	name := platform.Namespace + "/pager"
	m := platform.StartManager(framework.AlsoWatch(team))
	team.Item("report", wrappers.Notify(name))
	item := team.AwaitReported("report", v1alpha1.NotificationSent, 1)
	in := item.Status.Notifications[0]
	if key := fmt.Sprintf("work-item:%s:status:Overdue:1:%s", item.UID, name); in.IdempotencyKey != key || in.ProviderName != name {
		t.Errorf("the intent has the key %s and the provider %s", in.IdempotencyKey, in.ProviderName)
	}
	if call := pager.Calls()[0]; call.Key != in.IdempotencyKey || call.Header.Get("Webhook-Signature") == "" {
		t.Errorf("the request has the key %s and the headers %v", call.Key, call.Header)
	}
	// The qualified name also works in the provider's own namespace.
	platform.Item("own", wrappers.Notify(name))
	platform.AwaitReported("own", v1alpha1.NotificationSent, 1)
	wantCalls(t, pager, 2, 2)
	wantNoErrorsOrWarnings(t, team, m)
}

// A team cannot distinguish a missing provider from an unshared one. Changing either the namespace's label or the
// provider's selector requeues the pending notifications.
func TestUnsharedProviderAppearsMissing(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	pager := platform.Provider("pager", ok, sharedByTier)
	platform.Provider("mine", ok)
	manager := platform.StartManager(framework.AlsoWatch(team))
	reported := map[string]string{}
	for _, name := range []string{"pager", "mine", "none"} {
		team.Item(name, wrappers.Notify(platform.Namespace+"/"+name))
		item := team.EventuallyItem(name, "it reports the missing provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
			c := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
			return c != nil && c.Reason == v1alpha1.ReasonNotTold
		})
		for _, c := range item.Status.Conditions {
			if c.Type != v1alpha1.ConditionOverdue { // Its message contains the due time.
				reported[name] += c.Type + " " + c.Reason + ": " + c.Message + "\n"
			}
		}
		reported[name] += team.EventuallyEvent(v1alpha1.KindWorkItem, name, v1alpha1.ReasonNotTold).Note
		reported[name] = strings.ReplaceAll(reported[name], "/"+name, "/X")
	}
	if reported["pager"] != reported["none"] || reported["mine"] != reported["none"] {
		t.Errorf("the cases are distinguishable: %q", reported)
	}
	if !strings.Contains(reported["none"], "must also be shared with this namespace") || len(team.Outboxes()) > 0 {
		t.Errorf("%d outboxes, and it reports %s", len(team.Outboxes()), reported["none"])
	}
	lacking := metrics.UndeliveredLabels{Namespace: team.Namespace, Priority: "Normal", Reason: string(diagnosis.ObstacleProviderNotFound)}
	manager.EventuallyUnnotified("3 items lack their provider", func(now metrics.UndeliveredStats) bool { return now.Items[lacking] == 3 })
	labelNamespace(team)
	team.AwaitReported("pager", v1alpha1.NotificationSent, 1)
	platform.ChangeProvider("mine", sharedByTier)
	team.AwaitReported("mine", v1alpha1.NotificationSent, 1)
	wantCalls(t, pager, 1, 1)
}

// If a provider is no longer shared, a pending outbox reports the same status as if the provider had been deleted.
func TestRevokedSharingLooksLikeAMissingProvider(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	labelNamespace(team)
	reported := map[string]string{}
	manager := platform.StartManager(framework.AlsoWatch(team))
	for _, name := range []string{"withdrawn", "deleted"} {
		platform.Provider(name, ok, wrappers.Suspended, sharedByTier)
		full := platform.Namespace + "/" + name
		team.Item(name, wrappers.Notify(full))
		ob := team.OutboxOf(name, full)
		team.EventuallyOutbox(ob.Name, "it is suspended", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderSuspended))
		suspended := metrics.UndeliveredLabels{Namespace: team.Namespace, Priority: "Normal", Reason: string(diagnosis.ObstacleProviderSuspended)}
		manager.EventuallyUnnotified("an item waits for it", func(now metrics.UndeliveredStats) bool { return now.Items[suspended] == 1 })
		if name == "withdrawn" {
			platform.ChangeProvider(name, func(p *v1alpha1.NotificationProvider) { p.Spec.SharedWith = nil })
		} else if err := platform.Client.Delete(t.Context(), platform.NewProvider(name)); err != nil {
			t.Fatal(err)
		}
		ob = team.EventuallyOutbox(ob.Name, "the provider is not found", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderNotFound))
		for _, c := range ob.Status.Conditions {
			reported[name] += c.Type + " " + c.Reason + ": " + strings.ReplaceAll(c.Message, name, "X") + "\n"
		}
	}
	if reported["withdrawn"] != reported["deleted"] || !strings.Contains(reported["deleted"], "must also be shared") {
		t.Errorf("the cases are distinguishable: %q", reported)
	}
}

// Without permission to read namespace labels, as in a namespaced installation, no provider is shared and the item
// reports the cause. Local providers still work.
func TestSharingRequiresPermissionToReadNamespaces(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	labelNamespace(team)
	pager := platform.Provider("pager", ok, sharedByTier)
	chat := platform.Provider("chat", ok, func(p *v1alpha1.NotificationProvider) {
		sandboxes := v1alpha1.SelectorRequirement{Key: tier, Operator: metav1.LabelSelectorOpNotIn, Values: []v1alpha1.LabelValue{"sandbox"}}
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchExpressions: []v1alpha1.SelectorRequirement{sandboxes}}}
	})
	team.Provider("own", ok)
	var denied *wire.Injection
	platform.StartManager(framework.AlsoWatch(team), framework.OnWire(func(w *wire.Wire) {
		denied = w.Inject(wire.Is("list", "namespaces"), 0, wire.FailWith(http.StatusForbidden))
	}))
	team.Item("report", wrappers.Notify("own", platform.Namespace+"/pager", platform.Namespace+"/chat"))
	team.EventuallyOutbox(team.OutboxOf("report", "own").Name, "Sent", framework.Soon, isSent)
	team.EventuallyItem("report", "it reports the cause", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		c := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
		return c != nil && strings.Contains(c.Message, "lacks permission to read namespace labels, so it cannot use providers in other namespaces")
	})
	wantCalls(t, pager, 0, 0)
	wantCalls(t, chat, 0, 0)
	denied.Remove()
	team.AwaitReported("report", v1alpha1.NotificationSent, 3)
}

// While listing namespaces fails, a team's own providers are still notified. The shared provider is notified of the
// completion later.
func TestSharedProviderDoesNotBlockLocalProviders(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	labelNamespace(team)
	pager := platform.Provider("pager", ok, sharedByTier, notifyOnEnd)
	own := team.Provider("own", ok, notifyOnEnd)
	first := platform.StartManager(framework.AlsoWatch(team))
	team.Item("report", wrappers.Notify("own", platform.Namespace+"/pager"))
	team.AwaitReported("report", v1alpha1.NotificationSent, 2)
	first.Stop()

	var failing *wire.Injection
	platform.StartManager(framework.AlsoWatch(team), framework.OnWire(func(w *wire.Wire) {
		failing = w.Inject(wire.Is("list", "namespaces"), 0, wire.FailWith(http.StatusInternalServerError))
	}))
	team.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	team.AwaitCalls(own, 2)
	wantCalls(t, pager, 1, 1)
	failing.Remove()
	team.AwaitCalls(pager, 2)
}

// The receiver's response, its URL and the name of its Secret are visible only in the provider's namespace. The team
// sees only that the delivery failed.
func TestSharedProviderDetailsAreHiddenFromOtherNamespaces(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	labelNamespace(team)
	platform.Provider("rejecting", deliverytest.Always(deliverytest.Response{Status: http.StatusBadRequest, Body: "room 4711 is closed"}), sharedByTier)
	platform.Provider("keyless", ok, wrappers.SignedWith("vault", "whsec"), sharedByTier)
	platform.StartManager(framework.AlsoWatch(team))
	rejecting, keyless := platform.Namespace+"/rejecting", platform.Namespace+"/keyless"
	team.Item("report", wrappers.Notify(rejecting, keyless))
	ended := team.EventuallyOutbox(team.OutboxOf("report", rejecting).Name, "dead-lettered", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.Phase == v1alpha1.OutboxDeadLettered
	})
	if last := ended.Status.LastAttempt; last.HTTPStatus != http.StatusBadRequest || last.Message != "the receiver returned HTTP 400; for details, see the Events in the provider's namespace" {
		t.Errorf("the outbox reports %d %s", last.HTTPStatus, last.Message)
	}
	team.EventuallyOutbox(team.OutboxOf("report", keyless).Name, "no Secret", framework.Soon, framework.HasReason(v1alpha1.ReasonSecretNotFound))
	team.EventuallyEvent(v1alpha1.KindNotificationOutbox, ended.Name, string(v1alpha1.OutboxDeadLettered))
	state := team.State()
	for _, secret := range []string{"room 4711", "vault", "whsec", platform.Gateway.URL("")} {
		if strings.Contains(strings.Split(state, "--- requests to")[0], secret) {
			t.Errorf("the team can read %q:\n%s", secret, state)
		}
	}
	if ev := platform.EventuallyEvent(v1alpha1.KindNotificationProvider, "rejecting", "Refused"); !strings.Contains(ev.Note, "room 4711 is closed") {
		t.Errorf("the Event in the provider's namespace reports %s", ev.Note)
	}
}

// A firewall that rejects one team's content must not block other teams. Once two teams get the same response, the
// provider is paused and its status gives the remedy.
func TestRejectionsInOneNamespaceDoNotPauseASharedProvider(t *testing.T) {
	t.Parallel()
	platform, team, other := framework.New(t), framework.New(t), framework.New(t)
	labelNamespace(team)
	labelNamespace(other)
	platform.Provider("pager", func(call deliverytest.Call) deliverytest.Response {
		if strings.Contains(string(call.Body), "DROP TABLE") {
			return deliverytest.Response{Status: http.StatusForbidden}
		}
		return deliverytest.Response{}
	}, sharedByTier)
	platform.StartManager(framework.AlsoWatch(team), framework.AlsoWatch(other))
	name := platform.Namespace + "/pager"
	bad := func(it *v1alpha1.WorkItem) { it.Spec.Title = "DROP TABLE is slow" }
	team.Item("bad", wrappers.Notify(name), bad)
	isRejected := func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.HTTPStatus == http.StatusForbidden
	}
	ob := team.EventuallyOutbox(team.OutboxOf("bad", name).Name, "rejected", framework.Soon, isRejected)
	if ob.Status.ExcusedSince != nil || ob.Status.NextAttemptTime == nil {
		t.Errorf("the retry deadline is paused: %+v", ob.Status)
	}
	other.Item("good", wrappers.Notify(name))
	other.AwaitReported("good", v1alpha1.NotificationSent, 1)
	if p := providerOf(platform, "pager"); p.Status.Pause != nil {
		t.Errorf("one team has paused the provider: %+v", p.Status.Pause)
	}
	other.Item("bad", wrappers.Notify(name), bad)
	platform.Eventually("rejections for two teams pause the provider", framework.Later, func() error {
		if p := providerOf(platform, "pager"); p.Status.Pause == nil || p.Status.Pause.Reason != "Forbidden" {
			return fmt.Errorf("its status is %+v", p.Status)
		}
		return nil
	})
}

// A platform team breaks a provider that only one team uses. The rejected notifications are sent after the fix.
func TestSharedProviderThatRejectsEverythingLosesNothing(t *testing.T) {
	t.Parallel()
	platform, team := framework.New(t), framework.New(t)
	labelNamespace(team)
	var repaired atomic.Bool
	pager := platform.Provider("pager", func(deliverytest.Call) deliverytest.Response {
		if repaired.Load() {
			return deliverytest.Response{}
		}
		return deliverytest.Response{Status: http.StatusBadRequest}
	}, sharedByTier, wrappers.Retry(time.Hour, 100*time.Millisecond, time.Second))
	items := []string{"first", "second", "third"}
	for _, name := range items {
		team.Item(name, wrappers.Notify(platform.Namespace+"/pager"))
	}
	// The manager starts last, because the rejections must follow each other within the attribution delay.
	platform.StartManager(framework.AlsoWatch(team))
	platform.Eventually("each notification is retried", framework.Later, func() error {
		calls := map[string]int{}
		for _, call := range pager.Calls() {
			calls[call.Key]++
		}
		for key, n := range calls {
			if n < 2 {
				return fmt.Errorf("%s was sent once", key)
			}
		}
		if len(calls) < len(items) {
			return fmt.Errorf("%d of %d were sent", len(calls), len(items))
		}
		return nil
	})
	repaired.Store(true)
	for _, name := range items {
		team.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
}

func providerOf(env *framework.Env, name string) *v1alpha1.NotificationProvider {
	env.T.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, p); err != nil {
		env.T.Fatal(err)
	}
	return p
}

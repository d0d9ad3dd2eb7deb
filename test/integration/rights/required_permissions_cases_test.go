// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package rights

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// notify makes a signed provider, and an item that is to be told there.
func (w *without) notify(answers ...deliverytest.Response) {
	w.T.Helper()
	w.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: "hook"},
		StringData: map[string]string{"whsec": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"},
	})
	w.Provider("ops", deliverytest.Sequence(answers...), wrappers.SignedWith("hook", "whsec"),
		func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute })
	w.Item("report", wrappers.Notify("ops"))
}

// is tells whether the item says of its notification that it is in a phase.
func (w *without) is(phase v1alpha1.NotificationPhase) func() bool {
	return func() bool {
		in := w.GetItem("report").Status.Notifications
		return len(in) == 1 && in[0].Phase == phase
	}
}

// sends: a notification is sent, and its item says so.
func (w *without) sends() {
	w.notify()
	w.breaks(w.is(v1alpha1.NotificationSent))
}

// lend makes a provider in another namespace, and an item that is to be told there.
func (w *without) lend() {
	w.T.Helper()
	w.platform.Provider("ops", deliverytest.Sequence(), func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(w.Namespace),
		}}}
	})
	w.Item("report", wrappers.Notify(w.platform.Namespace+"/ops"))
}

// sendsElsewhere: a notification is sent through a provider that another namespace shares.
func (w *without) sendsElsewhere() {
	w.lend()
	w.breaks(w.is(v1alpha1.NotificationSent))
}

// listsLabelsOnce: the labels of namespaces are not listed again and again.
func (w *without) listsLabelsOnce() {
	w.lend()
	w.listsOnce()
}

// listsOnce: changes are seen without listing everything again.
func (w *without) listsOnce() {
	w.Await("everything is listed again", w.manager.Wire.WaitFor(w.Within(framework.Later), 3, w.matches("list")))
	w.denied.Remove()
	w.Await("a stream of changes", w.manager.Wire.WaitFor(w.Within(framework.Soon), 1, func(r *wire.Request) bool {
		return w.matches("watch")(r) && r.Code == http.StatusOK
	}))
}

// sendsLate: a notification is sent whose provider was not there at first.
func (w *without) sendsLate() {
	w.waits("ops")
	w.Provider("ops", deliverytest.Sequence())
	w.breaks(w.is(v1alpha1.NotificationSent))
}

// waits makes an item whose provider is not there, and returns the name that its outbox will
// have.
func (w *without) waits(provider string) (outbox string) {
	w.T.Helper()
	w.Item("report", wrappers.Notify(provider))
	return w.AwaitReported("report", v1alpha1.NotificationRecorded, 1).Status.Notifications[0].OutboxName
}

// forgets: a notification that never had an outbox ends with its item.
func (w *without) forgets() {
	w.waits("never")
	w.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	w.breaks(w.is(v1alpha1.NotificationSuperseded))
}

// retries: a notification that was refused once is sent in the end.
func (w *without) retries() {
	w.notify(deliverytest.Response{Status: http.StatusTooEarly}, deliverytest.Response{})
	w.breaks(w.is(v1alpha1.NotificationSent))
}

// decides: what was decided is removed from the outbox.
func (w *without) decides() {
	w.notify()
	name := w.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	w.Decide(name, v1alpha1.DecisionReplay, "a try", "anna")
	w.breaks(func() bool { return w.GetOutbox(name).Annotations[v1alpha1.AnnotationDecision] == "" })
}

// collects: an outbox goes when its time is up.
func (w *without) collects() {
	w.notify()
	name := w.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	framework.ChangeStatus(w.Env, &v1alpha1.NotificationOutbox{}, name, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-time.Hour)}
	})
	w.breaks(func() bool { return len(w.Outboxes()) == 0 })
}

// judgesProviders: a provider says whether it can be called.
func (w *without) judgesProviders() {
	w.notify()
	w.breaks(func() bool {
		p := &v1alpha1.NotificationProvider{}
		return w.Client.Get(w.T.Context(), client.ObjectKey{Namespace: w.Namespace, Name: "ops"}, p) == nil && len(p.Status.Conditions) > 0
	})
}

// seesHiddenLeases: an outbox is sent although somebody's Lease without the label has its name.
func (w *without) seesHiddenLeases() {
	name, seconds := w.waits("ops"), int32(framework.MinLease/time.Second)
	w.Create(&coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: name},
		Spec:       coordinationv1.LeaseSpec{LeaseDurationSeconds: &seconds},
	})
	w.Provider("ops", deliverytest.Sequence())
	w.breaks(w.is(v1alpha1.NotificationSent))
}

// tells: Events tell what happened. One that was refused is not tried again.
func (w *without) tells() {
	w.notify()
	kind := map[string]string{"workitem": v1alpha1.KindWorkItem, "dispatcher": v1alpha1.KindNotificationOutbox}[w.part]
	w.breaks(func() bool {
		return slices.ContainsFunc(w.Events(), func(e eventsv1.Event) bool { return e.Regarding.Kind == kind })
	}, func() { w.Item("another", wrappers.Notify("ops")) })
}

// counted tells whether an Event stands for several.
func (w *without) counted() bool {
	return slices.ContainsFunc(w.Events(), func(e eventsv1.Event) bool { return e.Series != nil })
}

// countsRefusals: a decision that is refused twice is one Event.
func (w *without) countsRefusals() {
	w.notify()
	name := w.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	refuse := func() {
		w.manager.Wire.Inject(wire.Is("patch", "notificationoutboxes"), 1, wire.Unreachable())
		w.Decide(name, v1alpha1.DecisionReplay, "a try", "anna")
	}
	refuse()
	w.breaks(w.counted, refuse)
}

// caller asks for passes. The managers' certificates are signed by nobody.
var caller = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// answers: whoever may ask for a pass is answered.
func (w *without) answers() {
	url, token := w.manager.TriggerURL()+"?namespace="+w.Namespace, w.Token("editor")
	w.GrantTrigger("editor")
	answered := func() bool {
		req, err := http.NewRequestWithContext(w.T.Context(), http.MethodPost, url, http.NoBody)
		if err != nil {
			w.T.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+token)
		resp, err := caller.Do(req)
		if err != nil {
			return false
		}
		_ = resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	}
	answered()
	w.breaks(answered)
}

// open opens the page of an item, and returns its link and the seal of its form; ok is false if it does not open.
func (w *without) open() (url, seal string, ok bool) {
	w.T.Helper()
	item := w.GetItem("report")
	keys, err := w.page.ReadKeys()
	if err != nil {
		w.T.Fatal(err)
	}
	grant := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "ops", Since: time.Now()}
	url = w.page.URL + "/a/" + grant.Token(keys)
	resp, err := http.Get(url)
	if err != nil {
		return url, "", false
	}
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	found := regexp.MustCompile(`name="seal" value="([^"]+)"`).FindSubmatch(text)
	if err != nil || found == nil {
		return url, "", false
	}
	return url, string(found[1]), true
}

// shows: a link leads to its item.
func (w *without) shows() {
	w.Item("report")
	shown := func() bool {
		_, _, ok := w.open()
		return ok
	}
	shown()
	w.breaks(shown)
}

// takes: an answer is written.
func (w *without) takes() {
	w.Item("report")
	answered := func() bool {
		url, seal, ok := w.open()
		if !ok {
			return false
		}
		resp, err := http.PostForm(url, map[string][]string{"seal": {seal}, "answer": {"have"}})
		if err != nil {
			return false
		}
		_ = resp.Body.Close()
		return resp.StatusCode == http.StatusOK && w.GetItem("report").Spec.Acknowledgement != nil
	}
	answered()
	w.breaks(answered)
}

// closes: the addresses of all API servers are known, to be closed to providers.
func (w *without) closes() {
	rule := rbacv1.PolicyRule{
		APIGroups: []string{"discovery.k8s.io"}, Resources: []string{"endpointslices"}, ResourceNames: []string{"kubernetes"},
		Verbs: slices.DeleteFunc([]string{"list", "watch"}, func(verb string) bool { return verb == w.verb }),
	}
	w.Token("manager")
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: w.Namespace}, Rules: []rbacv1.PolicyRule{rule}}
	w.Create(role)
	w.BindClusterWide(role.Name, "manager")
	cfg := w.Account(w.Namespace, "manager")
	look := func() (problem error) {
		servers := kube.NewAPIServers(cfg, net.DefaultResolver.LookupNetIP)
		ctx, stop := context.WithCancel(w.T.Context())
		servers.Watch(ctx, clock.RealClock{}, func(_ []netip.AddrPort, err error) {
			problem = err
			stop()
		})
		return problem
	}
	if err := look(); err == nil || !strings.Contains(err.Error(), "forbidden") {
		w.T.Errorf("without the right to %s them it says %v", w.verb, err)
	}
	role.Rules[0].Verbs = []string{"list", "watch"}
	if err := w.Client.Update(w.T.Context(), role); err != nil {
		w.T.Fatal(err)
	}
	w.Eventually("all addresses are known", framework.Soon, look)
}

// leadsOn: the leader renews its Lease, or another one would lead.
func (w *without) leadsOn() {
	var first time.Time
	w.breaks(func() bool {
		var leases coordinationv1.LeaseList
		if err := w.Client.List(w.T.Context(), &leases, client.InNamespace(w.Namespace)); err != nil || len(leases.Items) == 0 {
			return false
		}
		renewed := leases.Items[0].Spec.RenewTime.Time
		if first.IsZero() {
			first = renewed
		}
		return renewed.After(first)
	})
}

// tellsWhoLeads: an Event names the leader. It is told once in each process.
func (w *without) tellsWhoLeads() {
	w.breaks(func() bool {
		var events corev1.EventList
		return w.Client.List(w.T.Context(), &events, client.InNamespace(w.Namespace)) == nil &&
			slices.ContainsFunc(events.Items, func(e corev1.Event) bool { return e.Reason == "LeaderElection" })
	}, func() {
		w.manager.Stop()
		w.BeginManager(framework.Run("workitem"), framework.WithLeaderElection(w.Env))
	})
}

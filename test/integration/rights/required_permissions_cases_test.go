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
func (s *scenario) createNotifyingItem(responses ...deliverytest.Response) {
	s.T.Helper()
	s.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: "hook"},
		StringData: map[string]string{"whsec": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"},
	})
	s.Provider("ops", deliverytest.Sequence(responses...), wrappers.SignedWith("hook", "whsec"),
		func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute })
	s.Item("report", wrappers.Notify("ops"))
}

// is tells whether the item says of its notification that it is in a phase.
func (s *scenario) hasPhase(phase v1alpha1.NotificationPhase) func() bool {
	return func() bool {
		in := s.GetItem("report").Status.Notifications
		return len(in) == 1 && in[0].Phase == phase
	}
}

// sends: a notification is sent, and its item says so.
func (s *scenario) checkDelivery() {
	s.createNotifyingItem()
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// lend makes a provider in another namespace, and an item that is to be told there.
func (s *scenario) createSharedProviderItem() {
	s.T.Helper()
	s.platform.Provider("ops", deliverytest.Sequence(), func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(s.Namespace),
		}}}
	})
	s.Item("report", wrappers.Notify(s.platform.Namespace+"/ops"))
}

// sendsElsewhere: a notification is sent through a provider that another namespace shares.
func (s *scenario) checkSharedDelivery() {
	s.createSharedProviderItem()
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// listsLabelsOnce: the labels of namespaces are not listed again and again.
func (s *scenario) checkNamespaceWatch() {
	s.createSharedProviderItem()
	s.checkWatch()
}

// listsOnce: changes are seen without listing everything again.
func (s *scenario) checkWatch() {
	s.Await("everything is listed again", s.manager.Wire.WaitFor(s.Within(framework.Later), 3, s.matchVerb("list")))
	s.denied.Remove()
	s.Await("a stream of changes", s.manager.Wire.WaitFor(s.Within(framework.Soon), 1, func(r *wire.Request) bool {
		return s.matchVerb("watch")(r) && r.Code == http.StatusOK
	}))
}

// sendsLate: a notification is sent whose provider was not there at first.
func (s *scenario) checkLateProvider() {
	s.createItemWithoutProvider("ops")
	s.Provider("ops", deliverytest.Sequence())
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// waits makes an item whose provider is not there, and returns the name that its outbox will
// have.
func (s *scenario) createItemWithoutProvider(provider string) (outbox string) {
	s.T.Helper()
	s.Item("report", wrappers.Notify(provider))
	return s.AwaitReported("report", v1alpha1.NotificationRecorded, 1).Status.Notifications[0].OutboxName
}

// forgets: a notification that never had an outbox ends with its item.
func (s *scenario) checkDroppedIntent() {
	s.createItemWithoutProvider("never")
	s.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSuperseded))
}

// retries: a notification that was refused once is sent in the end.
func (s *scenario) checkRetry() {
	s.createNotifyingItem(deliverytest.Response{Status: http.StatusTooEarly}, deliverytest.Response{})
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// decides: what was decided is removed from the outbox.
func (s *scenario) checkDecisionRemoval() {
	s.createNotifyingItem()
	name := s.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	s.Decide(name, v1alpha1.DecisionReplay, "a try", "anna")
	s.expectPermissionRequired(func() bool { return s.GetOutbox(name).Annotations[v1alpha1.AnnotationDecision] == "" })
}

// collects: an outbox goes when its time is up.
func (s *scenario) checkGarbageCollection() {
	s.createNotifyingItem()
	name := s.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	framework.ChangeStatus(s.Env, &v1alpha1.NotificationOutbox{}, name, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-time.Hour)}
	})
	s.expectPermissionRequired(func() bool { return len(s.Outboxes()) == 0 })
}

// judgesProviders: a provider says whether it can be called.
func (s *scenario) checkProviderStatus() {
	s.createNotifyingItem()
	s.expectPermissionRequired(func() bool {
		p := &v1alpha1.NotificationProvider{}
		return s.Client.Get(s.T.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "ops"}, p) == nil && len(p.Status.Conditions) > 0
	})
}

// seesHiddenLeases: an outbox is sent although somebody's Lease without the label has its name.
func (s *scenario) checkUnlabelledLease() {
	name, seconds := s.createItemWithoutProvider("ops"), int32(framework.MinLease/time.Second)
	s.Create(&coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: name},
		Spec:       coordinationv1.LeaseSpec{LeaseDurationSeconds: &seconds},
	})
	s.Provider("ops", deliverytest.Sequence())
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// tells: Events tell what happened. One that was refused is not tried again.
func (s *scenario) checkEvents() {
	s.createNotifyingItem()
	kind := map[string]string{"workitem": v1alpha1.KindWorkItem, "dispatcher": v1alpha1.KindNotificationOutbox}[s.part]
	s.expectPermissionRequired(func() bool {
		return slices.ContainsFunc(s.Events(), func(e eventsv1.Event) bool { return e.Regarding.Kind == kind })
	}, func() { s.Item("another", wrappers.Notify("ops")) })
}

// counted tells whether an Event stands for several.
func (s *scenario) hasEventSeries() bool {
	return slices.ContainsFunc(s.Events(), func(e eventsv1.Event) bool { return e.Series != nil })
}

// countsRefusals: a decision that is refused twice is one Event.
func (s *scenario) checkEventSeries() {
	s.createNotifyingItem()
	name := s.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	submitInvalidDecision := func() {
		s.manager.Wire.Inject(wire.Is("patch", "notificationoutboxes"), 1, wire.Unreachable())
		s.Decide(name, v1alpha1.DecisionReplay, "a try", "anna")
	}
	submitInvalidDecision()
	s.expectPermissionRequired(s.hasEventSeries, submitInvalidDecision)
}

// caller asks for passes. The managers' certificates are signed by nobody.
var insecureClient = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// answers: whoever may ask for a pass is answered.
func (s *scenario) checkTrigger() {
	url, token := s.manager.TriggerURL()+"?namespace="+s.Namespace, s.Token("editor")
	s.GrantTrigger("editor")
	succeeds := func() bool {
		req, err := http.NewRequestWithContext(s.T.Context(), http.MethodPost, url, http.NoBody)
		if err != nil {
			s.T.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+token)
		resp, err := insecureClient.Do(req)
		if err != nil {
			return false
		}
		_ = resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	}
	succeeds()
	s.expectPermissionRequired(succeeds)
}

// open opens the page of an item, and returns its link and the seal of its form; ok is false if it does not open.
func (s *scenario) openActionPage() (url, seal string, ok bool) {
	s.T.Helper()
	item := s.GetItem("report")
	keys, err := s.page.ReadKeys()
	if err != nil {
		s.T.Fatal(err)
	}
	grant := signedlink.Grant{Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "ops", Since: time.Now()}
	url = s.page.URL + "/a/" + grant.Token(keys)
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
func (s *scenario) checkActionPage() {
	s.Item("report")
	isShown := func() bool {
		_, _, ok := s.openActionPage()
		return ok
	}
	isShown()
	s.expectPermissionRequired(isShown)
}

// takes: an answer is written.
func (s *scenario) checkAction() {
	s.Item("report")
	succeeds := func() bool {
		url, seal, ok := s.openActionPage()
		if !ok {
			return false
		}
		resp, err := http.PostForm(url, map[string][]string{"seal": {seal}, "answer": {"have"}})
		if err != nil {
			return false
		}
		_ = resp.Body.Close()
		return resp.StatusCode == http.StatusOK && s.GetItem("report").Spec.Acknowledgement != nil
	}
	succeeds()
	s.expectPermissionRequired(succeeds)
}

// closes: the addresses of all API servers are known, to be closed to providers.
func (s *scenario) checkAPIServerAddresses() {
	rule := rbacv1.PolicyRule{
		APIGroups: []string{"discovery.k8s.io"}, Resources: []string{"endpointslices"}, ResourceNames: []string{"kubernetes"},
		Verbs: slices.DeleteFunc([]string{"list", "watch"}, func(verb string) bool { return verb == s.verb }),
	}
	s.Token("manager")
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: s.Namespace}, Rules: []rbacv1.PolicyRule{rule}}
	s.Create(role)
	s.BindClusterWide(role.Name, "manager")
	cfg := s.Account(s.Namespace, "manager")
	discover := func() (watchErr error) {
		servers := kube.NewAPIServers(cfg, net.DefaultResolver.LookupNetIP)
		ctx, stop := context.WithCancel(s.T.Context())
		servers.Watch(ctx, clock.RealClock{}, func(_ []netip.AddrPort, err error) {
			watchErr = err
			stop()
		})
		return watchErr
	}
	if err := discover(); err == nil || !strings.Contains(err.Error(), "forbidden") {
		s.T.Errorf("without the right to %s them it says %v", s.verb, err)
	}
	role.Rules[0].Verbs = []string{"list", "watch"}
	if err := s.Client.Update(s.T.Context(), role); err != nil {
		s.T.Fatal(err)
	}
	s.Eventually("all addresses are known", framework.Soon, discover)
}

// leadsOn: the leader renews its Lease, or another one would lead.
func (s *scenario) checkLeaseRenewal() {
	var first time.Time
	s.expectPermissionRequired(func() bool {
		var leases coordinationv1.LeaseList
		if err := s.Client.List(s.T.Context(), &leases, client.InNamespace(s.Namespace)); err != nil || len(leases.Items) == 0 {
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
func (s *scenario) checkLeaderEvent() {
	s.expectPermissionRequired(func() bool {
		var events corev1.EventList
		return s.Client.List(s.T.Context(), &events, client.InNamespace(s.Namespace)) == nil &&
			slices.ContainsFunc(events.Items, func(e corev1.Event) bool { return e.Reason == "LeaderElection" })
	}, func() {
		s.manager.Stop()
		s.BeginManager(framework.Run("workitem"), framework.WithLeaderElection(s.Env))
	})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package permissions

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
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createNotifyingItem creates a provider with a signing Secret, and an item that notifies it.
func (s *scenario) createNotifyingItem(responses ...deliverytest.Response) {
	s.T.Helper()
	s.Create(&corev1.Secret{
		Namespace: s.Namespace, Name: "hook",
		StringData: map[string]string{"whsec": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"},
	})
	s.Provider("ops", deliverytest.Sequence(responses...), wrappers.SignedWith("hook", "whsec"),
		func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute })
	s.Item("report", wrappers.Notify("ops"))
}

// hasPhase returns a condition that reports whether the item's only notification is in a phase.
func (s *scenario) hasPhase(phase v1alpha1.NotificationPhase) func() bool {
	return func() bool {
		in := s.GetItem("report").Status.Notifications
		return len(in) == 1 && in[0].Phase == phase
	}
}

// checkDelivery checks that a notification is sent and reported in the item's status.
func (s *scenario) checkDelivery() {
	s.createNotifyingItem()
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// createSharedProviderItem creates a shared provider in another namespace, and an item that notifies it.
func (s *scenario) createSharedProviderItem() {
	s.T.Helper()
	s.platform.Provider("ops", deliverytest.Sequence(), func(p *v1alpha1.NotificationProvider) {
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(s.Namespace),
		}}}
	})
	s.Item("report", wrappers.Notify(s.platform.Namespace+"/ops"))
}

// checkSharedDelivery checks that a notification is sent through a provider in another namespace.
func (s *scenario) checkSharedDelivery() {
	s.createSharedProviderItem()
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// checkNamespaceWatch checks that namespace labels are watched instead of being relisted.
func (s *scenario) checkNamespaceWatch() {
	s.createSharedProviderItem()
	s.checkWatch()
}

// checkWatch checks that changes are watched instead of being relisted.
func (s *scenario) checkWatch() {
	s.Await("repeated list requests", s.manager.Wire.WaitFor(s.Within(framework.Later), 3, s.matchVerb("list")))
	s.denied.Remove()
	s.Await("a successful watch", s.manager.Wire.WaitFor(s.Within(framework.Soon), 1, func(r *wire.Request) bool {
		return s.matchVerb("watch")(r) && r.Code == http.StatusOK
	}))
}

// checkLateProvider checks that a notification is sent if its provider is created after the item.
func (s *scenario) checkLateProvider() {
	s.createItemWithoutProvider("ops")
	s.Provider("ops", deliverytest.Sequence())
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// createItemWithoutProvider creates an item whose provider does not exist, and returns the name that its outbox will
// have.
func (s *scenario) createItemWithoutProvider(provider string) (outbox string) {
	s.T.Helper()
	s.Item("report", wrappers.Notify(provider))
	return s.AwaitReported("report", v1alpha1.NotificationRecorded, 1).Status.Notifications[0].OutboxName
}

// checkDroppedIntent checks that a notification without an outbox is superseded when its item is completed.
func (s *scenario) checkDroppedIntent() {
	s.createItemWithoutProvider("never")
	s.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSuperseded))
}

// checkRetry checks that a notification is sent after one rejection.
func (s *scenario) checkRetry() {
	s.createNotifyingItem(deliverytest.Response{Status: http.StatusTooEarly}, deliverytest.Response{})
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// checkDecisionRemoval checks that the annotation of a processed decision is removed from the outbox.
func (s *scenario) checkDecisionRemoval() {
	s.createNotifyingItem()
	name := s.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	s.Decide(name, v1alpha1.DecisionReplay, "a try", "anna")
	s.expectPermissionRequired(func() bool { return s.GetOutbox(name).Annotations[v1alpha1.AnnotationDecision] == "" })
}

// checkGarbageCollection checks that an outbox is deleted when its TTL expires.
func (s *scenario) checkGarbageCollection() {
	s.createNotifyingItem()
	name := s.AwaitReported("report", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	framework.ChangeStatus(s.Env, &v1alpha1.NotificationOutbox{}, name, func(ob *v1alpha1.NotificationOutbox) {
		ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-time.Hour)}
	})
	s.expectPermissionRequired(func() bool { return len(s.Outboxes()) == 0 })
}

// checkProviderStatus checks that a provider gets status conditions.
func (s *scenario) checkProviderStatus() {
	s.createNotifyingItem()
	s.expectPermissionRequired(func() bool {
		p := &v1alpha1.NotificationProvider{}
		return s.Client.Get(s.T.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "ops"}, p) == nil && len(p.Status.Conditions) > 0
	})
}

// checkStatusPatch checks that the status of a trimmed object is written.
func (s *scenario) checkStatusPatch() {
	note := map[string]string{"example.com/note": "foreign"}
	s.Provider("ops", deliverytest.AlwaysStatus(http.StatusBadRequest), func(p *v1alpha1.NotificationProvider) { p.Annotations = note })
	s.Item("report", wrappers.Notify("ops"), func(item *v1alpha1.WorkItem) { item.Annotations = note })
	if s.resource == "notificationoutboxes.workitem.dev/status" { // An outbox is trimmed only once it is finished.
		failed := s.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1).Status.Notifications
		s.Decide(failed[0].OutboxName, v1alpha1.DecisionMarkSent, "it arrived", "anna")
	}
	s.expectPermissionRequired(func() bool {
		return len(s.manager.Wire.Requests(s.matchVerb("patch").And(func(r *wire.Request) bool { return r.Code == http.StatusOK }))) > 0
	})
}

// checkUnlabelledLease checks that an outbox is sent although an unlabelled, and therefore uncached, Lease has its
// name.
func (s *scenario) checkUnlabelledLease() {
	name, seconds := s.createItemWithoutProvider("ops"), int32(framework.MinLease/time.Second)
	s.Create(&coordinationv1.Lease{
		Namespace: s.Namespace, Name: name,
		Spec: coordinationv1.LeaseSpec{LeaseDurationSeconds: &seconds},
	})
	s.Provider("ops", deliverytest.Sequence())
	s.expectPermissionRequired(s.hasPhase(v1alpha1.NotificationSent))
}

// checkEvents checks that Events are recorded. A denied Event is not retried.
func (s *scenario) checkEvents() {
	s.createNotifyingItem()
	kind := map[string]string{"workitem": v1alpha1.KindWorkItem, "dispatcher": v1alpha1.KindNotificationOutbox}[s.part]
	s.expectPermissionRequired(func() bool {
		return slices.ContainsFunc(s.Events(), func(e eventsv1.Event) bool { return e.Regarding.Kind == kind })
	}, func() { s.Item("another", wrappers.Notify("ops")) })
}

// hasEventSeries reports whether any Event has a series.
func (s *scenario) hasEventSeries() bool {
	return slices.ContainsFunc(s.Events(), func(e eventsv1.Event) bool { return e.Series != nil })
}

// checkEventSeries checks that a decision that is rejected twice results in one Event series.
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

// insecureClient sends trigger requests. The managers' certificates are self-signed.
var insecureClient = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// checkTrigger checks that an authorized trigger request succeeds.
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

// openActionPage loads the answer page of an item, and returns its URL and the seal of its form. ok is false if the
// page does not load.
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

// checkActionPage checks that a signed link shows its item.
func (s *scenario) checkActionPage() {
	s.Item("report")
	isShown := func() bool {
		_, _, ok := s.openActionPage()
		return ok
	}
	isShown()
	s.expectPermissionRequired(isShown)
}

// checkAction checks that an action submitted on the page is written to the item.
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

// checkAPIServerAddresses checks that the addresses of all API servers are discovered, so that they can be blocked for
// providers.
func (s *scenario) checkAPIServerAddresses() {
	rule := rbacv1.PolicyRule{
		APIGroups: []string{"discovery.k8s.io"}, Resources: []string{"endpointslices"}, ResourceNames: []string{"kubernetes"},
		Verbs: slices.DeleteFunc([]string{"list", "watch"}, func(verb string) bool { return verb == s.verb }),
	}
	s.Token("manager")
	role := &rbacv1.ClusterRole{Name: s.Namespace, Rules: []rbacv1.PolicyRule{rule}}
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
		s.T.Errorf("without the %s permission got %v, want a forbidden error", s.verb, err)
	}
	role.Rules[0].Verbs = []string{"list", "watch"}
	if err := s.Client.Update(s.T.Context(), role); err != nil {
		s.T.Fatal(err)
	}
	s.Eventually("all addresses are known", framework.Soon, discover)
}

// checkLeaseRenewal checks that the leader renews its Lease. Otherwise it would lose leadership.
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

// checkLeaderEvent checks that an Event names the leader. Each process emits it only once.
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

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/workitem"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestNoIssueStaysOpenUnreported(t *testing.T) {
	t.Parallel()
	g := startGitea(t)
	for name, test := range map[string]func(*testing.T, *gitea){
		"new URL":                            testIssueAtFormerURL,
		"new URL and a second issue":         testReplacedIssueAtFormerURL,
		"unrelated issue, deleted item":      testReplacedIssueOfDeletedItem,
		"deletion during the creation":       testDeletionDuringCreation,
		"deletion and a lost response":       testDeletionDuringLostCreation,
		"retried creation":                   testRetriedCreation,
		"retried creation, deleted item":     testRetriedCreationOfDeletedItem,
		"deletion during the retry":          testDeletionDuringRetry,
		"lost creation at a new URL":         testLostCreationAtNewURL,
		"crash during a replacement":         testCrashDuringReplacement,
		"stranger after a failed first read": testStrangerAfterFailedFirstRead,
		"the same with a deleted item":       testStrangerOfDeletedItemAfterFailedFirstRead,
		"lost replacement":                   testLostReplacement,
		"completion before the retry":        func(t *testing.T, g *gitea) { t.Helper(); testCompletionAfterLostCreation(t, g, false) },
		"completion of a held creation":      func(t *testing.T, g *gitea) { t.Helper(); testCompletionAfterLostCreation(t, g, true) },
		"gateway without reads":              func(t *testing.T, g *gitea) { t.Helper(); testGatewayWithoutReads(t, g, http.StatusForbidden) },
		"such a gateway with an outage":      func(t *testing.T, g *gitea) { t.Helper(); testGatewayWithoutReads(t, g, http.StatusBadGateway) },
		"deletion after a rejection":         testDeletionAfterRejectedCreation,
		"renamed item, new names first":      func(t *testing.T, g *gitea) { t.Helper(); testRenamedItemAndProvider(t, g, true) },
		"renamed item, deletion first":       func(t *testing.T, g *gitea) { t.Helper(); testRenamedItemAndProvider(t, g, false) },
		"deleted item and dormant outbox":    testDeletedClosing,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, g)
		})
	}
}

func (r *repository) readStats() metrics.UndeliveredStats {
	return workitem.NewUndeliveredCollector(client.NewNamespacedClient(r.Client, r.Namespace), clock.RealClock{}).ReadStats()
}

// wantUnresolved checks the metric for the closing of a deleted item's issue.
func (r *repository) wantUnresolved(reason string) {
	r.T.Helper()
	got := r.readStats().Unresolved
	if len(got) != 1 || got[metrics.WaitingLabels{Namespace: r.Namespace, Provider: tracker, Reason: reason}] != 1 {
		r.T.Errorf("the metric has %v, want one issue with the reason %s", got, reason)
	}
}

var abandonCommand = regexp.MustCompile(`outbox resolve (\S+) --mark abandoned`)

// abandonReportedIssue expects the item to report an issue with a text, and follows the advice for one that was closed by hand.
func (r *repository) abandonReportedIssue(text string) {
	r.T.Helper()
	var name string
	r.EventuallyItem(itemName, "reports the issue", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		degraded := framework.Condition(it, v1alpha1.ConditionDegraded)
		command := abandonCommand.FindStringSubmatch(degraded.Message)
		if command == nil || degraded.Reason != v1alpha1.ConditionIncidentUnresolved {
			return false
		}
		name = command[1]
		return strings.Contains(degraded.Message, text)
	})
	r.EventuallyEvent(v1alpha1.KindWorkItem, itemName, v1alpha1.ConditionDegraded)
	series := metrics.DegradedLabels{Namespace: r.Namespace, Reason: v1alpha1.ConditionIncidentUnresolved}
	if got := r.readStats().Degraded; got[series] != 1 {
		r.T.Errorf("the metric has %v, want one item with IncidentUnresolved", got)
	}
	r.EventuallyOutbox(name, "is dormant", framework.Soon, outbox.IsDormant)
	r.Decide(name, v1alpha1.DecisionAbandon, "closed the issue", "ada")
	r.EventuallyItem(itemName, "has no problem", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return !meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionDegraded)
	})
}

// awaitClosing returns the name of the outbox that closes the issue with a number after a deletion. "" stands for no issue.
func (r *repository) awaitClosing(number string) (name string) {
	r.T.Helper()
	r.Eventually("a dormant outbox is for the issue "+number, framework.Soon, func() error {
		all := r.Outboxes()
		for _, ob := range all {
			id, _, _ := strings.Cut(ob.Status.Receipt, "@")
			if ob.Spec.WorkItemRef.Name == itemName && outbox.IsDormant(&ob) && id == number {
				name = ob.Name
				return nil
			}
		}
		return fmt.Errorf("the outboxes are %+v", all)
	})
	return name
}

// deleteAndActivate deletes the item, and waits until the dispatcher has noticed that.
func (r *repository) deleteAndActivate(closings ...string) {
	r.T.Helper()
	r.Await("deleting the item", r.Client.Delete(r.T.Context(), r.GetItem(itemName)))
	for _, name := range closings {
		r.EventuallyOutbox(name, "is activated", framework.Soon, outbox.IsBacklog)
	}
}

// skipActivationDelay restarts the manager after any request in flight has ended.
func (r *repository) skipActivationDelay(m *framework.Manager) {
	r.T.Helper()
	m.Stop()
	r.StartManager(framework.WithClock(framework.OffsetClock{Offset: time.Hour}))
}

func (r *repository) awaitPhase(name string, phase v1alpha1.OutboxPhase) {
	r.T.Helper()
	r.EventuallyOutbox(name, "is "+string(phase), framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.Phase == phase
	})
}

// The report must outlast the outbox of the failed closing, which expires.
func testIssueAtFormerURL(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.openIssue().Stop()
	r.move(nil)
	r.StartManager()
	r.ChangeItem(itemName, complete)
	failed := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	r.awaitDegraded(v1alpha1.ConditionIncidentUnresolved)
	r.Await("deleting the outbox", r.Client.Delete(t.Context(), r.GetOutbox(failed.OutboxName)))
	r.abandonReportedIssue("ticket 1 ")
}

func testReplacedIssueAtFormerURL(t *testing.T, g *gitea) {
	t.Helper()
	old := g.newRepository(t, nil)
	old.openIssue().Stop()
	r := old.move(nil)
	r.StartManager()
	advance(r.Env, escalate, v1alpha1.TransitionEscalated)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
	old.wantIssues("open")
	r.abandonReportedIssue("ticket 1 ")
}

func testReplacedIssueOfDeletedItem(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	unrelated := r.replaceRepository()
	advance(r.Env, escalate, v1alpha1.TransitionEscalated)
	second := r.awaitClosing("2")
	first := r.awaitClosing("1")
	r.deleteAndActivate(first, second)
	r.skipActivationDelay(m)
	r.awaitPhase(second, v1alpha1.OutboxSent)
	r.awaitPhase(first, v1alpha1.OutboxDeadLettered)
	r.wantIssues("open", "closed")
	r.wantUnchanged(unrelated)
	r.wantUnresolved(v1alpha1.ReasonDeadLettered)
}

// firstStatus is the gateway's response to the first read.
func testGatewayWithoutReads(t *testing.T, g *gitea, firstStatus int) {
	t.Helper()
	var wasRead atomic.Bool
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if call.Method != http.MethodGet {
			return forward()
		}
		if !wasRead.Swap(true) {
			return deliverytest.Response{Status: firstStatus}
		}
		return deliverytest.Response{Status: http.StatusForbidden}
	})
	r.openIssue()
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
}

// openUnreadIssue opens an issue whose first read fails. The gateway then responds to reads with readStatus, or forwards them for 200.
func openUnreadIssue(t *testing.T, g *gitea, readStatus *atomic.Int32) (*repository, *framework.Manager) {
	t.Helper()
	readStatus.Store(http.StatusServiceUnavailable)
	r := g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if status := int(readStatus.Load()); call.Method == http.MethodGet && status != http.StatusOK {
			return deliverytest.Response{Status: status}
		}
		return forward()
	})
	m := r.openIssue()
	readStatus.Store(http.StatusOK)
	return r, m
}

// The snooze shows that the issue can be read, and the closing of a deleted item must learn of that.
func testStrangerOfDeletedItemAfterFailedFirstRead(t *testing.T, g *gitea) {
	t.Helper()
	var readStatus atomic.Int32
	r, m := openUnreadIssue(t, g, &readStatus)
	snooze := func(it *v1alpha1.WorkItem) { it.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(24 * time.Hour)) }
	advance(r.Env, snooze, v1alpha1.TransitionCleared)
	closing := r.awaitClosing("1")
	r.EventuallyOutbox(closing, "knows of the read", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return !strings.HasSuffix(ob.Status.TicketIdentity, outcome.UnreadSuffix)
	})
	unrelated := r.replaceRepository()
	readStatus.Store(http.StatusMethodNotAllowed)
	r.deleteAndActivate(closing)
	r.skipActivationDelay(m)
	r.awaitPhase(closing, v1alpha1.OutboxDeadLettered)
	r.wantUnchanged(unrelated)
}

// The escalation shows that the issue can be read, so a later rejection may concern a stranger's.
func testStrangerAfterFailedFirstRead(t *testing.T, g *gitea) {
	t.Helper()
	var readStatus atomic.Int32
	r, _ := openUnreadIssue(t, g, &readStatus)
	advance(r.Env, escalate, v1alpha1.TransitionEscalated)
	unrelated := r.replaceRepository()
	readStatus.Store(http.StatusMethodNotAllowed)
	r.ChangeItem(itemName, complete)
	failed := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionCleared, v1alpha1.NotificationDeadLettered)
	r.wantUnchanged(unrelated)
	r.Decide(failed.OutboxName, v1alpha1.DecisionAbandon, "closed the issue", "ada")
	r.EventuallyItem(itemName, "reports no second issue", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return !meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionDegraded)
	})
}

// Deleting items whose issues were never opened must leave nothing to clean up.
func testDeletionAfterRejectedCreation(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, func(deliverytest.Call, func() deliverytest.Response) deliverytest.Response {
		return deliverytest.Response{Status: http.StatusUnauthorized}
	})
	m := r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	trigger := r.AwaitIntent(itemName, tracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationPending)
	r.EventuallyOutbox(trigger.OutboxName, "is rejected", framework.Soon, framework.HasReason(outcome.ReasonUnauthorized))
	closing := r.awaitClosing("")
	r.EventuallyOutbox(closing, "knows of the rejection", framework.Soon, outbox.HasNoTicket)
	r.Await("deleting the item", r.Client.Delete(t.Context(), r.GetItem(itemName)))
	r.EventuallyOutbox(closing, "is activated", framework.Soon, outbox.IsBacklog)
	r.skipActivationDelay(m)
	r.Eventually("the closing is deleted", framework.Soon, func() error {
		err := r.Client.Get(t.Context(), client.ObjectKey{Namespace: r.Namespace, Name: closing}, &v1alpha1.NotificationOutbox{})
		if !apierrors.IsNotFound(err) {
			return errors.Join(fmt.Errorf("%s may exist", closing), err)
		}
		return nil
	})
}

func testRenamedItemAndProvider(t *testing.T, g *gitea, isNewFirst bool) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	closing := r.awaitDormant(tracker)
	former := &v1alpha1.NotificationProvider{}
	r.Await("reading the provider", r.Client.Get(t.Context(), client.ObjectKey{Namespace: r.Namespace, Name: tracker}, former))
	apply := func() {
		r.Create(&v1alpha1.NotificationProvider{Namespace: r.Namespace, Name: renamedTracker, Spec: former.Spec})
		r.Item("renewal", wrappers.Notify(renamedTracker))
		awaitSent(r.Env, "renewal", v1alpha1.TransitionOverdue)
	}
	elsewhere := &v1alpha1.NotificationProvider{Namespace: r.Namespace, Name: "another-repository", Spec: *former.Spec.DeepCopy()}
	other := g.createRepository(r.Env, r.name+"-other", nil)
	unrelated := other.addUnrelatedIssue()
	other.storeURL()(elsewhere)
	r.Create(elsewhere)

	if isNewFirst {
		apply()
	}
	r.deleteProvider()
	r.deleteAndActivate(closing)
	if !isNewFirst {
		r.EventuallyOutbox(closing, "is blocked", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderNotFound))
		r.wantUnresolved(v1alpha1.ReasonProviderNotFound)
		r.EventuallyEvent(v1alpha1.KindNotificationOutbox, closing, v1alpha1.ConditionIncidentUnresolved)
		apply()
	}
	r.skipActivationDelay(m)
	r.awaitPhase(closing, v1alpha1.OutboxSent)
	r.wantIssues("closed", "open")
	other.wantUnchanged(unrelated)
}

// The control plane of the tests does not empty a deleted namespace.
func testDeletedClosing(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.openIssue()
	closing := r.awaitDormant(tracker)
	r.ChangeProvider(tracker, wrappers.Suspended) // It stands for a provider in another namespace, which remains.
	awaitReadyReason(r.Env, tracker, v1alpha1.ReasonSuspended)
	r.deleteAndActivate(closing)
	before := r.countLostClosings()
	r.Await("deleting the outbox", r.Client.Delete(t.Context(), r.GetOutbox(closing)))
	number := regexp.MustCompile(`\bticket\W+1\b`)
	r.Eventually("the issue is logged", framework.Soon, func() error {
		for line := range strings.Lines(r.Journal.String()) {
			if strings.Contains(line, "deleted before it resolved") && strings.Contains(line, closing) && number.MatchString(line) {
				return nil
			}
		}
		return fmt.Errorf("no line has %s and the issue's number", closing)
	})
	if got := r.countLostClosings(); got <= before {
		t.Errorf("the counter is %v, want more than %v", got, before)
	}
	r.EventuallyEvent(v1alpha1.KindNotificationProvider, tracker, v1alpha1.ConditionIncidentUnresolved)
}

// countLostClosings returns the counter that all managers of the test process share.
func (r *repository) countLostClosings() float64 {
	r.T.Helper()
	registry := prometheus.NewRegistry()
	r.Await("registering the metrics", metrics.Register(registry))
	families, err := registry.Gather()
	r.Await("reading the metrics", err)
	for _, family := range families {
		if family.GetName() == "workitem_deletion_resolves_lost_total" {
			return family.GetMetric()[0].GetCounter().GetValue()
		}
	}
	return 0
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// openIncidents creates the PagerDuty provider "pager" and overdue items, and waits until their incidents are open.
func openIncidents(term *terminal, items ...string) *deliverytest.Endpoint {
	term.T.Helper()
	term.Create(&corev1.Secret{Namespace: term.Namespace, Name: "pager", StringData: map[string]string{"key": "r0uting"}})
	pager := term.Provider("pager", deliverytest.AlwaysStatus(202), func(p *v1alpha1.NotificationProvider) {
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{
			URL: p.Spec.Webhook.URL, RoutingKeyFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "pager", Key: "key"}},
		}
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderPagerDuty, nil
	})
	for _, name := range items {
		term.Item(name, wrappers.Notify("pager"))
	}
	for _, name := range items {
		term.AwaitReported(name, v1alpha1.NotificationSent, 1)
		awaitResolve(term, name, outbox.IsDormant)
	}
	return pager
}

// awaitResolve waits until an item has a resolve that matches, and returns it.
func awaitResolve(term *terminal, item string, matches func(*v1alpha1.NotificationOutbox) bool) (found *v1alpha1.NotificationOutbox) {
	term.T.Helper()
	term.Eventually("the resolve of "+item, framework.Later, func() error {
		for _, ob := range term.Outboxes() {
			found = &ob
			if ob.Spec.WorkItemRef.Name == item && apiutil.IsResolve(found) && matches(found) {
				return nil
			}
		}
		return fmt.Errorf("no resolve of %s matches", item)
	})
	return found
}

func TestUnresolvedIncidentsCanBeReplayedOrAbandoned(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	m := term.StartManager()
	pager := openIncidents(term, "completed", "deleted", "stranded")
	expectOutput := func(line string, wanted ...string) {
		t.Helper()
		output, code := term.run(line)
		for _, want := range wanted {
			if code != 0 || !strings.Contains(output, want) {
				t.Fatalf("%s exited with %d, and should print %q:\n%s", line, code, want, output)
			}
		}
	}
	expectMetric := func(reason string, n int) {
		t.Helper()
		want := map[metrics.WaitingLabels]int{{Namespace: term.Namespace, Provider: "pager", Reason: reason}: n}
		maps.DeleteFunc(want, func(_ metrics.WaitingLabels, n int) bool { return n == 0 })
		m.EventuallyUnnotified(fmt.Sprint("the unresolved incidents are ", want), func(now metrics.UndeliveredStats) bool {
			return now.Unresolved != nil && maps.Equal(now.Unresolved, want)
		})
	}

	pager.SetScript(deliverytest.AlwaysStatus(400))
	expectOutput("kubectl workitem complete completed && kubectl delete workitems.workitem.dev deleted", "deleted")
	completed := awaitResolve(term, "completed", framework.InPhase(v1alpha1.OutboxDeadLettered))
	activated := awaitResolve(term, "deleted", framework.HasReason(v1alpha1.ReasonResolvingAfterDeletion))
	term.SkipUntil(activated.Status.NextAttemptTime.Time)
	deleted := awaitResolve(term, "deleted", framework.InPhase(v1alpha1.OutboxDeadLettered))
	expectMetric(v1alpha1.ReasonDeadLettered, 2)
	expectOutput("kubectl workitem explain completed", "may still be open", apiutil.ReadDedupKey(completed), "outbox replay", "--mark abandoned")
	expectOutput("kubectl workitem outbox list --provider pager --phase Pending,Held,DeadLettered", completed.Name, deleted.Name)

	pager.SetScript(deliverytest.AlwaysStatus(202))
	expectOutput("kubectl workitem outbox replay "+deleted.Name, "replayed")
	expectOutput("kubectl workitem outbox resolve "+completed.Name+" --mark sent --reason closed --yes", "marked as sent")
	awaitResolve(term, "deleted", framework.InPhase(v1alpha1.OutboxSent))
	expectMetric("", 0)

	expectOutput("kubectl delete notificationproviders.workitem.dev pager && kubectl delete workitems.workitem.dev stranded", "deleted")
	stranded := awaitResolve(term, "stranded", framework.HasReason(v1alpha1.ReasonProviderNotFound))
	expectMetric(v1alpha1.ReasonProviderNotFound, 1)
	expectOutput("kubectl workitem outbox resolve "+stranded.Name+" --mark abandoned --reason closed --yes", "abandoned")
	expectMetric("", 0)
}

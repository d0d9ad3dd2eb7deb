// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAdviceAfterAChangeOfTypeEndsWithANotification(t *testing.T) {
	t.Parallel()
	for name, due := range map[string]time.Duration{"overdue": -time.Hour, "reminded": 20 * 24 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			term := openTerminal(t)
			room := openMailRoom(term, "250 ok", wrappers.Suspended)
			room.createItem("renew", due)
			term.OutboxOf("renew", "mail")
			hook := term.Endpoint("hook", deliverytest.None, nil)
			term.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
				p.Spec = v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderWebhook, Webhook: &v1alpha1.WebhookProvider{URL: hook.URL()}}
			})

			condition := awaitProblem(term, "renew", v1alpha1.ReasonFormatMismatch)
			finding := awaitFinding(term, "renew", v1alpha1.ReasonFormatMismatch)
			if !strings.Contains(condition, "snooze the item") || !strings.Contains(finding.Do, "snooze the item") {
				t.Fatalf("got the advice %q and %q, want both to end with a snooze", condition, finding.Do)
			}
			term.expect(finding.Command+" --yes", 0)
			term.expect("kubectl workitem snooze renew --for 1m", 0)
			term.SkipSnooze("renew")
			term.EventuallyItem("renew", "a notification is sent", framework.Later, func(item *v1alpha1.WorkItem) bool {
				return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return in.Phase == v1alpha1.NotificationSent })
			})
			if got := len(hook.Calls()); got != 1 {
				t.Errorf("the webhook got %d requests, want 1", got)
			}
		})
	}
}

func TestAdviceEndsTheWaitOfAFollowUpForADeletedProvider(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("old", nil, func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
	term.Provider("new", nil)
	term.StartManager()
	term.Item("renew", wrappers.Notify("old"))
	term.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	term.ChangeProvider("old", wrappers.Suspended)
	term.expect("kubectl wait --for=jsonpath='{.status.observedGeneration}'=2 --timeout=2m notificationprovider/old", 0)
	term.expect("kubectl workitem complete renew", 0)
	term.AwaitIntent("renew", "old", v1alpha1.TransitionCleared, v1alpha1.NotificationPending)
	term.ChangeItem("renew", func(item *v1alpha1.WorkItem) { item.Spec.Notify[0].ProviderName = "new" })
	term.expect("kubectl delete notificationprovider old", 0)

	finding := awaitFinding(term, "renew", v1alpha1.ReasonProviderNotFound)
	if !strings.Contains(finding.Command, "--mark abandoned") {
		t.Fatalf("got %+v, want the advice to abandon the follow-up", finding)
	}
	term.expect(finding.Command+" --yes", 0)
	term.AwaitIntent("renew", "old", v1alpha1.TransitionCleared, v1alpha1.NotificationSuperseded)
	awaitProblem(term, "renew", "")
}

// awaitFinding waits until explain shows a notification in a state, and returns that finding.
func awaitFinding(term *terminal, item string, state explain.State) (finding explain.Finding) {
	term.T.Helper()
	term.Eventually("explain shows "+string(state), framework.Soon, func() error {
		output, _ := term.run("kubectl workitem explain -o json " + item)
		var explanation explain.Explanation
		if err := json.Unmarshal([]byte(output), &explanation); err != nil {
			return err
		}
		i := slices.IndexFunc(explanation.Findings, func(f explain.Finding) bool { return f.State == state && f.Notification != "" })
		if i < 0 {
			return errors.New("it shows " + output)
		}
		finding = explanation.Findings[i]
		return nil
	})
	return finding
}

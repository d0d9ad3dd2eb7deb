// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createOwnerProvider creates the provider "mail" with the default retry policy. reply answers RCPT.
func createOwnerProvider(env *framework.Env, reply func(address string) string) *mocks.MailServer {
	env.T.Helper()
	server := startMailServer(env.T, mocks.NoTLS, func(s *mocks.MailServer) { s.Recipient = reply })
	createProvider(env, "mail", `type: Email,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, from: work@x.test, to: [ops@x.test], assigneeDomains: [x.test]}`,
		server.Port())
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Retry = v1alpha1.RetryPolicy{}
		p.Spec.LeaseDuration.Duration = time.Hour // No skip ends the claim of a request in flight.
	})
	return server
}

// expectOneMail waits until an item's notification is sent, and checks that only one mailbox has it, once.
func expectOneMail(t *testing.T, env *framework.Env, server *mocks.MailServer, item, mailbox string) {
	t.Helper()
	env.AwaitReported(item, v1alpha1.NotificationSent, 1)
	if got := listMailRecipients(t, server, item); !slices.Equal(got, []string{mailbox}) {
		t.Errorf("%s went to %q, want only %s", item, got, mailbox)
	}
}

func awaitProviderStatus(env *framework.Env, name string, want metav1.ConditionStatus) {
	env.T.Helper()
	env.Eventually("the provider's Ready is "+string(want), framework.Soon, func() error {
		if ready := readyOf(env, name); ready.Status != want {
			return errUnexpected(ready)
		}
		return nil
	})
}

// skipRetries skips every backoff of an item's mail, and returns its finished outbox.
func skipRetries(env *framework.Env, item string) *v1alpha1.NotificationOutbox {
	env.T.Helper()
	name := env.OutboxOf(item, "mail").Name
	var attempts int32
	for {
		ob := env.EventuallyOutbox(name, "the next attempt has ended", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
			return ob.Status.FinishedTime != nil || (ob.Status.Attempts > attempts && hasOutcome(ob))
		})
		if ob.Status.FinishedTime != nil {
			return ob
		}
		attempts = ob.Status.Attempts
		env.Skip(max(ob.Status.NextAttemptTime.Sub(env.Clock.Now()), 0))
	}
}

func TestRecipientFault_DeadDefaultAddressDelaysNoOwner(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	var isFixed atomic.Bool
	server := createOwnerProvider(env, func(address string) string {
		if address == "ops@x.test" && !isFixed.Load() {
			return "550 5.1.1 unknown user"
		}
		return "250 ok"
	})
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Second}}
	})
	first := env.StartManager()
	createAssignedMailItem(env, "item-unassigned", "")
	awaitProviderStatus(env, "mail", metav1.ConditionFalse)

	// The next manager knows the pause only from the status. With its clock, the pause cannot expire during the test.
	first.Stop()
	clk := newSkewedClock(-time.Hour)
	env.StartManager(framework.WithClock(clk))
	for i := range 3 {
		env.Item("item-bob-"+strconv.Itoa(i), wrappers.Notify("mail"), func(it *v1alpha1.WorkItem) {
			it.Spec.Title = it.Name
			it.Spec.Assignee = "bob@x.test"
			it.Spec.DueTime = &metav1.Time{Time: clk.Now().Add(-time.Minute)}
		})
	}
	for i := range 3 {
		expectOneMail(t, env, server, "item-bob-"+strconv.Itoa(i), "bob@x.test")
	}
	if ready := readyOf(env, "mail"); ready.Reason != outcome.ReasonEndpointNotFound {
		t.Errorf("Ready has the reason %s, want the pause to stay", ready.Reason)
	}

	isFixed.Store(true)
	clk.Step(2 * time.Hour)
	env.Skip(0)
	expectOneMail(t, env, server, "item-unassigned", "ops@x.test")
	awaitProviderStatus(env, "mail", metav1.ConditionTrue)
}

func TestRecipientFault_LostDefaultChannelDelaysNoOtherChannel(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	slack := createChannels(env, func(call deliverytest.Call) deliverytest.Response {
		if bytes.Contains(call.Body, []byte(`"channel":"C9"`)) {
			return deliverytest.Response{Body: `{"ok":true,"channel":"C9","ts":"1796115600.000900"}`}
		}
		return deliverytest.Response{Body: `{"ok":false,"error":"not_in_channel"}`}
	})["slack"]
	env.ChangeProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Retry.MaxBackoff.Duration = time.Hour
		p.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: 5 * time.Minute}}
		p.Spec.Recipients = map[string]v1alpha1.Recipient{"payments": "C9", "ada": "U0614TZR7", "ops": "C1"}
	})
	env.StartManager()
	create := func(name, assignee string, priority v1alpha1.WorkItemPriority) string {
		env.Item(name, wrappers.Notify("slack"), func(it *v1alpha1.WorkItem) {
			it.Spec.Assignee = assignee
			it.Spec.Priority = priority
		})
		return env.OutboxOf(name, "slack").Name
	}
	create("unassigned", "", v1alpha1.PriorityCritical)
	awaitProviderStatus(env, "slack", metav1.ConditionFalse)

	grouped := create("grouped", "payments", v1alpha1.PriorityNormal)
	for _, assignee := range []string{"ada", "ops"} { // Both post to the default channel.
		name := create(assignee, assignee, v1alpha1.PriorityCritical)
		env.EventuallyOutbox(name, "it waits", framework.Soon, framework.HasReason(v1alpha1.ReasonProviderNotReady))
	}
	create("urgent", "payments", v1alpha1.PriorityCritical)
	env.AwaitReported("urgent", v1alpha1.NotificationSent, 1)
	if n := len(slack.Calls()); n != 2 {
		t.Errorf("got %d requests, want the rejected and the urgent one, while %s waits for its group", n, grouped)
	}
}

func TestRecipientFault_OnlyALastingFailureIsRerouted(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for name, tc := range map[string]struct {
		reply           string
		lasts, deadline time.Duration
		mailbox         string
		notBefore       time.Duration
	}{
		"greylisting":        {"450 4.2.0 greylisted", 5 * time.Minute, day, "ada@x.test", 0},
		"unknown user":       {"550 5.1.1 unknown user", day, day, "ops@x.test", 0},
		"full mailbox":       {"452 4.2.2 mailbox full", day, day, "ops@x.test", time.Hour},
		"unverified address": {"450 4.1.1 unverified address", day, 10 * time.Minute, "ops@x.test", 5 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			end := env.Clock.Now().Add(tc.lasts)
			server := createOwnerProvider(env, func(address string) string {
				if address == "ada@x.test" && env.Clock.Now().Before(end) {
					return tc.reply
				}
				return "250 ok"
			})
			env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Retry.Deadline.Duration = tc.deadline })
			env.StartManager()
			createAssignedMailItem(env, "item-owned", "ada@x.test")
			st := skipRetries(env, "item-owned").Status
			if st.Phase != v1alpha1.OutboxSent {
				t.Fatalf("the outbox is %s, want Sent", st.Phase)
			}
			expectOneMail(t, env, server, "item-owned", tc.mailbox)
			env.EventuallyItem("item-owned", "it names only an owner who was not reached", framework.Soon, func(it *v1alpha1.WorkItem) bool {
				problem := meta.FindStatusCondition(it.Status.Conditions, v1alpha1.ConditionDegraded)
				if tc.mailbox == it.Spec.Assignee {
					return problem == nil
				}
				return problem != nil && strings.Contains(problem.Message, it.Spec.Assignee)
			})
			if took := st.SentTime.Sub(st.FirstAttemptTime.Time); took < tc.notBefore {
				t.Errorf("the mail was sent after %s, want at least %s", took, tc.notBefore)
			}
		})
	}
}

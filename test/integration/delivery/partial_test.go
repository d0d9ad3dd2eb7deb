// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"bytes"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createMailProvider creates the provider "mail" with the recipients ada and bob.
func createMailProvider(env *framework.Env, replyForBob func() string) *mocks.MailServer {
	env.T.Helper()
	server := startMailServer(env.T, mocks.NoTLS, func(s *mocks.MailServer) {
		s.Recipient = func(address string) string {
			if address == "bob@x.test" {
				return replyForBob()
			}
			return "250 ok"
		}
	})
	createProvider(env, "mail", `type: Email, onEnd: Tell,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, from: work@x.test, to: [ada@x.test, bob@x.test]}`, server.Port())
	return server
}

func TestEmail_OnlyDeferredRecipientsAreRetriedAcrossARestart(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	var released atomic.Bool
	server := createMailProvider(env, func() string {
		if released.Load() {
			return "250 ok"
		}
		return "450 4.2.0 greylisted"
	})
	first := env.StartManager(framework.WithGracePeriod(framework.Soon)) // A cancelled attempt would be ambiguous.
	env.Item("renew", wrappers.Notify("mail"))
	env.EventuallyOutbox(env.OutboxOf("renew", "mail").Name, "bob is retried", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return len(ob.Status.History) >= 2
	})
	if c := framework.Condition(env.GetItem("renew"), v1alpha1.ConditionNotified); c.Status != metav1.ConditionFalse {
		t.Errorf("Notified is %+v while a recipient is deferred", c)
	}
	env.EventuallyEvent(v1alpha1.KindNotificationProvider, "mail", "RecipientsDeferred")

	first.Stop()
	env.ShortenClaims(first.Identity, time.Second) // The handover omits a claim if the cache is behind.
	released.Store(true)
	env.StartManager()
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if n := server.CountCommands("RCPT TO:<ada@x.test>"); n != 1 {
		t.Errorf("ada received %d copies, want 1", n)
	}
	if mails := server.Mails(); len(mails) != 2 || !bytes.Equal(mails[0], mails[1]) {
		t.Errorf("want two identical messages, got %q", mails)
	}
}

func TestEmail_RejectedRecipientIsReportedAndReplayedAlone(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	server := createMailProvider(env, func() string { return "550 5.1.1 unknown user" })
	env.StartManager()
	env.Item("renew", wrappers.Notify("mail"))
	item := env.AwaitReported("renew", v1alpha1.NotificationDeadLettered, 1)
	if reason := item.Status.Notifications[0].Reason; reason != "PartiallyDelivered" {
		t.Errorf("the reason is %s", reason)
	}
	event := env.EventuallyEvent(v1alpha1.KindNotificationProvider, "mail", "PartiallyDelivered")
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "bob@x.test: 550") {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}

	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) { p.Spec.Email.To[1] = "robert@x.test" })
	env.Eventually("the manager observed the new address", framework.Soon, func() error {
		if c := readyOf(env, "mail"); c.ObservedGeneration != 2 {
			return errUnexpected(c)
		}
		return nil
	})
	env.Decide(item.Status.Notifications[0].OutboxName, v1alpha1.DecisionReplay, "address fixed", "ada")
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	if server.CountCommands("RCPT TO:<ada@x.test>") != 1 || server.CountCommands("RCPT TO:<robert@x.test>") != 1 {
		t.Errorf("want one copy each for ada and robert, got %q", server.Commands())
	}
}

func TestEmail_PartialDeliveryIsFollowedByCleared(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	server := createMailProvider(env, func() string { return "550 5.1.1 unknown user" })
	env.StartManager()
	env.Item("renew", wrappers.Notify("mail"))
	env.AwaitReported("renew", v1alpha1.NotificationDeadLettered, 1)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.AwaitReported("renew", v1alpha1.NotificationDeadLettered, 2)
	if mails := server.Mails(); len(mails) != 2 || !bytes.Contains(mails[1], []byte("In-Reply-To:")) {
		t.Errorf("want the completion in the thread of the first message, got %q", mails)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestUpgradeAndRollbackRepeatNoPartlyDeliveredReminder(t *testing.T) {
	t.Parallel()
	const dueIn = 25 * 24 * time.Hour
	released := launch.Options{Name: "released", Binary: buildManager(t, previousRelease)}
	env := framework.New(t)
	server := createListWithADeadAddress(t, env)
	env.Provider("accepting", nil)
	for _, name := range []string{"moved", "unmoved"} {
		env.Item(name, wrappers.Notify("list"), wrappers.DueIn(dueIn), func(item *v1alpha1.WorkItem) {
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}}
		})
	}
	// A reminder waits for a second after a move. An item that becomes due later shows that the manager has had that time.
	expectNoNewMail := func(step string) {
		t.Helper()
		const want = 2
		env.Item(step, wrappers.Notify("accepting"), wrappers.DueIn(3*time.Second))
		env.AwaitReported(step, v1alpha1.NotificationSent, 1)
		recorded := len(env.GetItem("moved").Status.Notifications) + len(env.GetItem("unmoved").Status.Notifications)
		if got := len(server.Mails()); got != want || recorded != want {
			t.Fatalf("%s: got %d mails and %d notifications, want %d", step, got, recorded, want)
		}
	}

	manager := env.StartProcessWith(released)
	env.AwaitReported("moved", v1alpha1.NotificationDeadLettered, 1)
	env.AwaitReported("unmoved", v1alpha1.NotificationDeadLettered, 1)
	env.Await("stopping the release", manager.Stop())

	manager = env.StartProcessWith(launch.Options{Name: "current"})
	expectNoNewMail("upgrade")
	env.ChangeItem("moved", wrappers.DueIn(dueIn+time.Hour))
	expectNoNewMail("move")
	env.Await("stopping this version", manager.Stop())

	released.Name = "rolled-back"
	env.StartProcessWith(released)
	expectNoNewMail("rollback")
}

// createListWithADeadAddress creates the provider "list", whose server accepts one of its two addresses.
func createListWithADeadAddress(t *testing.T, env *framework.Env) *mocks.MailServer {
	t.Helper()
	server, err := mocks.StartMailServer(t.Context(), mocks.NoTLS, func(s *mocks.MailServer) {
		s.Recipient = func(address string) string {
			if address == "gone@x.test" {
				return "550 5.1.1 User unknown"
			}
			return "250 ok"
		}
	})
	env.Await("starting the mail server", err)
	t.Cleanup(server.Close)
	provider := env.NewProvider("list")
	provider.Spec.Type = v1alpha1.ProviderEmail
	provider.Spec.Webhook = nil
	provider.Spec.Email = &v1alpha1.EmailProvider{
		Host: "127.0.0.1", Port: server.Port(), From: "work@x.test", To: []v1alpha1.EmailAddress{"ops@x.test", "gone@x.test"},
		TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS},
	}
	env.Create(provider)
	return server
}

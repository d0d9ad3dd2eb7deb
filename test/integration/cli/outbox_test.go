// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// rejectOnce permanently rejects the first attempt of each notification, and accepts a replay.
var rejectOnce = deliverytest.Sequence(deliverytest.Response{Status: 400, Body: "channel is archived"}, deliverytest.Response{})

// createDeadLetter creates an item whose only notification is dead-lettered, and returns the name of the outbox.
func createDeadLetter(term *terminal) string {
	term.T.Helper()
	term.Provider("ops-webhook", rejectOnce, wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	term.StartManager()
	term.Item("renew-ingress-certificate", wrappers.Notify("ops-webhook"))
	return term.AwaitReported("renew-ingress-certificate", v1alpha1.NotificationDeadLettered, 1).Status.Notifications[0].OutboxName
}

func TestOutboxList(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	createDeadLetter(term)
	term.Provider("pager", deliverytest.AlwaysStatus(500), wrappers.HoldAmbiguous)
	term.Provider("chat", nil)
	term.Provider("archive", nil, wrappers.Suspended)
	term.Item("rotate-database-password", wrappers.Notify("pager", "chat", "archive"))
	for provider, phase := range map[string]v1alpha1.OutboxPhase{
		"pager": v1alpha1.OutboxHeld, "chat": v1alpha1.OutboxSent, "archive": v1alpha1.OutboxPending,
	} {
		term.EventuallyOutbox(term.OutboxOf("rotate-database-password", provider).Name, string(phase), framework.Soon, framework.InPhase(phase))
	}

	term.record("kubectl workitem outbox list")
	term.record("kubectl workitem outbox list renew-ingress-certificate -o wide")
	term.checkGolden("outbox-list")

	term.transcript.Reset()
	for _, format := range []string{"name", "json", "yaml"} {
		term.record("kubectl workitem outbox list renew-ingress-certificate -o " + format)
	}
	term.checkGolden("formats/outbox-list")
}

func TestOutboxReplay(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	name := createDeadLetter(term)
	term.record("kubectl workitem outbox replay " + name + ` --reason "the channel is open again"`)
	term.AwaitReported("renew-ingress-certificate", v1alpha1.NotificationSent, 1)
	term.record("kubectl workitem outbox list")
	term.record("kubectl workitem outbox replay " + name)
	term.checkGolden("outbox-replay")
	if ob := term.GetOutbox(name); ob.Status.Decision == nil || ob.Status.Decision.By == "" || ob.Status.Attempts != 2 {
		t.Errorf("the outbox is %+v", ob.Status)
	}
}

func TestOutboxResolve(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	name := createDeadLetter(term)
	term.record("kubectl workitem outbox resolve " + name + " --mark sent")
	term.record("kubectl workitem outbox resolve " + name + ` --mark sent --reason "notified by phone" --yes`)
	term.record("kubectl workitem outbox resolve " + name + ` --mark abandoned --reason "not needed" --yes`)
	term.checkGolden("outbox-resolve")
}

func TestProviderTest(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	provider := term.Provider("ops-webhook", deliverytest.Sequence(deliverytest.Response{}), wrappers.KeyedIdempotency(v1alpha1.DialectIETF))
	term.placeholders["hooks.example.com"] = strings.TrimPrefix(term.Gateway.URL(""), "http://")
	term.record("kubectl workitem provider test ops-webhook --dry-run")
	term.record("kubectl workitem provider test ops-webhook")
	term.record("kubectl workitem provider test ops-webhook --allow-provider-cidr 127.0.0.1/32")
	term.checkGolden("provider-test")
	if n := len(provider.Calls()); n != 1 {
		t.Errorf("the provider received %d requests, want 1", n)
	}
}

func TestProviderCreate(t *testing.T) {
	t.Parallel()
	for service, flags := range map[string]string{
		"slack": "", "teams": "", "pagerduty": " --region EU", "webhook": "",
		"email": " --host smtp.example.com --from work@example.com --to ops@example.com --user work",
	} {
		t.Run(service, func(t *testing.T) {
			t.Parallel()
			term := openTerminal(t)
			credential := "https://hooks.example.com/s3cret"
			if service == "pagerduty" {
				credential = "0123456789abcdef0123456789abcdef"
			}
			if err := os.WriteFile(filepath.Join(term.dir, "credential"), []byte(credential+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
			term.record("kubectl workitem provider create " + service + " my-" + service + flags + " < credential")
			term.checkGolden("provider-create-" + service)
			again := "kubectl workitem provider create " + service + " other" + flags + " --dry-run=server < credential && kubectl get np other"
			if output, code := term.run(again); code != 1 || !strings.Contains(output, "other created (server dry run)") {
				t.Errorf("unexpected dry run output (exit code %d):\n%s", code, output)
			}
		})
	}
}

func TestOutboxReplayAcceptsAWorkItem(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	name := createDeadLetter(term)
	term.expect("kubectl workitem outbox replay renew-ingress-certificate", 0, name+" replayed and sent")
	term.expect("kubectl workitem outbox replay renew-ingress-certificate", 1, "has no notification that is Held, DeadLettered")
}

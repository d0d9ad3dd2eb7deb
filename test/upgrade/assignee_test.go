// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The second release ignores email.assigneeDomains. One outbox is pending at the rollback, and the other is created after it.
func TestRollbackSendsTheAssigneesEmailToTheDefaultAddress(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
	env := framework.New(t)
	server, err := channels.StartMailServer(t.Context(), channels.NoTLS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	env.Create(env.NewProvider("mail", wrappers.LeaseDuration(time.Minute), func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook, p.Spec.Email = v1alpha1.ProviderEmail, nil, &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: server.Port(), TLS: &v1alpha1.EmailTLS{Mode: v1alpha1.EmailNoTLS},
			From: "work@x.test", To: []v1alpha1.EmailAddress{"ops@x.test"}, AssigneeDomains: []v1alpha1.EmailDomain{"x.test"},
		}
	}))
	assign := func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada@x.test" }
	current := env.StartManager(framework.Run(options.WorkItem))
	env.Item("before", wrappers.Notify("mail"), assign)
	env.OutboxOf("before", "mail")
	current.Stop()

	env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})
	env.Item("after", wrappers.Notify("mail"), assign)
	env.AwaitReported("before", v1alpha1.NotificationSent, 1)
	env.AwaitReported("after", v1alpha1.NotificationSent, 1)
	if len(server.Mails()) != 2 || server.CountCommands("RCPT TO:<ops@x.test>") != 2 {
		t.Errorf("want two messages to the default address, got %q", server.Commands())
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func testLostAccess(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, func(call deliverytest.Call, _ func() deliverytest.Response) deliverytest.Response {
		call.Query = "sudo=" + bot // The token's own user owns the repository, and cannot lose it.
		return g.forward(call)
	})
	collaborators := r.path() + "/collaborators/"
	canWrite := map[string]any{"permission": "write"}
	g.write(t, http.MethodPut, collaborators+bot, canWrite)
	g.write(t, http.MethodPut, collaborators+watcher, canWrite)
	g.write(t, http.MethodPatch, r.path(), map[string]any{"private": true})
	g.write(t, http.MethodPut, r.path()+"/subscription?sudo="+watcher, nil)
	r.StartManager()
	for _, name := range []string{"missed", "finished"} {
		r.Item(name, remindAndEscalate(tracker))
		awaitSent(r.Env, name, v1alpha1.TransitionReminder)
	}

	g.write(t, http.MethodDelete, collaborators+bot, nil)
	r.ChangeItem("missed", makeOverdue)
	r.ChangeItem("finished", complete)
	if message := r.awaitPause(outcome.ReasonEndpointNotFound); !strings.Contains(message, "access") {
		t.Errorf("the provider reports %q, want it to mention the token's access", message)
	}
	r.Item("new", wrappers.Notify(tracker))
	r.AwaitIntent("new", tracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationPending)

	g.write(t, http.MethodPut, collaborators+bot, canWrite)
	r.awaitMail("#1 Reminder", "#1 Overdue", "#2 Reminder", "#2 closed #2", "#2 Completed", "#3 Overdue")
	r.wantIssues("open", "closed", "open")
	awaitReadyReason(r.Env, tracker, v1alpha1.ReasonReconciled)
}

func testBrowserURL(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.Endpoint("acme/"+r.name, deliverytest.None, g.forward)
	r.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) { p.Spec.Ticket.URL = r.Gateway.URL("/acme/" + r.name) })
	r.StartManager()
	r.Item(itemName, wrappers.Notify(tracker))
	if message := r.awaitPause(outcome.ReasonEndpointNotFound); !strings.Contains(message, r.apiURL()) {
		t.Errorf("the provider reports %q, want it to name %s", message, r.apiURL())
	}
	r.ChangeProvider(tracker, r.setURL)
	r.awaitMail("#1 Overdue")
}

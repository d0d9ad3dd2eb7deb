// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"encoding/json"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// services are the receivers of the recorded providers. Until a script is set, they accept everything.
type services struct {
	// endpoints has the HTTP receivers by provider name.
	endpoints map[string]*deliverytest.Endpoint
	// updates has the endpoints at which providers change a ticket or a message.
	updates   map[string]*deliverytest.Endpoint
	mail      *channels.MailServer
	mailPort  int32
	tracker   issueTracker
	workspace *channels.Workspace
	slackAPI  string
	// mailReplies has the mail server's reply for each address that it does not accept.
	mailReplies sync.Map
}

// startServices starts the receivers and creates the Secret with their credentials.
func startServices(env *framework.Env) *services {
	env.T.Helper()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		env.T.Fatal(err)
	}
	env.T.Cleanup(server.Close)
	scripts := map[string]deliverytest.Script{
		"missing":        nil,
		"slack":          deliverytest.Always(deliverytest.Response{Body: "ok"}),
		groupingProvider: deliverytest.Always(deliverytest.Response{Body: "ok"}),
		"teams":          deliverytest.AlwaysStatus(http.StatusAccepted),
		"pager":          deliverytest.Always(deliverytest.Response{Status: http.StatusAccepted, Body: `{"status":"success"}`}),
	}
	for name := range receivers() {
		scripts[name] = nil
	}
	s := &services{endpoints: map[string]*deliverytest.Endpoint{}}
	for name, script := range scripts {
		s.endpoints[name] = server.Endpoint("/"+name, deliverytest.None, script)
	}
	s.startUpdatableReceivers(server)
	s.mail, err = channels.StartMailServer(env.T.Context(), channels.NoTLS, func(m *channels.MailServer) { m.Recipient = s.replyToRecipient })
	if err != nil {
		env.T.Fatal(err)
	}
	env.T.Cleanup(s.mail.Close)
	_, address, _ := strings.Cut(s.mail.Target().URL, "://")
	s.mailPort = int32(netip.MustParseAddrPort(address).Port())
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "services",
		StringData: map[string]string{
			"slack": s.endpoints["slack"].URL(), "teams": s.endpoints["teams"].URL(), "pager": "r0uting",
			groupingProvider: s.endpoints[groupingProvider].URL(), "token": channels.Token,
		},
	})
	return s
}

func (s *services) replyToRecipient(address string) string {
	if reply, isSet := s.mailReplies.Load(address); isSet {
		return reply.(string)
	}
	return "250 2.0.0 fine"
}

// startUpdatableReceivers adds the receivers of ticketProvider, commentingProvider and editingProvider.
func (s *services) startUpdatableReceivers(server *deliverytest.Server) {
	now := time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
	s.workspace = &channels.Workspace{Channels: []*channels.Channel{{ID: "C0OPS", Name: "ops"}}, Now: func() time.Time {
		now = now.Add(time.Hour) // Slack's rate limit never applies.
		return now
	}}
	s.slackAPI = server.URL() + "/api/"
	s.endpoints[editingProvider] = server.Endpoint("/api/chat.postMessage", deliverytest.None, s.workspace.PostMessage)
	s.updates = map[string]*deliverytest.Endpoint{
		editingProvider: server.Endpoint("/api/chat.update", deliverytest.None, s.workspace.Update),
	}
	// The providers share the tracker. Each has its own path, so that their requests are counted separately.
	for provider, path := range map[string]string{ticketProvider: "/issues", commentingProvider: "/commented-issues"} {
		s.endpoints[provider] = server.Endpoint(path, deliverytest.None, s.tracker.create)
		s.updates[provider] = server.Endpoint(path+"/*", deliverytest.None, s.tracker.update)
		s.tracker.serveComments(server, path)
	}
}

// redirect points a recorded provider at its receiver. Other objects are left unchanged.
func (s *services) redirect(t *testing.T, obj *unstructured.Unstructured) {
	t.Helper()
	var err error
	switch kind, _, _ := unstructured.NestedString(obj.Object, "spec", "type"); kind {
	case string(v1alpha1.ProviderWebhook):
		err = unstructured.SetNestedField(obj.Object, s.endpoints[obj.GetName()].URL(), "spec", "webhook", "url")
	case string(v1alpha1.ProviderPagerDuty):
		err = unstructured.SetNestedField(obj.Object, s.endpoints[obj.GetName()].URL(), "spec", "pagerDuty", "url")
	case string(v1alpha1.ProviderTicket):
		err = unstructured.SetNestedField(obj.Object, s.endpoints[obj.GetName()].URL(), "spec", "ticket", "url")
	case string(v1alpha1.ProviderSlack):
		if obj.GetName() == editingProvider { // The others read their URL from the Secret.
			err = unstructured.SetNestedField(obj.Object, s.slackAPI, "spec", "slack", "apiURL")
		}
	case string(v1alpha1.ProviderEmail):
		err = unstructured.SetNestedField(obj.Object, int64(s.mailPort), "spec", "email", "port")
	}
	if err != nil {
		t.Fatal(err)
	}
}

// listReceived returns the sorted keys that each HTTP receiver got. Only webhooks transmit the key, so for other
// types only the number of entries has a meaning. A grouped message counts once for each item that it names.
func (s *services) listReceived() map[string][]string {
	received := map[string][]string{}
	for name, endpoint := range s.endpoints {
		calls := endpoint.Calls()
		if updates := s.updates[name]; updates != nil {
			calls = append(calls, slices.DeleteFunc(updates.Calls(), isRead)...)
		}
		var keys []string
		for _, call := range calls {
			if name == groupingProvider {
				keys = append(keys, channels.ListNamed(call.Body, name+"-")...)
			} else {
				keys = append(keys, call.Key)
			}
		}
		slices.Sort(keys)
		received[name] = keys
	}
	return received
}

// checkReceived fails the test unless each webhook received exactly the notifications with these sorted keys, and each
// other provider the same number of notifications.
func (s *services) checkReceived(t *testing.T, want map[string][]string) {
	t.Helper()
	otherTypes := append([]string{groupingProvider, ticketProvider, commentingProvider, editingProvider}, channelProviders...)
	for name, keys := range s.listReceived() {
		isWebhook := !slices.Contains(otherTypes, name)
		if len(keys) != len(want[name]) || (isWebhook && !slices.Equal(keys, want[name])) {
			t.Errorf("provider %s received %q, want %q", name, keys, want[name])
		}
	}
	if got := len(s.mail.Mails()); got != len(want["mail"]) {
		t.Errorf("provider mail received %d messages, want %q", got, want["mail"])
	}
}

// countIncidents counts how often each incident was opened and resolved.
func countIncidents(t *testing.T, pager *deliverytest.Endpoint) (opened, resolved map[string]int) {
	t.Helper()
	opened, resolved = map[string]int{}, map[string]int{}
	for _, call := range pager.Calls() {
		var event struct {
			Action string `json:"event_action"`
			Key    string `json:"dedup_key"`
		}
		if err := json.Unmarshal(call.Body, &event); err != nil {
			t.Fatal(err)
		}
		switch event.Action {
		case "trigger":
			opened[event.Key]++
		case "resolve":
			resolved[event.Key]++
		}
	}
	return opened, resolved
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// groupMessage is a request that a groupReceiver got.
type groupMessage struct {
	Channel string `json:"channel"`
	Thread  string `json:"thread_ts"`
	// id is the timestamp of a Slack message, or the Message-ID of an email.
	id   string
	body string
	// items are the names of the items in the body.
	items      []string
	isAccepted bool
}

func (m groupMessage) isGroup() bool { return len(m.items) > 1 }

// String implements fmt.Stringer.
func (m groupMessage) String() string {
	return fmt.Sprintf("\n  %v channel=%q thread=%q accepted=%t", m.items, m.Channel, m.Thread, m.isAccepted)
}

// groupScript returns the response to a message. The zero response accepts it.
type groupScript func(groupMessage) deliverytest.Response

// respondToGroups gives the responses to the first grouped messages in turn, and accepts all other messages.
func respondToGroups(responses ...deliverytest.Response) groupScript {
	return func(m groupMessage) (response deliverytest.Response) {
		if m.isGroup() && len(responses) > 0 {
			response, responses = responses[0], responses[1:]
		}
		return response
	}
}

// groupReceiver is a mock Slack, Teams or SMTP service that records which items each message names.
type groupReceiver struct {
	// smtp is the server of an Email provider.
	smtp *mocks.MailServer
	// deferBob makes the SMTP server defer the second recipient once.
	deferBob atomic.Bool

	mu       sync.Mutex
	script   groupScript
	messages []groupMessage
}

// serve starts the service of a provider type, and returns the change that points a provider at it.
func (r *groupReceiver) serve(env *framework.Env, kind v1alpha1.ProviderType) wrappers.ProviderChange {
	env.T.Helper()
	teams := env.Endpoint("teams", deliverytest.None, r.receiveRequest)
	env.Endpoint("slack/chat.postMessage", deliverytest.None, r.receiveRequest)
	createCredentials(env, map[string]string{"token": mocks.Token, "url": teams.URL()})
	from := func(key string) v1alpha1.SecretSource {
		return v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "credentials", Key: key}}
	}
	var spec v1alpha1.NotificationProviderSpec
	if kind == v1alpha1.ProviderSlack {
		spec.Slack = &v1alpha1.SlackProvider{TokenFrom: new(from("token")), Channel: "C1", APIURL: env.Gateway.URL("/slack/")}
	}
	if kind == v1alpha1.ProviderMicrosoftTeams {
		spec.MicrosoftTeams = &v1alpha1.MicrosoftTeamsProvider{URLFrom: from("url")}
	}
	if kind == v1alpha1.ProviderEmail {
		r.smtp = startMailServer(env.T, mocks.NoTLS, func(s *mocks.MailServer) {
			s.MessageReply, s.Recipient = r.receiveMail, r.checkRecipient
		})
		spec.Email = &v1alpha1.EmailProvider{
			Host: "127.0.0.1", Port: r.smtp.Port(), TLS: &v1alpha1.EmailTLS{Mode: mocks.NoTLS},
			From: "work@x.test", To: []v1alpha1.EmailAddress{"ada@x.test", "bob@x.test"},
		}
	}
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = kind, nil
		p.Spec.Slack, p.Spec.MicrosoftTeams, p.Spec.Email = spec.Slack, spec.MicrosoftTeams, spec.Email
	}
}

// setScript replaces the script. It is called for one message at a time.
func (r *groupReceiver) setScript(script groupScript) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.script = script
}

func (r *groupReceiver) recordMessage(m groupMessage) (response deliverytest.Response) {
	r.mu.Lock()
	defer r.mu.Unlock()
	m.items = mocks.ListNamed([]byte(m.body), memberPrefix)
	if r.script != nil {
		response = r.script(m)
	}
	m.isAccepted = response.Status == 0
	r.messages = append(r.messages, m)
	return response
}

func (r *groupReceiver) receiveRequest(call deliverytest.Call) deliverytest.Response {
	m := groupMessage{id: fmt.Sprintf("1796115600.%06d", call.Nth), body: string(call.Body)}
	if err := json.Unmarshal(call.Body, &m); err != nil {
		return deliverytest.Response{Status: http.StatusBadRequest, Body: err.Error()}
	}
	response := r.recordMessage(m)
	if response.Status == 0 {
		response.Body = fmt.Sprintf(`{"ok":true,"channel":%q,"ts":%q,"message":%s}`, m.Channel, m.id, m.body)
	}
	return response
}

// receiveMail translates the script's HTTP status to an SMTP reply.
func (r *groupReceiver) receiveMail(mail providertest.Arrival) string {
	switch response := r.recordMessage(groupMessage{id: mail.Key, body: string(mail.Body)}); response.Status {
	case 0:
		return "250 2.0.0 queued"
	case http.StatusTooManyRequests:
		return "451 4.7.0 rate limit exceeded " + response.Body
	default:
		return "554 5.7.1 rejected " + response.Body
	}
}

func (r *groupReceiver) checkRecipient(address string) string {
	if address == "bob@x.test" && r.deferBob.Swap(false) {
		return "450 4.2.0 greylisted"
	}
	return "250 ok"
}

func (r *groupReceiver) listMessages() []groupMessage {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.messages)
}

func (r *groupReceiver) listAccepted() []groupMessage {
	return slices.DeleteFunc(r.listMessages(), func(m groupMessage) bool { return !m.isAccepted })
}

// awaitGroup waits until the receiver has got a grouped message, and returns the first one.
func (s *storm) awaitGroup() (first groupMessage) {
	s.T.Helper()
	s.Eventually("a grouped message arrives", framework.Soon, func() error {
		messages := s.listMessages()
		at := slices.IndexFunc(messages, groupMessage.isGroup)
		if at < 0 {
			return fmt.Errorf("the messages are %v", messages)
		}
		first = messages[at]
		return nil
	})
	return first
}

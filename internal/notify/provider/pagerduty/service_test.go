// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty_test

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode/utf8"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/pagerduty"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// service is a fake of the documented Events API v2 for one integration.
type service struct {
	mu sync.Mutex
	// key is the integration key.
	key string
	url string
	// budget is the number of requests accepted before rate limiting starts.
	budget int
	// incidents counts the events of each open incident, by deduplication key.
	incidents map[string]int
}

var alphanumeric = regexp.MustCompile("^[0-9A-Za-z]*$")

func (s *service) handle(call deliverytest.Call) deliverytest.Response {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.budget--
	if s.budget < 0 {
		return deliverytest.Response{Status: http.StatusTooManyRequests, Body: "Request Limit Exceeded"}
	}
	var event body
	if json.Unmarshal(call.Body, &event) != nil {
		return invalidEventResponse("Event object is not valid JSON")
	}
	var errs []string
	if len(event.Routing) != 32 {
		errs = append(errs, "Length of 'routing_key' is incorrect (should be 32 characters)")
	}
	if !alphanumeric.MatchString(event.Routing) {
		errs = append(errs, "'routing_key' cannot contain non-alphanumeric characters.")
	}
	severities := map[string]bool{"critical": true, "error": true, "warning": true, "info": true}
	payload := severities[event.Payload.Severity] && event.Payload.Source != "" &&
		event.Payload.Summary != "" && utf8.RuneCountInString(event.Payload.Summary) <= 1024
	isValidAction := event.Action == "resolve" || event.Action == "acknowledge" || (event.Action == "trigger" && payload)
	if len(event.Dedup) > 255 || !isValidAction {
		errs = append(errs, "the payload is invalid")
	}
	switch {
	case len(errs) > 0:
		return invalidEventResponse(errs...)
	case event.Routing != s.key:
		return deliverytest.Response{Status: http.StatusBadRequest, Body: "Invalid routing key"}
	}
	if event.Action == "resolve" {
		delete(s.incidents, event.Dedup)
	} else {
		s.incidents[event.Dedup]++
	}
	return deliverytest.Response{Status: http.StatusAccepted, Body: successBody}
}

func invalidEventResponse(errs ...string) deliverytest.Response {
	text, _ := json.Marshal(map[string]any{"status": "invalid event", "message": "Event object is invalid", "errors": errs})
	return deliverytest.Response{Status: http.StatusBadRequest, Body: string(text)}
}

// manifest is a provider as a user would write it.
const manifest = `
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: pager, namespace: ops}
spec:
  type: PagerDuty
  pagerDuty:
    routingKeyFrom: {secretKeyRef: {name: pagerduty, key: routing-key}}
`

// openSender returns a sender for the provider in manifest, with keys as the value of its Secret.
func openSender(t *testing.T, manifest, keys string) delivery.Sender {
	t.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := yaml.UnmarshalStrict([]byte(manifest), p); err != nil {
		t.Fatal(err)
	}
	named := pagerduty.Type{}.Secrets(p)
	sender, err := pagerduty.Type{}.Open(p, func(ref v1alpha1.SecretKeyReference) (string, error) {
		if len(named) != 1 || ref != named[0] || ref != (v1alpha1.SecretKeyReference{Name: "pagerduty", Key: "routing-key"}) {
			t.Errorf("Open read %v, but Secrets() lists %v", ref, named)
		}
		return keys, nil
	}, loopback)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

// startService starts a fake service and returns it with a sender.
func startService(t *testing.T, keys string) (*service, delivery.Sender) {
	t.Helper()
	s := &service{key: newKey, budget: 120, incidents: map[string]int{}}
	endpoint := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint("/v2/enqueue", deliverytest.None, s.handle)
	s.url = endpoint.URL()
	return s, openSender(t, manifest+"    url: "+s.url+"\n", keys)
}

func send(t *testing.T, sender delivery.Sender, event message.Event) outcome.Result {
	t.Helper()
	return sender.Send(t.Context(), delivery.Message{Key: event.ID, Body: []byte(render(event)), Time: time.Unix(1796115600, 0)})
}

// An acknowledged incident pages no one, even if it receives more events.
func TestEachNotificationOpensSeparateIncident(t *testing.T) {
	t.Parallel()
	s, sender := startService(t, newKey+"\n"+oldKey+"\n")
	for _, event := range []message.Event{overdueEvent(), overdueEvent(), escalatedEvent(), testEvent()} {
		got := send(t, sender, event)
		if got.Class != outcome.Accepted || got.Receipt != "f02ae380606c48d6" || got.Message != "the receiver returned HTTP 202" {
			t.Errorf("got %+v", got)
		}
	}
	for _, event := range []message.Event{overdueEvent(), escalatedEvent(), testEvent()} {
		if s.incidents[event.ID] == 0 {
			t.Errorf("there is no incident %s", event.ID)
		}
	}
	if len(s.incidents) != 3 {
		t.Errorf("incidents: %v", s.incidents)
	}
}

// An incident can be resolved only with the routing key that opened it.
func TestClearedEventResolvesIncident(t *testing.T) {
	t.Parallel()
	cleared := overdueEvent()
	cleared.ID, cleared.Type = strings.Replace(cleared.ID, "Overdue", "Cleared-1", 1), message.TypeCleared
	cleared.Data.Reason, cleared.Data.Clears = "Completed", []string{overdueEvent().ID}
	msg := delivery.Message{Key: cleared.ID, Body: []byte(render(cleared)), Time: time.Unix(1796115600, 0)}

	s, sender := startService(t, newKey)
	msg.Thread = send(t, sender, overdueEvent()).Receipt
	if got := sender.Send(t.Context(), msg); got.Class != outcome.Accepted || got.Receipt != msg.Thread || len(s.incidents) > 0 {
		t.Errorf("got %+v, and the incidents are %v", got, s.incidents)
	}

	// The key has been rotated. PagerDuty accepts the old one for as long as its integration exists.
	for keys, want := range map[string]string{
		oldKey:                "no longer in the Secret",
		oldKey + " " + newKey: "",
	} {
		if got := openSender(t, manifest+"    url: "+s.url+"\n", keys).Send(t.Context(), msg); (want == "" && got.Class != outcome.Accepted) ||
			(want != "" && (got.Follow != outcome.FollowHold || !strings.Contains(got.Message, want) || !strings.Contains(got.Message, overdueEvent().ID) || strings.Contains(got.Message, oldKey))) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
	s.key = "another"
	if got := openSender(t, manifest+"    url: "+s.url+"\n", oldKey+" "+newKey).Send(t.Context(), msg); got.Follow != outcome.FollowHold || !strings.Contains(got.Message, "PagerDuty rejects") {
		t.Errorf("old key rejected: got %+v", got)
	}
}

func TestRejectionsAreClassified(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string]string{"of another region": oldKey, "for another API": "e+kd5BWM-NCknhB3XnYg"} {
		_, sender := startService(t, keys)
		got := send(t, sender, overdueEvent())
		if got.Class != outcome.Rejected || got.Follow != outcome.FollowPause || got.Reason != outcome.ReasonUnauthorized || got.HTTPStatus != 400 ||
			!strings.Contains(got.Message, "use the key of an Events API v2 integration") || strings.Contains(got.Message, keys) {
			t.Errorf("a key %s: got %+v", name, got)
		}
	}
	s, sender := startService(t, newKey)
	event := overdueEvent()
	event.Data.Title = "Replace the routing_key"
	event.ID = strings.Repeat("x", 256)
	if got := send(t, sender, event); got.Follow != outcome.FollowDeadLetter || !strings.Contains(got.Message, "the payload is invalid") {
		t.Errorf("invalid event: got %+v", got)
	}
	s.budget = 0
	if got := send(t, sender, overdueEvent()); got.Class != outcome.Rejected || got.Follow != outcome.FollowRetry || got.Reason != outcome.ReasonRateLimited {
		t.Errorf("too many events: got %+v", got)
	}
}

func TestRegions(t *testing.T) {
	t.Parallel()
	for region, want := range map[string]string{
		"":                 "POST https://events.pagerduty.com/v2/enqueue HTTP/1.1",
		"    region: US\n": "POST https://events.pagerduty.com/v2/enqueue HTTP/1.1",
		"    region: EU\n": "POST https://events.eu.pagerduty.com/v2/enqueue HTTP/1.1",
	} {
		previewer, ok := openSender(t, manifest+region, newKey).(delivery.Previewer)
		if !ok {
			t.Fatal("sender does not implement Previewer")
		}
		text, err := previewer.Preview(delivery.Message{Key: overdueEvent().ID, Body: []byte(render(overdueEvent()))})
		if err != nil {
			t.Fatal(err)
		}
		if first, _, _ := strings.Cut(text, "\n"); first != want || strings.Contains(text, newKey) {
			t.Errorf("%q: want %s\n%s", region, want, text)
		}
	}
}

func TestOpenRejectsMissingSettings(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.NotificationProvider{}
	if sender, err := (pagerduty.Type{}).Open(p, nil, loopback); err == nil || sender != nil || (pagerduty.Type{}).Secrets(p) != nil {
		t.Errorf("got %v, %v", sender, err)
	}
}

// A repeat with another routing key would open a second incident, so it uses the incident's key while that works.
func TestRepeatPrefersRoutingKeyOfIncident(t *testing.T) {
	t.Parallel()
	repeat := overdueEvent()
	repeat.ID, repeat.IncidentKey = strings.Replace(repeat.ID, "Overdue", "Repeated-1", 1), repeat.ID
	s, sender := startService(t, newKey)
	msg := delivery.Message{Key: repeat.ID, Body: []byte(render(repeat)), Thread: send(t, sender, overdueEvent()).Receipt}
	for n, tc := range []struct{ secret, accepted string }{{oldKey + " " + newKey, newKey}, {oldKey + " " + newKey, oldKey}, {oldKey, oldKey}} {
		s.mu.Lock()
		s.key = tc.accepted
		s.mu.Unlock()
		got := openSender(t, manifest+"    url: "+s.url+"\n", tc.secret).Send(t.Context(), msg)
		if got.Class != outcome.Accepted || s.incidents[overdueEvent().ID] != n+2 || len(s.incidents) != 1 {
			t.Errorf("case %d: got %+v, and the incidents are %v", n, got, s.incidents)
		}
	}
}

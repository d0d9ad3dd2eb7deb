// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/teams"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

const (
	// path is the path of a workflow URL. The query carries the signature.
	path      = "/powerautomate/automations/direct/workflows/4f1c9d2e8a7b/triggers/manual/paths/invoke"
	signature = "tFs9LpcdsN1pG3OGt8lUzSvoT9b3kU9ttXVmxiETPXE"
)

// workflow mocks the known behaviour of a webhook-triggered workflow.
type workflow struct {
	mu sync.Mutex
	// state is Started, Disabled or Deleted.
	state string
	// expects is a required property of the request body.
	expects string
	busy    bool
	// posted holds the summaries of the messages that Teams shows.
	posted []string
}

func (w *workflow) respond(call deliverytest.Call) deliverytest.Response {
	w.mu.Lock()
	defer w.mu.Unlock()
	query, err := url.ParseQuery(call.Query)
	var properties map[string]any
	switch {
	case err != nil || query.Get("sig") != signature:
		return errorResponse(http.StatusUnauthorized, "DirectApiAuthorizationRequired", "The request must be authenticated only by Shared Access scheme.")
	case w.state != "Started":
		return errorResponse(http.StatusBadRequest, "WorkflowTriggerIsNotEnabled",
			"Could not execute workflow '4f1c9d2e8a7b' trigger 'manual' with state '"+w.state+"': trigger is not enabled.")
	case w.busy:
		response := errorResponse(http.StatusTooManyRequests, "WorkflowRunInProgress", "Too many requests.")
		response.Header = http.Header{"Retry-After": {"17"}}
		return response
	case json.Unmarshal(call.Body, &properties) != nil:
		return errorResponse(http.StatusBadRequest, "InvalidRequestContent", "The request content is not valid JSON.")
	case w.expects != "" && properties[w.expects] == nil:
		return errorResponse(http.StatusBadRequest, "TriggerInputSchemaMismatch", "Required properties are missing from object: "+w.expects+".")
	}
	w.run(call.Body)
	return deliverytest.Response{Status: http.StatusAccepted}
}

func errorResponse(status int, code, text string) deliverytest.Response {
	return deliverytest.Response{Status: status, Body: fmt.Sprintf(`{"error":{"code":%q,"message":%q}}`, code, text)}
}

// run posts the cards that Teams accepts and silently drops the rest.
func (w *workflow) run(body []byte) {
	if card, err := channels.ReadCard(body); err == nil {
		w.posted = append(w.posted, card.Summary)
	}
}

// open opens a provider from a typical manifest, with url in its Secret.
func open(t *testing.T, url string) (delivery.Sender, error) {
	t.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := yaml.UnmarshalStrict([]byte(`
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: chat, namespace: ops}
spec:
  type: MicrosoftTeams
  microsoftTeams:
    urlFrom: {secretKeyRef: {name: teams, key: url}}
`), p); err != nil {
		t.Fatal(err)
	}
	named := teams.Type{}.Secrets(p)
	return teams.Type{}.Open(p, func(ref v1alpha1.SecretKeyReference) (string, error) {
		if len(named) != 1 || ref != named[0] || ref != (v1alpha1.SecretKeyReference{Name: "teams", Key: "url"}) {
			t.Errorf("Open read %v, but Secrets() lists %v", ref, named)
		}
		return url + "\n", nil
	}, loopback)
}

// startWorkflow starts a workflow and opens a provider for it. The suffix cut is removed from the URL.
func startWorkflow(t *testing.T, w *workflow, cut string) delivery.Sender {
	t.Helper()
	endpoint := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint(path, deliverytest.None, w.respond)
	sender, err := open(t, strings.TrimSuffix(endpoint.URL()+"?api-version=1&sp=%2Ftriggers%2Fmanual%2Frun&sv=1.0&sig="+signature, cut))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(sender.Close)
	return sender
}

func send(t *testing.T, sender delivery.Sender) outcome.Result {
	t.Helper()
	return sender.Send(t.Context(), delivery.Message{Key: overdue().ID, Body: []byte(render(overdue())), Time: time.Unix(1796115600, 0)})
}

func TestAWorkflowPostsTheCard(t *testing.T) {
	t.Parallel()
	w := &workflow{state: "Started"}
	got := send(t, startWorkflow(t, w, ""))
	if got.Class != outcome.Accepted || len(w.posted) != 1 || w.posted[0] != "Overdue: Renew the ingress certificate" {
		t.Errorf("got %+v, and %q was posted", got, w.posted)
	}
}

func TestWorkflowErrorClassification(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		workflow  *workflow
		cut       string
		want      outcome.Result
		wantParts []string
	}{
		"turned off": {
			&workflow{state: "Disabled"}, "",
			outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonEndpointNotFound, HTTPStatus: 400},
			[]string{"WorkflowTriggerIsNotEnabled", "turn it on in Teams"},
		},
		"schema mismatch": {
			&workflow{state: "Started", expects: "text"}, "",
			outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonEndpointNotFound, HTTPStatus: 400},
			[]string{"TriggerInputSchemaMismatch", "create one that posts when it receives a webhook request"},
		},
		"truncated URL": {
			&workflow{state: "Started"}, "&sig=" + signature,
			outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonUnauthorized, HTTPStatus: 401},
			[]string{"AuthorizationRequired", "copy the full URL"},
		},
		"rate limited": {
			&workflow{state: "Started", busy: true}, "",
			outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRateLimited, HTTPStatus: 429, RetryAfter: 17 * time.Second},
			[]string{"Too many requests"},
		},
	} {
		got := send(t, startWorkflow(t, tc.workflow, tc.cut))
		for _, part := range tc.wantParts {
			if !strings.Contains(got.Message, part) {
				t.Errorf("%s: %q does not contain %q", name, got.Message, part)
			}
		}
		for _, secret := range []string{signature, "4f1c9d2e8a7b", "127.0.0.1"} {
			if strings.Contains(got.Message, secret) {
				t.Errorf("%s: %q leaks part of the URL", name, got.Message)
			}
		}
		if got.HasAdvice != (got.Follow == outcome.FollowPause) {
			t.Errorf("%s: HasAdvice = %t", name, got.HasAdvice)
		}
		got.Message, got.HasAdvice = "", false
		if !reflect.DeepEqual(got, tc.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestConnectorURLsAreRejected(t *testing.T) {
	t.Parallel()
	for _, url := range []string{
		"https://example.webhook.office.com/webhookb2/1234-5678@90/IncomingWebhook/abcdef/1",
		"https://outlook.office.com/webhook/1234-5678@90/IncomingWebhook/abcdef/1",
	} {
		sender, err := open(t, url)
		if err == nil || sender != nil {
			t.Fatalf("%s was accepted", url)
		}
		if got := err.Error(); !strings.Contains(got, "the key url of the Secret teams") || !strings.Contains(got, "create a workflow") || strings.Contains(got, "1234") {
			t.Errorf("the error is %q", got)
		}
	}
	if _, err := open(t, "https://not-webhook.office.com.example.com/"); err != nil {
		t.Errorf("another host: %v", err)
	}
}

func TestOpenRejectsMissingSettings(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.NotificationProvider{}
	if sender, err := (teams.Type{}).Open(p, nil, loopback); err == nil || sender != nil || (teams.Type{}).Secrets(p) != nil {
		t.Errorf("got %v, %v", sender, err)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// New returns a Sender for a workflow. The workflow URL is a secret and never appears in errors.
func New(workflow httpcall.Config) (delivery.Sender, error) {
	if isConnector(workflow.URL) {
		return nil, errors.New("the value is a connector URL, and connectors are retired; in Teams, create a workflow that " +
			"posts when it receives a webhook request, and use its URL")
	}
	workflow.URLIsSecret = true
	workflow.Header = http.Header{"Content-Type": {mediaType}}
	client, err := httpcall.New(workflow)
	if err != nil {
		return nil, fmt.Errorf("configuring the workflow: %w", err)
	}
	return httpcall.Sender{Client: client.AwaitingBody(), Request: buildRequest, Classify: classifyResponse}, nil
}

// isConnector reports whether a URL belongs to a legacy connector, which workflows replaced.
func isConnector(raw string) bool {
	u, err := url.Parse(strings.TrimSpace(raw))
	if err != nil {
		return false
	}
	host := strings.ToLower(u.Hostname())
	return strings.HasSuffix(host, ".webhook.office.com") || host == "outlook.office.com" || host == "outlook.office365.com"
}

func buildRequest(msg delivery.Message) (httpcall.Request, error) {
	req := httpcall.Request{Body: msg.Body, Time: msg.Time}
	if msg.Recipient != "" {
		req.Body = addMention(msg.Body, msg.Recipient)
	}
	return req, nil
}

// remedies maps the error codes of a misconfigured workflow to their remedies. The remedies must avoid words that occur
// in every workflow URL, such as "workflows", because those are redacted.
var remedies = map[string]string{
	"WorkflowTriggerIsNotEnabled": "the workflow is turned off or deleted; turn it on in Teams, or create another one and use its URL",
	"TriggerInputSchemaMismatch": "the workflow expects a different message format; " +
		"create one that posts when it receives a webhook request, and use its URL",
}

func classifyResponse(response httpcall.Response) outcome.Result {
	result := httpcall.ClassifyByStatus(response)
	if result.Class != outcome.Rejected || result.Follow == outcome.FollowRetry {
		return result // Only a permanent rejection gets a remedy.
	}
	var parsed struct {
		Error struct {
			Code string `json:"code"`
		} `json:"error"`
	}
	_ = json.Unmarshal(response.Body, &parsed) // A non-JSON body leaves the code empty.
	if advice, isMisconfigured := remedies[parsed.Error.Code]; isMisconfigured {
		result.Follow = outcome.FollowPause
		result.Reason = outcome.ReasonEndpointNotFound
		result.Message += ", because " + advice
		result.HasAdvice = true
		return result
	}
	// The client adds its own remedy to a redirect.
	if result.Follow == outcome.FollowPause && result.Reason != outcome.ReasonRedirected {
		result.Message += "; the URL may be incomplete, so copy the full URL from the workflow again"
		result.HasAdvice = true
	}
	return result
}

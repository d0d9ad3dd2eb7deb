// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Sender sends events to one service. It is safe for concurrent use.
type Sender struct {
	httpcall.Sender
	// keys holds the current integration key, followed by earlier ones.
	keys []string
}

var _ delivery.Previewer = Sender{}

// New returns a Sender for a PagerDuty service. routingKeys is a whitespace-separated list: the current integration
// key, then any earlier key that still has incidents. Errors never include a key.
func New(service httpcall.Config, routingKeys string) (delivery.Sender, error) {
	keys := strings.Fields(routingKeys)
	if len(keys) == 0 {
		return nil, errors.New("the routing key is empty")
	}
	service.Header = http.Header{"Content-Type": {mediaType}}
	service.Secrets = keys
	client, err := httpcall.New(service)
	if err != nil {
		return nil, fmt.Errorf("configuring PagerDuty: %w", err)
	}
	s := Sender{keys: keys}
	s.Sender = httpcall.Sender{
		Client: client.AwaitingBody(),
		Request: func(msg delivery.Message) (httpcall.Request, error) {
			key, _, _ := s.selectRoutingKey(msg)
			body, err := httpcall.PrependMembers(msg.Body, httpcall.Member{Name: "routing_key", Value: key})
			return httpcall.Request{Body: body, Time: msg.Time}, err
		},
		Classify: func(response httpcall.Response) outcome.Result {
			return classifyResponse(response, keyFingerprint(keys[0]))
		},
	}
	return s, nil
}

// Send implements delivery.Sender. An incident can be acknowledged or resolved only with the routing key that opened
// it. If that key was removed from the Secret or PagerDuty rejects it, the notification is held for manual
// intervention. This does not affect the provider's health. A repeated trigger prefers that key too, so that it opens no
// second incident, but falls back to the current key.
func (s Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	key, event, ok := s.selectRoutingKey(msg)
	if !ok {
		return newHeldResult(event, "was triggered with a routing key that is no longer in the Secret", "")
	}
	result := s.Sender.Send(ctx, msg)
	if result.Receipt != "" {
		result.Receipt = keyFingerprint(key) // The classifier assumes the current key.
		return result
	}
	isPreviousKeyRejected := result.Follow == outcome.FollowPause && key != s.keys[0]
	if !isPreviousKeyRejected {
		return result
	}
	if event.Action == actionTrigger {
		msg.Thread = "" // A message without a receipt uses the current key.
		return s.Send(ctx, msg)
	}
	return newHeldResult(event, "was triggered with a previous routing key, which PagerDuty rejects", result.Message)
}

// newHeldResult returns the result for an event that cannot update its incident.
func newHeldResult(event updateEvent, cause, response string) outcome.Result {
	text := "the incident with the dedup_key " + event.DedupKey + " " + cause + "; " +
		event.Action + " it in PagerDuty, or add that key to the Secret after the new one, separated by a space, " +
		"and replay this notification"
	if response != "" {
		text += ": " + response
	}
	return outcome.Result{
		Class:     outcome.Rejected,
		Follow:    outcome.FollowHold,
		Reason:    outcome.ReasonKeyGone,
		Message:   text,
		HasAdvice: true,
	}
}

// selectRoutingKey returns the routing key for an event. ok is false if the event updates an incident whose routing
// key is no longer configured.
func (s Sender) selectRoutingKey(msg delivery.Message) (key string, event updateEvent, ok bool) {
	current := s.keys[0]
	if err := json.Unmarshal(msg.Body, &event); err != nil {
		return current, event, true
	}
	if msg.Thread == "" {
		return current, event, true // No receipt identifies the key that opened the incident.
	}
	updatesIncident := event.Action == actionResolve || event.Action == actionAcknowledge
	isRetrigger := event.Action == actionTrigger && event.DedupKey != msg.Key
	if !updatesIncident && !isRetrigger {
		return current, event, true // The event opens an incident of its own.
	}
	for _, key := range s.keys {
		if keyFingerprint(key) == msg.Thread {
			return key, event, true
		}
	}
	// The key was removed from the Secret. A repeated trigger falls back to the current key, but an update cannot.
	return current, event, isRetrigger
}

// keyFingerprint identifies a routing key and serves as the receipt of an event. PagerDuty applies later events to an
// incident only if they use the same key.
func keyFingerprint(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:8])
}

// apiResponse is the response body of the Events API.
type apiResponse struct {
	Status  string   `json:"status"`
	Message string   `json:"message"`
	Errors  []string `json:"errors"`
}

func parseResponse(body []byte) apiResponse {
	var r apiResponse
	if err := json.Unmarshal(body, &r); err != nil {
		return apiResponse{Message: string(body)} // Some errors are plain text.
	}
	return r
}

// isRoutingKeyError reports whether the error concerns the routing key. PagerDuty has no error code for that.
func (r apiResponse) isRoutingKeyError() bool {
	text := strings.ToLower(r.Message + " " + strings.Join(r.Errors, " "))
	return strings.Contains(text, "routing key") || strings.Contains(text, "routing_key")
}

func classifyResponse(response httpcall.Response, receipt string) outcome.Result {
	result := httpcall.ClassifyByStatus(response)
	parsed := parseResponse(response.Body)
	if response.Status == http.StatusBadRequest && parsed.isRoutingKeyError() {
		result.Follow = outcome.FollowPause
		result.Reason = outcome.ReasonUnauthorized
		result.HasAdvice = true
		result.Message += " because the routing key is invalid; use the key of an Events API v2 integration in the provider's region"
		return result
	}
	if result.Class != outcome.Accepted {
		return result
	}
	if response.Status == http.StatusAccepted || parsed.Status == "success" {
		result.Receipt = receipt
		return result
	}
	// Another 2xx response may be a proxy's page, for example. The deduplication key makes a retry safe.
	result.Class = outcome.Ambiguous
	result.Follow = outcome.FollowRetry
	result.Reason = outcome.ReasonUnclearAnswer
	result.Message += " instead of 202; the response may come from a proxy and not from PagerDuty"
	return result
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// reply is a parsed Slack response body.
type reply struct {
	// ok reports whether Slack posted the message.
	ok bool
	// err is Slack's error code, if any.
	err string
	// channel is the channel ID, and time is the timestamp ("ts") that identifies the message in that channel.
	channel, time string
}

// read parses both response formats: a single word from an incoming webhook, or a JSON object from the Web API. The
// object echoes the message, so it may be truncated.
func read(answer []byte) reply {
	word := strings.TrimSpace(string(answer))
	if word == "ok" {
		return reply{ok: true}
	}
	if _, known := refusals[word]; known {
		return reply{err: word}
	}
	var r reply
	members := membersOf(answer)
	r.ok, _ = members["ok"].(bool)
	r.err, _ = members["error"].(string)
	r.channel, _ = members["channel"].(string)
	r.time, _ = members["ts"].(string)
	return r
}

// isCompatibleSuccess reports whether the body of a 2xx response is how a service with Slack-compatible
// incoming webhooks, such as Rocket.Chat, confirms a message. Other bodies stay unclear: the login page of
// a proxy has the status 200, too.
func isCompatibleSuccess(response httpcall.Answer) bool {
	text := strings.Trim(string(response.Body), "\" \t\r\n")
	if text == "" || text == "{}" || isSuccessValue(text) {
		return response.IsComplete
	}
	members := membersOf(response.Body)
	if members["ok"] == false || members["success"] == false {
		return false
	}
	return slices.ContainsFunc([]string{"success", "result", "status"}, func(name string) bool {
		return isSuccessValue(fmt.Sprint(members[name]))
	})
}

func isSuccessValue(value string) bool {
	return slices.Contains([]string{"ok", "success", "accepted", "true"}, strings.ToLower(value))
}

// membersOf returns the complete members of a possibly truncated JSON object.
func membersOf(object []byte) map[any]any {
	members := map[any]any{}
	decoder := json.NewDecoder(bytes.NewReader(object))
	if start, err := decoder.Token(); err != nil || start != json.Delim('{') {
		return members
	}
	for decoder.More() {
		name, err := decoder.Token()
		var value any
		if err != nil || decoder.Decode(&value) != nil {
			break
		}
		members[name] = value
	}
	return members
}

// judge classifies a response. It has to inspect the body, because the Web API also reports errors with status 200.
func (s *Sender) judge(answer httpcall.Answer) outcome.Result {
	result, said := httpcall.ByStatus(answer), read(answer.Body)
	refusal, known := refusals[said.err]
	switch {
	case known:
		refusal.Message = "Slack answered " + said.err + ": " + refusal.Message
	case result.Class != outcome.Accepted:
		return result
	case said.ok:
		result.Receipt = receipt(said.channel, said.time)
		return result
	case said.err != "":
		refusal = unknown
	case s.channel == "" && isCompatibleSuccess(answer):
		return result
	default:
		refusal = unclear
	}
	refusal.HTTPStatus = answer.Status
	if refusal.Follow == outcome.FollowRetry {
		refusal.RetryAfter = answer.RetryAfter
	}
	return refusal
}

var (
	// unknown is the result for an unrecognized error code. Slack documents the errors that can follow a successful
	// post, so this one had no effect. It is retried because either the message or the provider may be at fault:
	// dead-lettering could lose this message, and pausing the provider could lose all others.
	unknown = outcome.Result{
		Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonNotProcessed,
		Message: "Slack refused the message for a reason that this version of the operator does not know",
	}
	// unclear is the result for a 2xx response that contains neither a confirmation nor an error code.
	unclear = outcome.Result{
		Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer,
		Message: "the answer does not say whether Slack has posted the message",
	}
)

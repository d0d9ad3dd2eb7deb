// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
)

// reply is what Slack says in the body of an answer.
type reply struct {
	// ok tells that Slack has posted the message.
	ok bool
	// err is the code of an error; empty if there is none.
	err string
	// channel and time are the ID of the channel, and what Slack knows the message by there.
	channel, time string
}

// read understands both ways: an incoming webhook answers a word, the Web API a JSON object. The
// end of the latter may be missing, as it repeats the message.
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

// membersOf are the members of a JSON object, as far as they are complete.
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

// judge gives the meaning of an answer. The Web API says with 200 that it failed, too.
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
	// unknown is the meaning of an error that is not among refusals. Slack says of those that may
	// come after an effect that they do, so this one had none. Whether the message or the provider
	// is at fault is open: to give up could lose the message, and to park the provider all others.
	unknown = outcome.Result{
		Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonNotProcessed,
		Message: "Slack refused the message for a reason that this version of the operator does not know",
	}
	// unclear is the meaning of a 2xx without a word of Slack's.
	unclear = outcome.Result{
		Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer,
		Message: "the answer does not say whether Slack has posted the message",
	}
)

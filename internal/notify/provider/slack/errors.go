// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// errorResults maps Slack's error codes to results. The messages give the remedy.
var errorResults = expandCodes(map[string]outcome.Result{
	// Credentials and permissions.
	"not_authed invalid_auth account_inactive token_revoked not_allowed_token_type": pauseResult(outcome.ReasonUnauthorized,
		"store the bot token (xoxb-…) of an installed app in the Secret; if the app restricts IP addresses, allow the operator's address"),
	"token_expired": pauseResult(outcome.ReasonUnauthorized, "store the token of an app without token rotation in the Secret"),
	"invalid_token no_service no_service_id no_active_hooks no_team team_disabled": pauseResult(outcome.ReasonUnauthorized,
		"create a new incoming webhook and store its URL in the Secret"),
	"missing_scope":                pauseResult(outcome.ReasonForbidden, "add the chat:write scope to the app and reinstall it"),
	"not_in_channel no_permission": pauseResult(outcome.ReasonForbidden, "invite the bot to the channel"),
	"restricted_action restricted_action_read_only_channel restricted_action_thread_only_channel posting_to_general_channel_denied " +
		"action_prohibited access_denied accesslimited app_access_restricted ekm_access_denied enterprise_is_restricted " +
		"team_access_not_granted": pauseResult(outcome.ReasonForbidden,
		"ask a Slack administrator to allow the app to post in the channel, or use another channel"),
	// Missing or archived channel.
	"channel_not_found user_not_found": pauseResult(outcome.ReasonEndpointNotFound,
		"check that the channel exists; if it is private, invite the bot"),
	"team_not_found":                  pauseResult(outcome.ReasonEndpointNotFound, "use the channel ID instead of its name"),
	"is_archived channel_is_archived": pauseResult(outcome.ReasonEndpointNotFound, "unarchive the channel or use another one"),
	// Invalid message.
	"invalid_blocks invalid_blocks_format invalid_arguments invalid_payload no_text": rejectedResult(outcome.FollowDeadLetter,
		outcome.ReasonRefused, "the message is invalid"),
	"msg_blocks_too_long msg_too_long": rejectedResult(outcome.FollowDeadLetter, outcome.ReasonRefused,
		"shorten the item's title or description, or remove links"),
	// Transient failures.
	"ratelimited rate_limited message_limit_exceeded":          rejectedResult(outcome.FollowRetry, outcome.ReasonRateLimited, "the rate limit was exceeded"),
	"service_unavailable org_login_required team_added_to_org": rejectedResult(outcome.FollowRetry, outcome.ReasonUnavailable, "the service is unavailable"),
	// Server errors, which may occur after the message was posted.
	"fatal_error internal_error": ambiguousResult(outcome.ReasonServerError),
	"request_timeout":            ambiguousResult(outcome.ReasonRequestTimeout),
})

// expandCodes expands keys that list several space-separated codes into one entry per code.
func expandCodes(shared map[string]outcome.Result) map[string]outcome.Result {
	out := map[string]outcome.Result{}
	for codes, result := range shared {
		for code := range strings.FieldsSeq(codes) {
			out[code] = result
		}
	}
	return out
}

func rejectedResult(follow outcome.Follow, reason, message string) outcome.Result {
	return outcome.Result{Class: outcome.Rejected, Follow: follow, Reason: reason, Message: message}
}

func pauseResult(reason, advice string) outcome.Result {
	result := rejectedResult(outcome.FollowPause, reason, advice)
	result.HasAdvice = true
	return result
}

func ambiguousResult(reason string) outcome.Result {
	return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: reason, Message: "the message may have been posted"}
}

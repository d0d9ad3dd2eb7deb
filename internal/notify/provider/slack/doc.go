// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package slack sends human-readable notifications to a Slack channel.
//
// Incoming webhooks and the Web API method chat.postMessage accept the same payload. For the Web API, the channel and
// thread are added on each attempt, so a channel change also applies to pending notifications.
//
// The payload uses rich text blocks, in whose text Slack does not interpret markup, mentions or links. The only
// mention is that of the recipient, in a block that is prepended on each attempt.
package slack

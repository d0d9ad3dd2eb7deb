// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package slack sends notifications to a channel in Slack, as messages that people read.
//
// An incoming webhook and the Web API's method chat.postMessage take the same message. For the
// latter the channel is put around it with each call, and the thread of an earlier message: so a
// corrected channel counts for notifications that wait.
//
// The message is made of rich text, whose texts are values. Slack looks for markup, mentions and
// links in none of them. The one mention is that of a message's recipient, in a block that is put
// before them with each call.
package slack

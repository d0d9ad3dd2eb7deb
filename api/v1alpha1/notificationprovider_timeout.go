// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import "time"

// defaultReplyTimeout follows RFC 5321 section 4.5.3.2.6: a mail server may deliver a message before it replies.
const defaultReplyTimeout = 10 * time.Minute

// AnswerTimeout returns how long to wait for the provider's response after sending a notification, and the path of the field that sets this
// timeout.
func (s *NotificationProviderSpec) AnswerTimeout() (field string, limit time.Duration) {
	if s.Type != ProviderEmail || s.Email == nil {
		return "spec.timeout", s.Timeout.Duration
	}
	limit, ok := ParseDuration(s.Email.ReplyTimeout)
	if !ok {
		limit = defaultReplyTimeout // The field is unset; admission rejects other unparsable values.
	}
	return "spec.email.replyTimeout", limit
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"context"
	"errors"
	"net/textproto"
	"regexp"
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// step is a stage of the SMTP session before the terminating dot. These stages depend on provider settings rather
// than on the message, so a permanent rejection is attributed to the provider.
type step struct {
	// failed describes a failure of this step.
	failed string
	// reason is the outcome reason for a permanent rejection.
	reason string
}

var (
	connecting = step{"no connection to the mail server", outcome.ReasonForbidden}
	greeting   = step{"the mail server did not welcome the operator", outcome.ReasonForbidden}
	encrypting = step{"no TLS with the mail server (spec.email.tls)", outcome.ReasonTLSFailed}
	loggingIn  = step{"the mail server did not accept the account (spec.email.auth)", outcome.ReasonUnauthorized}
	naming     = step{"the mail server did not accept the sender (spec.email.from)", outcome.ReasonForbidden}
	addressing = step{"the mail server accepted no recipient (spec.email.to or spec.recipients)", outcome.ReasonEndpointNotFound}
	writing    = step{"the mail server did not want the e-mail", outcome.ReasonForbidden}
)

// failure is an error annotated with the step at which it occurred.
type failure struct {
	step
	err error
}

// Error implements error.
func (f *failure) Error() string {
	if reply, ok := errors.AsType[*textproto.Error](f.err); ok {
		return f.failed + ": " + words(reply)
	}
	return f.failed + ": " + f.err.Error()
}

// words formats a reply as its code and text.
func words(reply *textproto.Error) string { return strconv.Itoa(reply.Code) + " " + reply.Msg }

// Unwrap returns the cause.
func (f *failure) Unwrap() error { return f.err }

// failed annotates err with a step. It returns nil if err is nil.
func failed(at step, err error) error {
	if err == nil {
		return nil
	}
	return &failure{at, err}
}

// notSent classifies a failure before the terminating dot. A server reply takes precedence over a context that has
// been cancelled since.
func (s *Sender) notSent(ctx context.Context, err error) outcome.Result {
	at := writing
	if f, ok := errors.AsType[*failure](err); ok {
		at = f.step
	}
	text := s.redactor.Error(err)
	reply, replied := errors.AsType[*textproto.Error](err)
	switch {
	case replied && at != encrypting:
		result := beforeEnd(reply, at)
		result.Message = text
		return result
	case errors.Is(err, errNoXOAuth2):
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonUnauthorized, Message: text}
	case ctx.Err() != nil:
		result := delivery.StoppedBefore(ctx, s.redactor)
		result.Message += "; " + at.failed
		if at == greeting && s.cfg.TLS != Implicit {
			result.Message += ", as one does that expects TLS from the beginning (spec.email.tls.mode: Implicit)"
		}
		result.Message = s.redactor.Text(result.Message)
		return result
	case at == encrypting:
		return outcome.NotSent(outcome.ReasonTLSFailed, text)
	}
	return outcome.NotSent(delivery.Unconnected(err), text)
}

// beforeEnd classifies a negative reply received before the terminating dot.
func beforeEnd(reply *textproto.Error, at step) outcome.Result {
	switch {
	case reply.Code < 500:
		return later(reply)
	case reply.Code == 530 || reply.Code == 534 || reply.Code == 535 || reply.Code == 538: // RFC 4954 section 6.
		at = loggingIn
	case strings.HasPrefix(reply.Msg, "5.7.30 Basic auth"): // Exchange Online has disabled passwords.
		at = loggingIn
	}
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: at.reason}
}

// afterEnd classifies the reply to the terminating dot.
func afterEnd(reply *textproto.Error) outcome.Result {
	switch reply.Code / 100 {
	case 2:
		return outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted}
	case 4:
		return later(reply)
	case 5:
		if strings.Contains(reply.Msg, "SendAsDenied") { // Exchange checks the sender last.
			return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonForbidden}
		}
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	}
	return outcome.Unanswered(outcome.ReasonUnclearAnswer, "")
}

// limited matches replies that indicate rate limiting. The reply code is not enough, because most replies with the
// same codes have other causes.
var limited = regexp.MustCompile(`(?i)\brate[- ]limit|\bthrottl|too quickly|too many (concurrent )?(connections|sessions|messages|e?mails)|(connections?|thread|sending|relay) limit`)

// later classifies a transient negative reply.
func later(reply *textproto.Error) outcome.Result {
	reason := outcome.ReasonUnavailable
	if limited.MatchString(reply.Msg) {
		reason = outcome.ReasonRateLimited
	}
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: reason}
}

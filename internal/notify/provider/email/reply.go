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
	// description describes a failure of this step.
	description string
	// reason is the outcome reason for a permanent rejection.
	reason string
}

var (
	stepConnect  = step{"cannot connect to the mail server", outcome.ReasonForbidden}
	stepGreeting = step{"the SMTP handshake with the mail server failed", outcome.ReasonForbidden}
	stepTLS      = step{"cannot establish TLS with the mail server (spec.email.tls)", outcome.ReasonTLSFailed}
	stepAuth     = step{"authentication with the mail server failed (spec.email.auth)", outcome.ReasonUnauthorized}
	stepMail     = step{"the mail server did not accept the sender (spec.email.from)", outcome.ReasonForbidden}
	stepRcpt     = step{"the mail server did not accept any recipient (spec.email.to, spec.recipients or the assignee)", outcome.ReasonEndpointNotFound}
	stepData     = step{"the mail server did not accept the message", outcome.ReasonForbidden}
)

// stepError is an error annotated with the step at which it occurred.
type stepError struct {
	step
	err error
}

// Error implements error.
func (f *stepError) Error() string {
	if reply, ok := errors.AsType[*textproto.Error](f.err); ok {
		return f.description + ": " + formatReply(reply)
	}
	return f.description + ": " + f.err.Error()
}

// formatReply formats a reply as its code and text.
func formatReply(reply *textproto.Error) string { return strconv.Itoa(reply.Code) + " " + reply.Msg }

// Unwrap returns the cause.
func (f *stepError) Unwrap() error { return f.err }

// wrapStepError annotates err with a step. It returns nil if err is nil.
func wrapStepError(at step, err error) error {
	if err == nil {
		return nil
	}
	return &stepError{at, err}
}

// classifyUnsent classifies a failure before the terminating dot. A server reply takes precedence over a context that
// has been cancelled since.
func (s *Sender) classifyUnsent(ctx context.Context, err error) outcome.Result {
	at := stepData
	if f, ok := errors.AsType[*stepError](err); ok {
		at = f.step
	}
	text := s.redactor.Error(err)
	reply, replied := errors.AsType[*textproto.Error](err)
	switch {
	case replied && at != stepTLS:
		result := classifyCommandReply(reply, at)
		result.Message = text
		return result
	case errors.Is(err, errNoXOAuth2):
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonUnauthorized, Message: text}
	case ctx.Err() != nil:
		result := delivery.StoppedBefore(ctx, s.redactor)
		result.Message += "; " + at.description
		if at == stepGreeting && s.cfg.TLS != Implicit {
			result.Message += "; if the server expects implicit TLS, set spec.email.tls.mode: Implicit"
		}
		result.Message = s.redactor.Text(result.Message)
		return result
	case at == stepTLS:
		return outcome.NotSent(outcome.ReasonTLSFailed, text)
	}
	return outcome.NotSent(delivery.ClassifyDialError(err), text)
}

// classifyCommandReply classifies a negative reply received before the terminating dot.
func classifyCommandReply(reply *textproto.Error, at step) outcome.Result {
	switch {
	case reply.Code < 500:
		return classifyTransientReply(reply)
	case reply.Code == 530 || reply.Code == 534 || reply.Code == 535 || reply.Code == 538: // RFC 4954 section 6.
		at = stepAuth
	case strings.HasPrefix(reply.Msg, "5.7.30 Basic auth"): // Exchange Online has disabled passwords.
		at = stepAuth
	}
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: at.reason}
}

// classifyDataReply classifies the reply to the terminating dot.
func classifyDataReply(reply *textproto.Error) outcome.Result {
	switch reply.Code / 100 {
	case 2:
		return outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted}
	case 4:
		return classifyTransientReply(reply)
	case 5:
		if strings.Contains(reply.Msg, "SendAsDenied") { // Exchange checks the sender last.
			return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonForbidden}
		}
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	}
	return outcome.NoResponse(outcome.ReasonUnclearAnswer, "")
}

// rateLimitPattern matches replies that indicate rate limiting. The reply code is not enough, because most replies
// with the same codes have other causes.
var rateLimitPattern = regexp.MustCompile(`(?i)\brate[- ]limit|\bthrottl|too quickly|too many (concurrent )?(connections|sessions|messages|e?mails)|(connections?|thread|sending|relay) limit`)

// classifyTransientReply classifies a transient negative reply.
func classifyTransientReply(reply *textproto.Error) outcome.Result {
	reason := outcome.ReasonUnavailable
	if rateLimitPattern.MatchString(reply.Msg) {
		reason = outcome.ReasonRateLimited
	}
	return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: reason}
}

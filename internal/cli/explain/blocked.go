// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// formatSentence capitalizes a message from another component and ends it with a period.
func formatSentence(message string) string {
	if message == "" {
		return "No more is known."
	}
	first, size := utf8.DecodeRuneInString(message)
	return string(unicode.ToUpper(first)) + strings.TrimSuffix(message[size:], ".") + "."
}

// explainBlocked returns the finding for a notification that is blocked from being sent.
func (e explainer) explainBlocked(f outbox.Facts, d outbox.Decision) Finding {
	name := f.Outbox.Spec.ProviderName
	finding := Finding{
		State:   State(d.Reason),
		Why:     formatSentence(d.Message.String()),
		Next:    "It is sent as soon as that is put right. The wait does not count towards its deadline.",
		Command: e.describeProviderCommand(name),
	}
	switch d.Reason {
	case v1alpha1.ReasonProviderNotFound:
		return e.explainMissingProvider(name)
	case v1alpha1.ReasonProviderSuspended:
		finding.Next = "It is sent as soon as the provider is resumed. The wait does not count towards its deadline."
		finding.Do, finding.Command = "Resume the provider, if its owner agrees.", e.kubectlCommand("patch "+providersResource+" "+name+` --type=merge -p '{"spec":{"suspend":false}}'`)
	case v1alpha1.ReasonQuietHours:
		finding.Next, finding.Do = "It is sent afterwards, unless a later one tells "+name+" more by then. The wait does not count towards its deadline.", "Nothing, or shorten spec.quiet of the provider."
		if !d.At.IsZero() {
			return finding.withTime(d.At)
		}
		finding.Next = "Nothing, until spec.quiet of " + name + " is changed. The wait does not count towards its deadline."
		finding.Do, finding.Command = "Leave a time in spec.quiet that is not quiet, or remove it.", e.kubectlCommand("edit "+providersResource+" "+name)
	case v1alpha1.ReasonSecretNotFound:
		finding.Do, finding.Command = "Create the Secret, or the key, that is named; it is noticed within 30s.", e.kubectlCommand("get secrets")
	case v1alpha1.ReasonSecretInvalid:
		finding.Do = "Correct the value in the Secret; it is noticed within 30s."
	case v1alpha1.ReasonSpecInvalid:
		finding.Do, finding.Command = "Fix that field of the provider.", e.kubectlCommand("edit "+providersResource+" "+name)
	case v1alpha1.ReasonSecretForbidden:
		finding.Do = "Have the operator's role allow it to get Secrets in this namespace."
	case v1alpha1.ReasonFormatMismatch:
		finding.Do = "Change the type of the provider back, or abandon the notification."
	case v1alpha1.ReasonProviderNotReady:
		return e.explainPaused(f)
	case v1alpha1.ReasonNotRequested:
		finding.Next, finding.Do, finding.Command = "Nothing: it is never sent.", "Delete it.", e.kubectlCommand("delete "+outboxesResource+" "+f.Outbox.Name)
	}
	return finding
}

// explainOutdated returns the finding for a notification that was delayed by quiet hours and is to be superseded by a
// later one.
func (e explainer) explainOutdated(ob *v1alpha1.NotificationOutbox) Finding {
	return Finding{
		State: State(v1alpha1.ReasonOutdated), Why: "Quiet hours delayed it, and a later notification tells " + ob.Spec.ProviderName + " more by now.",
		Next: "It ends without a call once the later one is sent. If that one is given up, this one is sent.",
		Do:   "Nothing, or look at the later one.", Command: e.timelineCommand(),
	}
}

// explainPaused returns the finding for a provider that is paused because its responses indicate a problem that must be
// fixed.
func (e explainer) explainPaused(f outbox.Facts) Finding {
	p := f.Provider
	finding := Finding{
		State: State(v1alpha1.ReasonProviderNotReady),
		Why:   p.Name + " is not called (" + f.Pause.Reason + "): " + formatSentence(providerhealth.MessageWithoutAdvice(f.Pause)),
		Next:  "It is sent by itself once the provider or its Secret is corrected.",
		Do:    adviseProviderFix(p, f.Pause.Reason) + " If the receiver was at fault, test the provider once it is well: what waits is sent then.",
		// A successful test makes the operator retry immediately.
		Command: e.testProviderCommand(p.Name),
	}
	if f.Pause.Until == nil {
		return finding
	}
	finding.Next += " One call tries it again at " + e.formatTime(f.Pause.Until.Time) + "."
	return finding.withTime(f.Pause.Until.Time)
}

// explainWaiting returns the finding for a notification that is waiting for its next attempt.
func (e explainer) explainWaiting(f outbox.Facts) Finding {
	st, name, at := &f.Outbox.Status, f.Provider.Name, outbox.NextAttempt(f)
	if f.Pause != nil && providerhealth.NeedsFix(f.Pause) {
		return e.explainPaused(f)
	}
	next, then := "Attempt "+strconv.Itoa(int(st.Attempts)+1)+" is made at "+e.formatTime(at)+", with the same key.", at
	switch end, hasDeadline := outbox.RetryDeadline(st, f.Provider.Spec.Retry, e.Now); {
	case hasDeadline && end.Before(at):
		next, then = "No further attempt is made: the operator gives up at "+e.formatTime(end)+".", end
	case hasDeadline:
		next += " The operator gives up at " + e.formatTime(end) + "."
	}
	finding := Finding{State: BackingOff, Next: next, Do: "Put the receiver right, and test it.", Command: e.testProviderCommand(name)}
	if f.Pause != nil && !at.After(f.Pause.Until.Time) {
		finding.State, finding.Why = Throttled, name+" asked to be left alone until "+e.formatTime(at)+" ("+f.Pause.Reason+", Retry-After), for all notifications."
		finding.Do, finding.Command = "Nothing, or ask whoever runs the receiver to allow more calls.", e.describeProviderCommand(name)
		return finding.withTime(then)
	}
	finding.Why = "The operator waits before it tries again."
	if last := st.LastAttempt; last != nil {
		finding.Why = "Attempt " + strconv.Itoa(int(last.Number)) + " was " + string(last.Outcome) + " (" + last.Reason +
			"): " + formatSentence(last.Message)
		if last.Reason == outcome.ReasonRecipientsDeferred {
			finding.Why = "The mail server deferred some recipients: " + last.Message + "."
			finding.Do, finding.Command = "Nothing: only the deferred recipients are retried.", e.timelineCommand()
		}
		if last.Reason == outcome.ReasonTimeout {
			finding.Do = adviseLongerTimeout(f.Provider)
		}
		if hasCachedFailure(f.Outbox, f.Provider) {
			finding.Do, finding.Command = adviseOnCachedFailure(f.Outbox), e.markSentCommand(f.Outbox)
		}
	}
	return finding.withTime(then)
}

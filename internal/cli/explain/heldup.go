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

// sentence makes a sentence of words that others wrote.
func sentence(words string) string {
	if words == "" {
		return "No more is known."
	}
	first, size := utf8.DecodeRuneInString(words)
	return string(unicode.ToUpper(first)) + strings.TrimSuffix(words[size:], ".") + "."
}

// heldUp is the answer for what cannot be sent as things are.
func (e explainer) heldUp(f outbox.Facts, d outbox.Decision) Answer {
	name := f.Outbox.Spec.ProviderName
	a := Answer{
		State:   State(d.Reason),
		Why:     sentence(d.Message.String()),
		Next:    "It is sent as soon as that is put right. The wait does not count towards its deadline.",
		Command: e.showProvider(name),
	}
	switch d.Reason {
	case v1alpha1.ReasonProviderNotFound:
		return e.noProvider(name)
	case v1alpha1.ReasonProviderSuspended:
		a.Next = "It is sent as soon as the provider is resumed. The wait does not count towards its deadline."
		a.Do, a.Command = "Resume the provider, if its owner agrees.", e.kubectl("patch "+providers+" "+name+` --type=merge -p '{"spec":{"suspend":false}}'`)
	case v1alpha1.ReasonQuietHours:
		a.Next, a.Do = "It is sent afterwards, unless a later one tells "+name+" more by then. The wait does not count towards its deadline.", "Nothing, or shorten spec.quiet of the provider."
		if !d.At.IsZero() {
			return a.when(d.At)
		}
		a.Next = "Nothing, until spec.quiet of " + name + " is changed. The wait does not count towards its deadline."
		a.Do, a.Command = "Leave a time in spec.quiet that is not quiet, or remove it.", e.kubectl("edit "+providers+" "+name)
	case v1alpha1.ReasonSecretNotFound:
		a.Do, a.Command = "Create the Secret, or the key, that is named; it is noticed within 30s.", e.kubectl("get secrets")
	case v1alpha1.ReasonSecretInvalid:
		a.Do = "Correct the value in the Secret; it is noticed within 30s."
	case v1alpha1.ReasonSpecInvalid:
		a.Do, a.Command = "Fix that field of the provider.", e.kubectl("edit "+providers+" "+name)
	case v1alpha1.ReasonSecretForbidden:
		a.Do = "Have the operator's role allow it to get Secrets in this namespace."
	case v1alpha1.ReasonFormatMismatch:
		a.Do = "Change the type of the provider back, or abandon the notification."
	case v1alpha1.ReasonProviderNotReady:
		return e.parked(f)
	case v1alpha1.ReasonNotRequested:
		a.Next, a.Do, a.Command = "Nothing: it is never sent.", "Delete it.", e.kubectl("delete "+outboxes+" "+f.Outbox.Name)
	}
	return a
}

// outdated is the answer for what quiet hours delayed, and what a later notification is to replace.
func (e explainer) outdated(ob *v1alpha1.NotificationOutbox) Answer {
	return Answer{
		State: State(v1alpha1.ReasonOutdated), Why: "Quiet hours delayed it, and a later notification tells " + ob.Spec.ProviderName + " more by now.",
		Next: "It ends without a call once the later one is sent. If that one is given up, this one is sent.",
		Do:   "Nothing, or look at the later one.", Command: e.timeline(),
	}
}

// parked is the answer when the provider's answers say that something has to be corrected.
func (e explainer) parked(f outbox.Facts) Answer {
	p := f.Provider
	a := Answer{
		State: State(v1alpha1.ReasonProviderNotReady),
		Why:   p.Name + " is not called (" + f.Pause.Reason + "): " + sentence(providerhealth.MessageWithoutAdvice(f.Pause)),
		Next:  "It is sent by itself once the provider or its Secret is corrected.",
		Do:    correction(p, f.Pause.Reason) + " If the receiver was at fault, test the provider once it is well: what waits is sent then.",
		// A successful test has the operator try again at once.
		Command: e.test(p.Name),
	}
	if f.Pause.Until == nil {
		return a
	}
	a.Next += " One call tries it again at " + e.at(f.Pause.Until.Time) + "."
	return a.when(f.Pause.Until.Time)
}

// waiting is the answer for what waits for its time.
func (e explainer) waiting(f outbox.Facts) Answer {
	st, name, at := &f.Outbox.Status, f.Provider.Name, outbox.NextAttempt(f)
	if f.Pause != nil && providerhealth.NeedsFix(f.Pause) {
		return e.parked(f)
	}
	next, then := "Attempt "+strconv.Itoa(int(st.Attempts)+1)+" is made at "+e.at(at)+", with the same key.", at
	switch end, counting := outbox.Deadline(st, f.Provider.Spec.Retry, e.Now); {
	case counting && end.Before(at):
		next, then = "No further attempt is made: the operator gives up at "+e.at(end)+".", end
	case counting:
		next += " The operator gives up at " + e.at(end) + "."
	}
	a := Answer{State: BackingOff, Next: next, Do: "Put the receiver right, and test it.", Command: e.test(name)}
	if f.Pause != nil && !at.After(f.Pause.Until.Time) {
		a.State, a.Why = Throttled, name+" asked to be left alone until "+e.at(at)+" ("+f.Pause.Reason+", Retry-After), for all notifications."
		a.Do, a.Command = "Nothing, or ask whoever runs the receiver to allow more calls.", e.showProvider(name)
		return a.when(then)
	}
	a.Why = "The operator waits before it tries again."
	if last := st.LastAttempt; last != nil {
		a.Why = "Attempt " + strconv.Itoa(int(last.Number)) + " was " + string(last.Outcome) + " (" + last.Reason +
			"): " + sentence(last.Message)
		if last.Reason == outcome.ReasonRecipientsDeferred {
			a.Why = "The mail server deferred some recipients: " + last.Message + "."
			a.Do, a.Command = "Nothing: only the deferred recipients are retried.", e.timeline()
		}
		if last.Reason == outcome.ReasonTimeout {
			a.Do = raiseTimeout(f.Provider)
		}
		if keepsItsAnswer(f.Outbox, f.Provider) {
			a.Do, a.Command = keptAnswer(f.Outbox), e.markSent(f.Outbox)
		}
	}
	return a.when(then)
}

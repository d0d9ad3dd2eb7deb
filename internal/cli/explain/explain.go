// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package explain says why nothing happens to a WorkItem and its notifications, or what
// happens next and when, and what a person can do about it.
//
// It is a rule package, and has no policy of its own: it asks the rules by which the
// operator decides, with what a person may read. It promises one answer for the item and
// one for each of its notifications. It cannot see into a replica: that a circuit breaker
// is open, or that all slots are taken, it concludes from the attempts and claims that
// the outboxes of a provider record.
package explain

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
)

// State is one word for what an answer is about. Besides these it is a phase, or the
// reason of a condition.
type State string

// The states of an item.
const (
	// NotDue means that the due time is still to come.
	NotDue State = "NotDue"
	// Snoozed means the same of an item that was put off.
	Snoozed State = "Snoozed"
	// NoDueTime means that the item never becomes overdue.
	NoDueTime State = "NoDueTime"
	// Deleting means that the object is being deleted.
	Deleting State = "Deleting"
)

// The states of an item or a notification that an operator has to look at.
const (
	// Expected means that the operator does it in a moment.
	Expected State = "Expected"
	// NotWatched means that no operator has looked for too long: none runs, or none watches
	// the namespace.
	NotWatched State = "NotWatched"
)

// The states of a notification.
const (
	// BackingOff means that the next attempt waits for its time.
	BackingOff State = "BackingOff"
	// Throttled means that the provider asked to be left alone for a while.
	Throttled State = "Throttled"
	// SlotsFull means that as many calls are under way as the provider gets at once.
	SlotsFull State = "SlotsFull"
	// BreakerOpen means that the last calls to the provider failed, so that only one at a
	// time probes it.
	BreakerOpen State = "BreakerOpen"
	// Claimed means that a replica has the claim and uses it.
	Claimed State = "Claimed"
	// ClaimLeft means that a replica has the claim and does not renew it any more.
	ClaimLeft State = "ClaimLeft"
	// Deciding means that a person's decision is not carried out yet.
	Deciding State = "Deciding"
	// Unknown means that what tells more could not be read.
	Unknown State = "Unknown"
)

// Answer is one answer.
type Answer struct {
	// Notification is which notification it is about, such as ops-webhook/overdue-1; empty
	// for the item itself.
	Notification string `json:"notification,omitempty"`
	// State is the answer in one word.
	State State `json:"state"`
	// Why says why it is so.
	Why string `json:"why"`
	// Next says what happens next, and Time when, if that is known.
	Next string       `json:"next"`
	Time *metav1.Time `json:"time,omitempty"`
	// Do says what a person can do about it, and Command with which command.
	Do      string `json:"do"`
	Command string `json:"command,omitempty"`
}

// NeedsSomebody tells whether there is something that a person can do about it.
func (a *Answer) NeedsSomebody() bool { return !strings.HasPrefix(a.Do, "Nothing") }

// Explanation is what there is to say about one item.
type Explanation struct {
	// Namespace and Name name the item.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Answers are that for the item, and one for each notification.
	Answers []Answer `json:"answers"`
	// Unread is what could not be read, so that an answer may lack something.
	Unread []snapshot.Unread `json:"unread,omitempty"`
}

// explainer answers from a dossier.
type explainer struct{ *snapshot.Dossier }

// Of explains an item.
func Of(d *snapshot.Dossier) Explanation {
	e := explainer{d}
	findings := []Answer{e.explainItem()}
	hasIntent := map[string]bool{}
	for i := range d.Item.Status.Notifications {
		in := &d.Item.Status.Notifications[i]
		hasIntent[in.OutboxName] = true
		findings = append(findings, e.explainIntent(in))
	}
	for i := range d.Outboxes {
		// Of a former occurrence, or made by hand.
		if ob := &d.Outboxes[i]; !hasIntent[ob.Name] && ob.Spec.WorkItemRef.UID == d.Item.UID && isPendingOrHeld(ob) {
			findings = append(findings, e.explainOutbox(ob))
		}
	}
	return Explanation{Namespace: d.Item.Namespace, Name: d.Item.Name, Answers: findings, Unread: d.Unread}
}

// NeedsOthers tells whether an explanation would say more if the dossier had the outboxes
// of other items, too.
func (x *Explanation) NeedsOthers() bool {
	for _, a := range x.Answers {
		if a.Notification != "" && (a.State == Expected || a.State == NotWatched || a.State == State(v1alpha1.OutboxDeadLettered)) {
			return true
		}
	}
	return false
}

// formatTime is a time in words: when, and how far from now.
func (e explainer) formatTime(t time.Time) string {
	text := t.UTC().Format(time.RFC3339)
	switch d := t.Sub(e.Now); {
	case d.Round(time.Second) > 0:
		return text + ", in " + duration.HumanDuration(d.Round(time.Second))
	case d > 0:
		return text + ", in a moment"
	}
	return text + ", " + duration.HumanDuration(e.Now.Sub(t)) + " ago"
}

func (a Answer) withTime(t time.Time) Answer {
	a.Time = &metav1.Time{Time: t.UTC()}
	return a
}

// reconcileGracePeriod is how long an operator may take to look at something before it is said that
// none does. It normally takes less than a second.
const reconcileGracePeriod = 15 * time.Second

// explainAwaitingOperator is the answer for what an operator has to do: in a moment, or, since it has had
// its time, because there is none.
func (e explainer) explainAwaitingOperator(what string, since time.Time) Answer {
	if e.Now.Sub(since) < reconcileGracePeriod {
		return Answer{
			State: Expected, Why: what + " since " + e.formatTime(since) + ".",
			Next: "The operator does it, normally within a second.", Do: "Nothing; look again in a moment.",
		}
	}
	return Answer{
		State:   NotWatched,
		Why:     what + " since " + e.formatTime(since) + ": no operator runs, or none watches the namespace " + e.Item.Namespace + ".",
		Next:    "Nothing happens until an operator runs and watches the namespace. It then catches up, and nothing is lost.",
		Do:      "Look for the operator, and in its log for errors; its flag --watch-namespaces may leave this namespace out.",
		Command: operatorPodsCommand,
	}
}

func isPendingOrHeld(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.Phase == "" || ob.Status.Phase == v1alpha1.OutboxPending || ob.Status.Phase == v1alpha1.OutboxHeld
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package explain reports the state of a WorkItem and its notifications: why they are in that state, what happens next
// and when, and what the user can do.
//
// It is a rule package with no policy of its own: it applies the operator's rules to the objects that the user can
// read. It returns one finding for the item and one for each of its notifications. It has no access to a replica's
// memory, so it infers an open circuit breaker or exhausted request slots from the attempts and claims of the
// provider's outboxes.
package explain

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// State summarizes a finding in one word. It is one of the constants below, a phase or a condition reason.
type State string

// The states of an item.
const (
	// NotDue means that the due time is in the future.
	NotDue State = "NotDue"
	// Snoozed means that a snooze pauses the notifications. The due time may have passed.
	Snoozed = State(outbox.FindingSnoozed)
	// NoDueTime means that the item never becomes overdue.
	NoDueTime State = "NoDueTime"
	// Deleting means that the object is being deleted.
	Deleting State = "Deleting"
)

// The states of an item or a notification that is waiting to be reconciled.
const (
	// Expected means that the operator is expected to reconcile it shortly.
	Expected = State(outbox.FindingExpected)
	// NotWatched means that reconciliation is overdue: no operator is running, none watches the namespace, or the API
	// server rejects its writes.
	NotWatched State = "NotWatched"
	// AwaitingRestore means that a restore has created the item, and has not written its status yet.
	AwaitingRestore State = v1alpha1.ReasonAwaitingRestore
)

// The states of a notification.
const (
	// BackingOff means that the next attempt is delayed by the retry backoff.
	BackingOff = State(outbox.FindingBackingOff)
	// Throttled means that the receiver requested a delay with Retry-After.
	Throttled = State(outbox.FindingThrottled)
	// WaitingForGroup means that the provider collects notifications to send them in one message.
	WaitingForGroup = State(outbox.FindingWaitingForGroup)
	// SlotsFull means that the provider's limit of concurrent requests is reached.
	SlotsFull = State(outbox.FindingSlotsFull)
	// BreakerOpen means that recent requests to the provider failed, so only one probe request is sent at a time.
	BreakerOpen = State(outbox.FindingBreakerOpen)
	// Claimed means that a replica holds an unexpired claim.
	Claimed State = "Claimed"
	// ClaimLeft means that the replica that holds the claim has stopped renewing it.
	ClaimLeft State = "ClaimLeft"
	// Deciding means that a user's decision has not been applied yet.
	Deciding State = "Deciding"
	// Unknown means that the objects needed to determine the state could not be read.
	Unknown State = "Unknown"
)

// Finding describes the state of the item or of one of its notifications, and what to do about it.
type Finding struct {
	// Notification identifies the notification, such as ops-webhook/overdue-1. It is empty for the item itself.
	Notification string `json:"notification,omitempty"`
	// State summarizes the finding in one word.
	State State `json:"state"`
	// Why explains the cause of the state.
	Why string `json:"why"`
	// Next describes what happens next. Time is when it happens, if known.
	Next string       `json:"next"`
	Time *metav1.Time `json:"time,omitempty"`
	// Do describes what the user can do. Command is a suggested command for it.
	Do      string `json:"do"`
	Command string `json:"command,omitempty"`
	// DedupKey identifies an incident that stays open because this notification failed or is blocked. AbandonCommand
	// abandons the notification, for a user who resolves that incident manually.
	DedupKey       string `json:"dedupKey,omitempty"`
	AbandonCommand string `json:"abandonCommand,omitempty"`

	// Do is left empty if the user need not act. Build then fills in reassurance, or a default, and sets isIdle.
	reassurance string
	isIdle      bool
}

// NeedsUserAction reports whether the finding recommends that the user do something.
func (f *Finding) NeedsUserAction() bool { return !f.isIdle }

// Explanation holds the findings for one item.
type Explanation struct {
	// Namespace and Name identify the item.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Findings holds the finding for the item, followed by one for each notification.
	Findings []Finding `json:"answers"`
	// Unread lists the kinds that could not be read. The findings may be incomplete if it is not empty.
	Unread []snapshot.Unread `json:"unread,omitempty"`
}

// explainer derives findings from a snapshot.
type explainer struct{ *snapshot.Snapshot }

// Build returns the explanation for the item in a snapshot.
func Build(d *snapshot.Snapshot) Explanation {
	e := explainer{d}
	findings := []Finding{e.addClassProblem(e.explainItem())}
	findings[0].Why += e.describePreviousDeadline() + e.describeInherited() + e.describeWarnings() + e.describeUnroutedAssignee()
	unresolved := lifecycle.ListUnresolved(&d.Item.Status, d.Outbox, e.isProviderMissing)
	hasIntent := map[string]bool{}
	for i := range d.Item.Status.Notifications {
		in := &d.Item.Status.Notifications[i]
		hasIntent[in.OutboxName] = true
		finding := e.explainIntent(in)
		for _, phrase := range snapshot.DescribeIntent(in) {
			finding.Why += " It " + phrase + "."
		}
		isOfIntent := func(open lifecycle.UnresolvedIncident) bool { return open.OutboxName == in.OutboxName }
		if n := slices.IndexFunc(unresolved, isOfIntent); n >= 0 {
			finding = e.addUnresolvedIncident(finding, unresolved[n])
		}
		findings = append(findings, finding)
	}
	for i := range d.Outboxes {
		// An outbox without an intent belongs to an earlier occurrence or was created manually.
		ob := &d.Outboxes[i]
		if hasIntent[ob.Name] || ob.Spec.WorkItemRef.UID != d.Item.UID || outbox.IsDormant(ob) {
			continue
		}
		if reason := lifecycle.UnresolvedReason(ob); reason != "" {
			open := lifecycle.UnresolvedIncident{
				OutboxName: ob.Name, Provider: ob.Spec.ProviderName, Key: apiutil.ReadDedupKey(ob), Reason: reason,
			}
			findings = append(findings, e.addUnresolvedIncident(e.explainOutbox(ob), open))
			continue
		}
		if !apiutil.IsFinished(&ob.Status) || ob.Status.Phase == v1alpha1.OutboxHeld {
			findings = append(findings, e.explainOutbox(ob))
		}
	}
	findings[0] = e.addUnclosedTicket(findings[0])
	findings[0] = summarizeUnresolved(findings[0], findings[1:])
	for i := range findings {
		if f := &findings[i]; f.Do == "" {
			f.Do = cmp.Or(f.reassurance, "Nothing.")
			f.isIdle = true
		}
	}
	return Explanation{Namespace: d.Item.Namespace, Name: d.Item.Name, Findings: findings, Unread: d.Unread}
}

// NeedsOtherOutboxes reports whether the explanation could be more specific if the snapshot included the outboxes of other
// items.
func (x *Explanation) NeedsOtherOutboxes() bool {
	states := []State{Expected, NotWatched, ClaimLeft, WaitingForGroup, State(v1alpha1.OutboxDeadLettered)}
	return slices.ContainsFunc(x.Findings, func(f Finding) bool { return f.Notification != "" && slices.Contains(states, f.State) })
}

// formatTime formats t as a timestamp followed by its distance from now.
func (e explainer) formatTime(t time.Time) string {
	text := t.UTC().Format(time.RFC3339)
	switch d := t.Sub(e.Now); {
	case d.Round(time.Second) > 0:
		return text + ", in " + duration.HumanDuration(d.Round(time.Second))
	case d > 0:
		return text + ", in less than a second"
	}
	return text + ", " + duration.HumanDuration(e.Now.Sub(t)) + " ago"
}

func (f Finding) withTime(t time.Time) Finding {
	f.Time = &metav1.Time{Time: t.UTC()}
	return f
}

// reconcileGracePeriod is how long a reconciliation may be outstanding before the state becomes NotWatched.
const reconcileGracePeriod = snapshot.ReconcileGracePeriod

// explainAwaitingOperator returns the finding for work that has been waiting for the operator since the given time:
// Expected within reconcileGracePeriod, and NotWatched after it.
func (e explainer) explainAwaitingOperator(what string, since time.Time) Finding {
	if e.Now.Sub(since) < reconcileGracePeriod {
		return Finding{
			State: Expected, Why: what + " since " + e.formatTime(since) + ".",
			Next: "The operator normally handles this within a second.", reassurance: "Nothing. Check again in a few seconds.",
		}
	}
	return Finding{
		State: NotWatched,
		Why: what + " since " + e.formatTime(since) + ". The operator is not running or does not watch namespace " + e.Item.Namespace +
			", or the API server rejects its writes, for example because an admission webhook fails.",
		Next: "Once the cause is fixed, the operator catches up without losing notifications.",
		Do: "Check that the operator is running, that its log shows no errors, " +
			"and that --watch-namespaces, if set, includes this namespace.",
		Command: operatorPodsCommand,
	}
}

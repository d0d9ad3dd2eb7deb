// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package timeline reconstructs the history of one WorkItem and its notifications as a list of facts, each with a time
// and a source.
//
// The package does no I/O. Every fact is backed by an object, and a time that is only known within bounds is reported
// as a range. The history may be incomplete: attempts before the last ten, and the earlier results of replayed
// notifications, are lost when their Events expire.
package timeline

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// FactType is the type of a fact: one of the constants below, a WorkItem or outbox phase, a manual decision, or an Event
// reason.
type FactType string

// Fact types that are not a phase, decision or Event reason.
const (
	Created   FactType = "Created"
	Due       FactType = "Due"
	Snoozed   FactType = "Snoozed"
	SnoozeEnd FactType = "SnoozeEnd"
	Done      FactType = "Done"
	Dropped   FactType = v1alpha1.ConditionDueTimeDropped
	Intent    FactType = "Intent"
	Outbox    FactType = "Outbox"
	Claimed   FactType = "Claimed"
	TakenOver FactType = "TakenOver"
	Attempt   FactType = "Attempt"
	Guarantee FactType = "Guarantee"
)

// tieBreakOrder orders facts within the same second, since most timestamps have no finer resolution. Unlisted types,
// such as delivery results, sort after attempts.
var tieBreakOrder = []FactType{
	Created, Due, SnoozeEnd, Snoozed, Done, Dropped, FactType(v1alpha1.ActionReopened), FactType(v1alpha1.ActionAssigned),
	FactType(v1alpha1.TransitionReminder), FactType(v1alpha1.PhaseOpen), FactType(v1alpha1.TransitionOverdue),
	FactType(v1alpha1.TransitionEscalated), FactType(v1alpha1.TransitionRepeated), FactType(v1alpha1.TransitionAcknowledged),
	FactType(v1alpha1.PhaseCompleted), FactType(v1alpha1.PhaseCancelled),
	Intent, Outbox, FactType(v1alpha1.DecisionReplay), Claimed, TakenOver, Attempt,
}

// Source identifies the object that a fact was read from.
type Source struct {
	// Kind and Name identify the object, and Field the path within it.
	Kind  string `json:"kind"`
	Name  string `json:"name"`
	Field string `json:"field,omitempty"`
}

// Fact is one entry of a timeline.
type Fact struct {
	// Time is when the fact occurred. If only a range is known, Time is its start and Until its end.
	Time  metav1.Time  `json:"time"`
	Until *metav1.Time `json:"until,omitempty"`
	// What is the type of the fact.
	What FactType `json:"what"`
	// Undone is what a Reopened fact undid, if the history shows that.
	Undone v1alpha1.Undone `json:"undone,omitempty"`
	// Notification is the label of the notification, such as ops-webhook/overdue-1. It is empty for facts about the
	// item itself.
	Notification string `json:"notification,omitempty"`
	// By is the client, replica or user responsible.
	By string `json:"by,omitempty"`
	// Detail is a human-readable description.
	Detail string `json:"detail,omitempty"`
	// Attempt is the attempt as the outbox records it.
	Attempt *v1alpha1.Attempt `json:"attempt,omitempty"`
	// Source is where the fact was read from.
	Source Source `json:"source"`

	// Label replaces What in a table, if it is set. Scripts rely on the values of What, some of which are too general: Reopened
	// also stands for a released acknowledgement.
	Label string `json:"-"`
	// AttemptSummary is the Detail of a fact with an Attempt, without the attempt's number, such as "is in flight".
	AttemptSummary string `json:"-"`
	// GuaranteeReason is the Detail of a Guarantee fact, without the guarantee's name.
	GuaranteeReason string `json:"-"`

	// sortTime is Time, moved forward if necessary so that the fact does not precede its causes.
	sortTime time.Time
	// actionNumber is the position of a user's action in the item's history, counted from 1, or notInHistory.
	actionNumber int
}

const notInHistory = 0

// Timeline is the history of one item.
type Timeline struct {
	// Namespace and Name identify the item.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Facts are in chronological order.
	Facts []Fact `json:"facts"`
	// Unread lists the kinds that could not be read. Their facts may be missing.
	Unread []snapshot.Unread `json:"unread,omitempty"`
}

// builder collects facts.
type builder struct {
	*snapshot.Snapshot
	deadline deadline.Deadline
	actions  []v1alpha1.ActionRecord
	// recorded is the number of actions that the controller has recorded.
	recorded int
	facts    []Fact
}

// Build builds the timeline of an item.
func Build(d *snapshot.Snapshot) Timeline {
	h, added := history.Observe(d.Item, d.Now)
	t := &builder{Snapshot: d, deadline: deadline.Of(d.Item), actions: h.Actions, recorded: len(h.Actions) - len(added)}
	t.addItemLifecycle()
	t.addAcknowledgement()
	t.addTransitions()
	t.addRemindersAndRepeats()
	for i := range d.Item.Status.Notifications {
		t.addIntent(&d.Item.Status.Notifications[i])
	}
	for i := range d.Outboxes {
		if ob := &d.Outboxes[i]; ob.Spec.WorkItemRef.UID == d.Item.UID {
			t.addOutbox(ob)
		}
	}
	t.addEvents()
	t.applyCausalOrder()
	slices.SortStableFunc(t.facts, compareFacts)
	t.restoreActionOrder()
	return Timeline{Namespace: d.Item.Namespace, Name: d.Item.Name, Facts: t.facts, Unread: d.Unread}
}

func (t *builder) addFact(f Fact) { t.facts = append(t.facts, f) }

// applyCausalOrder sets sortTime so that each fact of a notification follows its causes, despite clock skew between the
// API server and the replicas.
func (t *builder) applyCausalOrder() {
	causes := []FactType{Intent, Outbox, Claimed}
	floor := map[string]time.Time{} // By notification, the latest time of the causes that have been handled.
	for i := range t.facts {
		t.facts[i].sortTime = t.facts[i].Time.Truncate(time.Second)
	}
	raiseToFloor := func(matches func(*Fact) bool) {
		for i := range t.facts {
			f := &t.facts[i]
			if f.Notification == "" || !matches(f) {
				continue
			}
			if f.sortTime.Before(floor[f.Notification]) {
				f.sortTime = floor[f.Notification]
			}
		}
	}
	for _, cause := range causes {
		raiseToFloor(func(f *Fact) bool { return f.What == cause })
		for _, f := range t.facts {
			if f.What == cause && f.sortTime.After(floor[f.Notification]) {
				floor[f.Notification] = f.sortTime
			}
		}
	}
	raiseToFloor(func(f *Fact) bool { return !slices.Contains(causes, f.What) })
}

func compareFacts(a, b Fact) int {
	return cmp.Or(a.sortTime.Compare(b.sortTime), cmp.Compare(tieBreakRank(a.What), tieBreakRank(b.What)))
}

func tieBreakRank(w FactType) int {
	if i := slices.Index(tieBreakOrder, w); i >= 0 {
		return i
	}
	if w == Guarantee { // It follows the delivery result.
		return len(tieBreakOrder) + 1
	}
	return len(tieBreakOrder)
}

// toFactTime converts a time to UTC, as used in facts.
func toFactTime(at time.Time) metav1.Time { return metav1.Time{Time: at.UTC()} }

// rangeEnd returns until as a Fact.Until value, or nil if it is not after from.
func rangeEnd(from, until time.Time) *metav1.Time {
	if !until.After(from) {
		return nil
	}
	return new(toFactTime(until))
}

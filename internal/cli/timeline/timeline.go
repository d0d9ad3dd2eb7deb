// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package timeline tells what has happened to one WorkItem and its notifications:
// one fact after the other, with its time and its source.
//
// It is a rule package: it is given what was read, and returns a value. It promises
// that it tells nothing that no object says, and that a time that is only known to lie
// between two others is told so. It does not promise to tell everything: attempts
// beyond the last ten, and former ends of what was replayed, are gone once their Events
// are.
package timeline

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/snapshot"
)

// What says what happened. Besides these it is a phase of a WorkItem or an outbox, a
// person's decision, or the reason of an Event.
type What string

// What happens to every notification.
const (
	Created   What = "Created"
	Due       What = "Due"
	Snoozed   What = "Snoozed"
	Done      What = "Done"
	Intent    What = "Intent"
	Outbox    What = "Outbox"
	Claimed   What = "Claimed"
	TakenOver What = "TakenOver"
	Attempt   What = "Attempt"
	Guarantee What = "Guarantee"
)

// tieBreakOrder is how facts of one second follow each other: most times are kept in whole
// seconds. Whatever is not in it comes after the attempts, as their ends do.
var tieBreakOrder = []What{
	Created, Due, Snoozed, Done, What(v1alpha1.TransitionReminder),
	What(v1alpha1.PhaseOpen), What(v1alpha1.TransitionOverdue), What(v1alpha1.TransitionEscalated), What(v1alpha1.TransitionRepeated), What(v1alpha1.TransitionAcknowledged),
	What(v1alpha1.PhaseCompleted), What(v1alpha1.PhaseCancelled),
	Intent, Outbox, What(v1alpha1.DecisionReplay), Claimed, TakenOver, Attempt,
}

// Source is the object that says so.
type Source struct {
	// Kind and Name name the object, and Field the field of it.
	Kind  string `json:"kind"`
	Name  string `json:"name"`
	Field string `json:"field,omitempty"`
}

// Fact is something that happened.
type Fact struct {
	// Time is when it happened. Where only a range is known, it is the earliest that it
	// can have been, and Until the latest.
	Time  metav1.Time  `json:"time"`
	Until *metav1.Time `json:"until,omitempty"`
	// What is one word for it.
	What What `json:"what"`
	// Notification is which notification it is about, such as ops-webhook/overdue-1; empty
	// if it is about the item itself.
	Notification string `json:"notification,omitempty"`
	// By is the program that did it, or the person who decided.
	By string `json:"by,omitempty"`
	// Detail says more, in words.
	Detail string `json:"detail,omitempty"`
	// Attempt is the attempt as the outbox records it.
	Attempt *v1alpha1.Attempt `json:"attempt,omitempty"`
	// Source is where it stands.
	Source Source `json:"source"`

	// sortTime is where it belongs in the story: at its time, and not before its causes.
	sortTime time.Time
}

// Timeline is the story of one item.
type Timeline struct {
	// Namespace and Name name the item.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Facts are in the order in which they happened.
	Facts []Fact `json:"facts"`
	// Unread is what could not be read, so that facts may be missing.
	Unread []snapshot.Unread `json:"unread,omitempty"`
}

// builder collects facts.
type builder struct {
	*snapshot.Dossier
	facts []Fact
}

// Of tells the story of an item.
func Of(d *snapshot.Dossier) Timeline {
	t := &builder{Dossier: d}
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
	return Timeline{Namespace: d.Item.Namespace, Name: d.Item.Name, Facts: t.facts, Unread: d.Unread}
}

func (t *builder) addFact(f Fact) { t.facts = append(t.facts, f) }

// applyCausalOrder puts what happens to a notification behind what must have come first, whatever
// the clocks of the API server and the replicas say.
func (t *builder) applyCausalOrder() {
	causes := []What{Intent, Outbox, Claimed}
	floor := map[string]time.Time{}
	for i := range t.facts {
		t.facts[i].sortTime = t.facts[i].Time.Truncate(time.Second)
	}
	raiseToFloor := func(matches func(*Fact) bool) {
		for i := range t.facts {
			if f := &t.facts[i]; f.Notification != "" && matches(f) && f.sortTime.Before(floor[f.Notification]) {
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
	if c := a.sortTime.Compare(b.sortTime); c != 0 {
		return c
	}
	return cmp.Compare(tieBreakRank(a.What), tieBreakRank(b.What))
}

func tieBreakRank(w What) int {
	switch i := slices.Index(tieBreakOrder, w); {
	case i >= 0:
		return i
	case w == Guarantee:
		return len(tieBreakOrder) + 1
	}
	return len(tieBreakOrder)
}

// toFactTime is a time as facts have it.
func toFactTime(at time.Time) metav1.Time { return metav1.Time{Time: at.UTC()} }

// rangeEnd is the end of a range that begins at from; nil if it is none.
func rangeEnd(from, until time.Time) *metav1.Time {
	if !until.After(from) {
		return nil
	}
	m := toFactTime(until)
	return &m
}

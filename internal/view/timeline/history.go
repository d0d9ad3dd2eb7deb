// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// isInSpec reports whether an action has the type, time and user of the item's latest completion or acknowledgement.
func (t *builder) isInSpec(a *v1alpha1.ActionRecord) bool {
	if done := deadline.LastCompletion(t.Item); a.Type == v1alpha1.ActionCompleted && done != nil {
		return a.Time.Equal(done.Time) && a.By == done.By
	}
	if ack := t.Item.Spec.Acknowledgement; a.Type == v1alpha1.ActionAcknowledged && ack != nil {
		return a.Time.Equal(ack.Time) && a.By == ack.By
	}
	return false
}

// numberInSpec returns the Fact.actionNumber of the completion or the acknowledgement that is read from the spec.
func (t *builder) numberInSpec(actionType v1alpha1.ActionType) int {
	for i, a := range slices.Backward(t.actions) {
		if a.Type == actionType && t.isInSpec(&a) {
			return i + 1
		}
	}
	return notInHistory
}

// isShownBySpec reports whether the spec has t.actions[i], possibly with a corrected note. A script can also take an action, undo it
// and take it again within one second.
func (t *builder) isShownBySpec(i int) bool {
	action := &t.actions[i]
	if !t.isInSpec(action) {
		return false
	}
	between := t.actions[i:t.numberInSpec(action.Type)]
	return !slices.ContainsFunc(between, func(a v1alpha1.ActionRecord) bool { return a.Type == v1alpha1.ActionReopened })
}

// findAcknowledgedEnd returns the end that the user gave the item's acknowledgement. A link's release backdates the one in the spec.
func (t *builder) findAcknowledgedEnd() *metav1.Time {
	if number := t.numberInSpec(v1alpha1.ActionAcknowledged); number != notInHistory {
		return cmp.Or(t.actions[number-1].Until, t.Item.AcknowledgedUntil())
	}
	return t.Item.AcknowledgedUntil()
}

// restoreActionOrder gives the sorted facts of user actions within one second the order of the history. Other facts keep their places.
func (t *builder) restoreActionOrder() {
	var places []int
	var actions []Fact
	for i, f := range t.facts {
		if f.actionNumber != notInHistory {
			places = append(places, i)
			actions = append(actions, f)
		}
	}
	slices.SortFunc(actions, func(a, b Fact) int {
		return cmp.Or(a.sortTime.Compare(b.sortTime), cmp.Compare(a.actionNumber, b.actionNumber))
	})
	for i, place := range places {
		t.facts[place] = actions[i]
	}
}

// findActionTime returns when t.actions[i] happened. It is nil if that is unknown, or if another fact shows the action.
func (t *builder) findActionTime(i int) *metav1.Time {
	a := &t.actions[i]
	if t.isShownBySpec(i) && a.Time != nil {
		return nil
	}
	if a.Time != nil {
		return a.Time
	}
	// A manifest or a patch names no time, so the controller's counts. What the history began with may be much older.
	if i >= t.recorded || a.RecordedTime.Equal(t.Item.Status.History.StartTime) || history.IsImpliedMove(a) {
		return nil
	}
	isLastOfType := !slices.ContainsFunc(t.actions[i+1:], func(later v1alpha1.ActionRecord) bool { return later.Type == a.Type })
	isCurrentPhase := string(a.Type) == string(t.Item.Status.Phase)
	isCurrentSnooze := a.Type == v1alpha1.ActionSnoozed && a.Until.Equal(t.deadline.SnoozeEnd)
	isCurrentAcknowledgement := a.Type == v1alpha1.ActionAcknowledged && t.isInSpec(a)
	if isLastOfType && (isCurrentPhase || isCurrentSnooze || isCurrentAcknowledgement) {
		return nil
	}
	return a.RecordedTime
}

// addHistory adds the actions that the spec no longer shows, or shows without a user.
func (t *builder) addHistory() {
	for i := range t.actions {
		a := &t.actions[i]
		at := t.findActionTime(i)
		if at == nil {
			continue
		}
		f := Fact{
			Time: *at, What: FactType(a.Type), Source: t.itemSource("status.history"), By: a.By,
			Detail: describeNote(a.By, a.LinkUser, a.Note), actionNumber: i + 1,
		}
		if a.Type == v1alpha1.ActionCompleted {
			f.What = Done
		}
		canLapse := a.Type == v1alpha1.ActionCompleted || a.Type == v1alpha1.ActionCancelled || a.Type == v1alpha1.ActionSnoozed
		if canLapse && a.DueTime != nil && !a.DueTime.Equal(t.deadline.Due) {
			f.Detail = joinDetails("for the due time "+formatTime(a.DueTime.Time), f.Detail)
		}
		if a.Until != nil {
			until := "until " + formatTime(a.Until.Time)
			if a.Type == v1alpha1.ActionReopened {
				until = "snoozed " + until
			}
			f.Detail = joinDetails(until, f.Detail)
		}
		if a.NewDueTime != nil {
			f.Detail = joinDetails("to "+formatTime(a.NewDueTime.Time), f.Detail)
		}
		if a.Type == v1alpha1.ActionAssigned {
			f.Detail = joinDetails("to "+cmp.Or(a.Assignee, "no assignee"), f.Detail)
		}
		t.addFact(withUndone(f, a.Undone))
	}
}

// withUndone adds what an action undid to its fact.
func withUndone(f Fact, undone v1alpha1.Undone) Fact {
	if undone == v1alpha1.UndoneNothing {
		return f
	}
	f.Undone = undone
	f.Detail = joinDetails(strings.ToLower(history.DescribeUndone(undone)), f.Detail)
	wasFinished := undone == v1alpha1.UndoneCompletion || undone == v1alpha1.UndoneCancellation
	if !wasFinished {
		f.Label = "Undone" // The item was active all along, so it was not reopened.
	}
	return f
}

// isSnoozeInHistory reports whether addHistory adds the current snooze.
func (t *builder) isSnoozeInHistory() bool {
	return slices.ContainsFunc(t.actions, func(a v1alpha1.ActionRecord) bool {
		return a.Type == v1alpha1.ActionSnoozed && a.Time != nil && a.Until.Equal(t.deadline.SnoozeEnd)
	})
}

// describeNote adds the user of an answer link to the note of an action.
func describeNote(by string, user *v1alpha1.LinkUser, note string) string {
	if user == nil {
		return note
	}
	return joinDetails("by "+apiutil.DescribeUser(by, user), apiutil.OmitLinkName(note, user))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Values of the form field "answer". The snooze values are in snoozeOptions.
const (
	actionAcknowledge = "have"
	actionRelease     = "release"
	actionComplete    = "done"
	actionAssign      = "assign"
	actionUndo        = "undo"
)

// maxClockSkew is how far a release is backdated, so that it applies at once on a controller whose clock is behind.
const maxClockSkew = time.Minute

// action is an acknowledgement, release, completion, snooze, reassignment or undo that was submitted through the form.
type action struct {
	actor actor
	// kind is one of the action constants or the value of a snoozeOption.
	kind string
	// name is the sanitized name that the user entered. It is not verified.
	name string
	// note is the text to record. It starts with name, as in "Ada: Renewed early".
	note string
	// rawName and rawNote are the two fields as they were submitted, for showing them again in the next form.
	rawName, rawNote string
	// assignee is the text of the field that reassigns the item.
	assignee string
	// nextDate is the text of the field for the next due date, or nil if the form has none.
	nextDate *string
	// zone is the time zone of the user's browser.
	zone *time.Location
	// pageState is the state that the page showed when it was rendered at openedAt.
	pageState itemState
	openedAt  time.Time
	// receivedAt is when the server received the form.
	receivedAt time.Time
	// acknowledgeFor is how long an acknowledgement lasts.
	acknowledgeFor time.Duration
	// shouldConfirm is true if the server asks before it writes a risky action, such as an early completion. The item's
	// form sets it with the hidden field "ask". The confirmation form omits that field, so the user is asked only once.
	shouldConfirm bool
}

// findSnoozeOption returns the selected snooze option. ok is false if the action is not a snooze.
func (a action) findSnoozeOption() (option snoozeOption, ok bool) {
	for _, option := range snoozeOptions {
		if option.value == a.kind {
			return option, true
		}
	}
	return snoozeOption{}, false
}

func (a action) isSnooze() bool {
	_, ok := a.findSnoozeOption()
	return ok
}

// isSupported reports whether the action's kind is known and is available to the actor. Only a signed-in user can reassign
// an item.
func (a action) isSupported() bool {
	switch a.kind {
	case actionAcknowledge, actionRelease, actionComplete, actionUndo:
		return true
	case actionAssign:
		return a.actor.isUser()
	default:
		return a.isSnooze()
	}
}

// findSnoozeEnd returns the end of the selected snooze. ok is false if the action is not a snooze.
func (a action) findSnoozeEnd(item *v1alpha1.WorkItem) (until time.Time, ok bool) {
	option, ok := a.findSnoozeOption()
	if !ok {
		return time.Time{}, false
	}
	return option.endTime(item, a.receivedAt, a.zone), true
}

// applyTo changes the spec of an item in memory. The action must have passed checkPreconditions.
func (a action) applyTo(item *v1alpha1.WorkItem) {
	state := observeState(item, a.receivedAt)
	period := lifecycle.Period{Phase: state.phase, Occurrence: state.occurrence}
	change := lifecycle.Action{By: a.actor.recordedName(), LinkUser: a.findLinkUser(item), Note: a.note, Time: a.receivedAt}

	if until, isSnooze := a.findSnoozeEnd(item); isSnooze {
		change.Snooze(item, period, &metav1.Time{Time: until})
		return
	}
	switch a.kind {
	case actionAcknowledge:
		until := apiutil.Timestamp(a.receivedAt.Add(a.acknowledgeFor))
		change.Acknowledge(item, period, until)
	case actionComplete:
		// checkCompletion has already rejected an invalid date, so there is no error to handle.
		nextDue, _ := a.findNextDueTime(item)
		if nextDue != nil {
			change.Renew(item, nextDue)
		} else {
			change.Complete(item)
		}
	case actionUndo:
		undo(item, a.actor, change)
	case actionRelease:
		release(item, a.actor, change)
		// A signed-in user's release deletes the acknowledgement and leaves no trace, so record the user in
		// spec.lastAction. The action type Reopened stands for any undo. The admission policy does not let a link record
		// a release there.
		if a.actor.isUser() {
			change.Attribute(item, v1alpha1.ActionReopened)
		}
	case actionAssign:
		change.Assign(item, a.assignee)
		change.Attribute(item, v1alpha1.ActionAssigned) // Assign does not record who made the change.
	}
}

// findLinkUser returns what is known about the person who used a link: the name that they entered, and the recipient of
// the link. It returns nil if neither is known, and for a signed-in user.
func (a action) findLinkUser(item *v1alpha1.WorkItem) *v1alpha1.LinkUser {
	if a.actor.isUser() {
		return nil
	}
	recipient := findRecipient(item, a.actor)
	if a.name == "" && recipient == "" {
		return nil
	}
	return &v1alpha1.LinkUser{Name: a.name, Recipient: recipient}
}

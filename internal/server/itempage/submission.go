// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"fmt"
	"net/url"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// Values of the form field "answer". The predefined snoozes are in snoozeOptions.
const (
	actionAcknowledge = "have"
	actionRelease     = "release"
	actionComplete    = "done"
	actionAssign      = "assign"
	actionUndo        = "undo"
	actionSnooze      = "snooze"
	actionReschedule  = "reschedule"
	actionCancel      = "cancel"
	// answerFinish is actionComplete with an empty next due date. A hidden field cannot express that: a script that copies all
	// hidden fields of the page would end the items that it means to renew.
	answerFinish = "finish"
)

// The fields that a user can fill in.
const (
	fieldName     = "name"
	fieldNote     = "note"
	fieldNext     = "next"
	fieldDue      = "due"
	fieldUntil    = "until"
	fieldAssignee = "assignee"
)

// fieldSeal is the hidden field with the result of sealState.
const fieldSeal = "seal"

// identifyingFields, together with the action, distinguish one submission from all others.
var identifyingFields = []string{fieldSeal, fieldName, fieldNote, fieldNext, fieldDue, fieldUntil, fieldAssignee}

// submission is an action that was submitted through a form.
type submission struct {
	actor actor
	// kind is one of the action constants or the value of a snoozeOption.
	kind string
	// name is the sanitized name that the user entered. It is not verified.
	name string
	// note is the text to record. It starts with name, as in "Ada: Renewed early".
	note string
	// fields are the values as they were submitted.
	fields url.Values
	// assignee is the text of the field that reassigns the item.
	assignee string
	// zone is the time zone that the answer page sent, or else the server's.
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
	// The prompt prevents mistakes and is not access control, so a script may omit the field too.
	shouldConfirm bool
}

// id is the same only if a form is submitted again with the same values, as after a double click or a lost response.
func (a submission) id() string {
	values := []string{a.kind}
	for _, field := range identifyingFields {
		values = append(values, fmt.Sprintf("%q", a.fields[field])) // An empty next due date differs from a missing one.
	}
	return action.NewSubmissionID(values...)
}

// findSnoozeOption returns the selected predefined snooze. ok is false for any other action.
func (a submission) findSnoozeOption() (option snoozeOption, ok bool) {
	for _, option := range snoozeOptions {
		if option.value == a.kind {
			return option, true
		}
	}
	return snoozeOption{}, false
}

func (a submission) isSnooze() bool {
	_, ok := a.findSnoozeOption()
	return ok || a.kind == actionSnooze
}

// isSupported reports whether the action's kind is known and is available to the actor.
func (a submission) isSupported() bool {
	switch a.kind {
	case actionAcknowledge, actionRelease, actionComplete, actionUndo:
		return true
	case actionAssign, actionReschedule, actionCancel:
		return a.actor.isUser()
	default:
		return a.isSnooze()
	}
}

// buildRequest translates the form for action.Apply. The spec of the item must be the one that the page showed. The text of
// an error, which means that a date cannot be used, is shown to the user.
func (a submission) buildRequest(item *v1alpha1.WorkItem) (action.Request, error) {
	zone := deadline.DayZone(item, a.zone) // The form has shown its days in this zone.
	request := a.actor.newRequest(item, a.receivedAt.In(zone))
	request.Note = a.note
	request.Submission = a.id()
	if link, isLink := request.Actor.(action.Link); isLink {
		link.User = a.findLinkUser(item)
		request.Actor = link
	}

	if a.isSnooze() {
		until, err := a.findSnoozeEnd(item, a.receivedAt)
		request.Action = action.Snooze{Until: &metav1.Time{Time: until}}
		return request, err
	}
	var err error
	switch a.kind {
	case actionAcknowledge:
		state := observeState(item, a.receivedAt)
		request.Action = action.Acknowledge{
			Period:   lifecycle.Period{Phase: state.phase, Occurrence: state.occurrence},
			Until:    apiutil.Timestamp(a.receivedAt.Add(a.acknowledgeFor)),
			TakeOver: true, // The page has shown any other user's acknowledgement.
		}
	case actionComplete:
		request.Action, err = a.parseCompletion(item)
	case actionReschedule:
		request.Action, err = a.parseRescheduling(item)
	case actionCancel:
		request.Action = action.Cancel{}
	case actionUndo:
		request.Action = action.Undo{What: a.findUndoButton(item)}
	case actionRelease:
		request.Action = action.Undo{What: v1alpha1.UndoneAcknowledgement}
	case actionAssign:
		request.Action = action.Assign{Assignee: a.assignee}
	}
	return request, err
}

// findLinkUser returns what is known about the person who used a link: the name that they entered, and the recipient of
// the link. It returns nil if neither is known.
func (a submission) findLinkUser(item *v1alpha1.WorkItem) *v1alpha1.LinkUser {
	recipient := findRecipient(item, a.actor.link)
	if a.name == "" && recipient == "" {
		return nil
	}
	return &v1alpha1.LinkUser{Name: a.name, Recipient: recipient}
}

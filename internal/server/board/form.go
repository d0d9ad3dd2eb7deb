// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"crypto/hmac"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

const (
	// definitionManager is the field manager of the plugin's definitions. With it, an item moves to Git as the plugin's items
	// do: the sync removes the board's label, and any other definition that the manifest lacks.
	definitionManager = "kubectl-workitem"
	// formTimeout limits the requests to the API server that one form causes.
	formTimeout = 10 * time.Second
	fieldToken  = "token"
	// fieldUser names who opened the form.
	fieldUser = "user"
)

// itemForm is what a request to add an item and one to edit it have in common.
type itemForm struct {
	boarditem.Submission

	board    *teamBoard
	req      *http.Request
	user     *signin.User
	problems boarditem.Problems
	// token is unique to one opening of the form, and valid for only one user. hasValidToken is false if it is a new one.
	token         string
	hasValidToken bool
	// hasSentWrite is true once a failure may have left something saved.
	hasSentWrite bool
}

// readItemForm reads a submitted form. For a GET request, or a body that is too large, all fields are empty.
func (t *teamBoard) readItemForm(req *http.Request, user *signin.User) itemForm {
	now := t.Clock.Now()
	if zone, ok := v1alpha1.LoadZone(report.FindZoneName(now)); ok {
		now = now.In(zone) // An item stores the name of the zone, which must not be "Local".
	}
	f := itemForm{
		board: t, req: req, user: user, token: req.PostFormValue(fieldToken),
		Values: boarditem.NewValues(req.PostFormValue), User: user.Name, Time: now,
	}

	nonce, _, _ := strings.Cut(f.token, ".")
	f.hasValidToken = hmac.Equal([]byte(f.token), []byte(f.signToken(nonce)))
	if !f.hasValidToken {
		f.token = f.signToken(rand.Text())
	}
	return f
}

func (f *itemForm) signToken(nonce string) string {
	return nonce + "." + f.board.sign("form", fmt.Sprintf("%q%q", f.User, nonce))
}

func (f *itemForm) isSubmitted() bool { return f.req.Method == http.MethodPost }

func (f *itemForm) buildHidden() map[string]string {
	return map[string]string{fieldToken: f.token, fieldUser: f.User}
}

// refuseOtherUsersForm returns a page without the entered values if another user has opened the form, and otherwise nil. For
// example, a tab has stayed open while its user signed out and a colleague signed in.
func refuseOtherUsersForm(req *http.Request, user *signin.User) ui.Page {
	if opener := req.PostFormValue(fieldUser); opener == "" || opener == user.Name {
		return nil
	}
	return ui.Notice{Title: "Not saved", Message: ui.Sentence{Before: "The form was opened by another user."}, BoardURL: "/"}
}

func (f *itemForm) buildFields() ui.DeadlineForm {
	page := ui.DeadlineForm{
		Frame: f.board.buildUserFrame(f.req, f.user), Values: f.Values, Problems: f.problems, Hidden: f.buildHidden(),
	}
	for _, priority := range boarditem.Priorities {
		name := string(priority)
		page.Priorities = append(page.Priorities, ui.Choice{Label: name, Value: name, IsSelected: name == f.Values[boarditem.FieldPriority]})
	}
	intervals := []string{"", "1w", "2w", "1mo", "2mo", "90d", "3mo", "6mo", "1y", "18mo", "2y", "3y", "4y", "5y", "10y"}
	chosen := f.Values[boarditem.FieldRenewal]
	if !slices.Contains(intervals, chosen) {
		intervals = append(intervals, chosen) // An administrator may have set it.
	}
	for _, every := range intervals {
		page.Renewals = append(page.Renewals, ui.Choice{Label: boarditem.DescribeRenewal(every), Value: every, IsSelected: every == chosen})
	}
	return page
}

// explain returns the status and the message for the result of a submission, which may be nil.
func (f *itemForm) explain(err error) (status int, message string) {
	if err == nil {
		return http.StatusOK, ""
	}
	failure := f.board.explainFormError(f.req, err, f.hasSentWrite)
	return failure.status, failure.message
}

func (f *itemForm) describeDoubtfulOwner(team string) string {
	return boarditem.DescribeDoubtfulOwner(f.Values[boarditem.FieldOwner], f.board.listOwners(team, f.user))
}

// describeDoubtfulDate returns why an item's date may be a typo, or "".
func describeDoubtfulDate(item *v1alpha1.WorkItem, now time.Time) string {
	due := deadline.CurrentDueTime(item)
	if calendar := deadline.CalendarOf(item); calendar.IsLate(due.Time, now) {
		layout := deadline.Layout{Day: "2 January 2006", Time: "2 January 2006, 15:04"}
		return calendar.Format(due.Time, now.Location(), layout) + " has passed, so the deadline will be overdue at once."
	}
	if action.IsFarAhead(due, now) {
		return fmt.Sprintf("This date is more than %d years away. Check the year.", action.MaxYearsAhead)
	}
	return ""
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

const boardItemPath = "/items/" + itemNamespace + "/" + longItemName

// request is what a user of a long sequence wants, in terms that every frontend can express.
type request struct {
	oracle.Command

	user user
	// link is the link in the message that the user has open, or empty.
	link string
	note string
	// usesWeekButton makes the user of a link select the predefined snooze instead of entering its end.
	usesWeekButton bool
}

// buttons has the actions that the pages offer.
var buttons = map[oracle.Kind]string{
	oracle.Complete: "done", oracle.Snooze: "snooze", oracle.Acknowledge: "have", oracle.Reopen: "undo",
	oracle.Move: "reschedule", oracle.Cancel: "cancel",
}

func (l *longRun) newRequest(s longStep) request {
	due := deadline.CurrentDueTime(l.readItem()).UTC()
	m := l.findMessage(s.messageAge)
	r := request{Kind: s.kind, Via: s.via, user: s.user, link: m.link}
	needsSignIn := s.kind == oracle.Move || s.kind == oracle.Cancel
	if s.via == oracle.Link && (m.link == "" || needsSignIn) {
		r.Via = oracle.Plugin
	}
	hasDueFlag := s.kind != oracle.Move && s.kind != oracle.Reopen
	if r.Via == oracle.Link || (r.Via == oracle.Plugin && s.usesMessage && hasDueFlag) {
		r.Named = m.due
	}
	switch {
	case s.kind == oracle.Snooze:
		r.SnoozeEnd = time.Now().In(cmp.Or(l.setup.zone, s.user.zone)).AddDate(0, 0, s.snoozeDays)
		r.usesWeekButton = s.snoozeDays == daysInWeek
		r.note = s.note
	case s.kind == oracle.Move:
		r.Date = due.Add(s.shift)
	case s.kind == oracle.Complete && s.next == enteredDate:
		r.Date = due.Add(s.period).In(cmp.Or(l.setup.zone, s.user.zone))
	case s.kind == oracle.Complete && s.next == noDate:
		r.IsFinal = true
	}
	return r
}

// act makes a request and stores its result.
func (l *longRun) act(ctx context.Context, r request, shouldCompare bool) error {
	if r.Kind == oracle.Complete {
		l.lastCompletion = &r
	}
	e, item, err := l.try(ctx, r)
	if err != nil {
		return err
	}
	if shouldCompare {
		e.Specs, err = l.compareFrontends(ctx, r)
		if err != nil {
			return err
		}
	}
	return l.commit(ctx, e, item)
}

// try makes a request, and returns the resulting item without storing it.
func (l *longRun) try(ctx context.Context, r request) (oracle.Entry, *v1alpha1.WorkItem, error) {
	s := l.newSession(r.user)
	e := oracle.Entry{Command: r.Command}
	var err error
	switch r.Via {
	case oracle.Plugin:
		args := r.listArgs()
		out, errOut, _ := s.runPlugin(ctx, args...)
		e.Text = strings.Join(args, " ")
		e.Response = strings.Join(strings.Fields(out+errOut), " ")
		e.IsOffered = true
		e.IsWarned = errOut != ""
		e.AsksForDay = namesTwoDays(errOut, r.user.zone)
	case oracle.Link:
		err = r.submit(s.browseLinks(ctx), r.link, &e)
	case oracle.Board:
		err = s.visitBoard(ctx, func(b browser) error { return r.submit(b, boardItemPath, &e) })
	case oracle.Patch:
		err = errors.New("a patch is no request to the plugin or a page")
	}
	e.Text = fmt.Sprintf("%s (%s) via %s: %s", r.user.name, r.user.zone, r.Via, e.Text)
	return e, s.store.objects.findItem(longItemName), err
}

var zoneRefusal = regexp.MustCompile(`has no time zone, so it would next be due (\S+) if days count in yours, but (\S+) if`)

// namesTwoDays reports whether the plugin has refused a renewal, and offers two times that are on different days for the user.
func namesTwoDays(errOut string, zone *time.Location) bool {
	match := zoneRefusal.FindStringSubmatch(errOut)
	if match == nil {
		return false
	}
	forUser, userErr := time.Parse(time.RFC3339, match[1])
	inUTC, utcErr := time.Parse(time.RFC3339, match[2])
	return userErr == nil && utcErr == nil && v1alpha1.DateOf(forUser.In(zone)) != v1alpha1.DateOf(inUTC.In(zone))
}

// listArgs returns the command line. Its durations are those of the pages' buttons.
func (r request) listArgs() []string {
	var args []string
	switch r.Kind { //nolint:exhaustive // Users make no other requests.
	case oracle.Complete:
		args = []string{"complete", longItemName}
		if r.IsFinal {
			args = append(args, "--next", "none")
		}
		if !r.Date.IsZero() {
			args = append(args, "--next", r.Date.Format(time.DateOnly))
		}
	case oracle.Snooze:
		args = []string{"snooze", longItemName, "--until", formatTimestamp(r.SnoozeEnd), "--note", r.note}
	case oracle.Acknowledge:
		args = []string{"ack", longItemName, "--for", "24h", "--take-over"}
	case oracle.Move:
		return []string{"reschedule", longItemName, "--to", formatTimestamp(r.Date)}
	case oracle.Reopen:
		return []string{"reopen", longItemName}
	case oracle.Cancel:
		args = []string{"cancel", longItemName, "--yes"}
	}
	if !r.Named.IsZero() {
		args = append(args, "--due", formatTimestamp(r.Named))
	}
	return args
}

// submit opens a page and selects the request's button. If the page asks, the user confirms, unless the request is a repeat.
func (r request) submit(browse browser, path string, e *oracle.Entry) error {
	button := buttons[r.Kind]
	if r.usesWeekButton && r.Via == oracle.Link {
		button = "week"
	}
	e.Text = button
	if r.Via == oracle.Link {
		e.Text += " in the message for " + formatTimestamp(r.Named)
	}
	p, err := browse(path, nil)
	if err != nil {
		return err
	}
	form := p.readForm(button, r.user.zone)
	if form == nil {
		e.Response = fmt.Sprintf("%d, no such button", p.status)
		return nil
	}
	e.IsOffered = true
	r.fillDate(form)
	form.Set("note", r.note)
	e.Text += fmt.Sprintf(" next=%s until=%s note=%q", form.Get("next"), form.Get("until"), r.note)
	p, err = browse(path, form)
	e.IsWarned = p.status != http.StatusOK
	if p.status == http.StatusPreconditionRequired && !r.IsRepeat {
		confirmation := p.readForm(button, r.user.zone)
		if !r.Date.IsZero() && confirmation.Get("next") != form.Get("next") {
			// The user has entered the day that the page had suggested by mistake, so the page offers the corrected one.
			e.Response = "declined: " + p.readNews()
			e.IsOffered = false
			return nil
		}
		e.Response = "confirmed: " + p.readNews() + " "
		p, err = browse(path, confirmation)
	}
	e.Response += fmt.Sprintf("%d %s", p.status, p.readNews())
	if p.status >= http.StatusInternalServerError {
		return fmt.Errorf("the page responds with %d", p.status)
	}
	return err
}

// fillDate enters the request's date into its form.
func (r request) fillDate(form url.Values) {
	switch {
	case r.Kind == oracle.Move:
		form.Set("due", formatTimestamp(r.Date))
	case form.Get("answer") == "snooze":
		form.Set("until", formatTimestamp(r.SnoozeEnd))
	case r.IsFinal:
		form.Set("next", "")
	case !r.Date.IsZero():
		form.Set("next", r.Date.Format(time.DateOnly))
	}
}

// compareFrontends returns the spec that each frontend writes if a request is about the current due time. It omits a page
// that does not offer the action.
func (l *longRun) compareFrontends(ctx context.Context, r request) (map[oracle.Frontend]string, error) {
	r.Named = deadline.CurrentDueTime(l.readItem()).UTC()
	latest := l.findMessage(0)
	r.link = latest.link
	if r.Kind == oracle.Move && !isOrdinaryMove(l.readItem(), r.Date) {
		return nil, nil
	}
	frontends := []oracle.Frontend{oracle.Plugin, oracle.Board}
	if latest.due.Equal(r.Named) {
		frontends = append(frontends, oracle.Link)
	}
	specs := map[oracle.Frontend]string{}
	for _, via := range frontends {
		r.Via = via
		e, item, err := l.try(ctx, r)
		if err != nil {
			return nil, err
		}
		if e.AsksForDay && l.setup.zone == nil {
			return nil, nil // A page has a field for the day, so its request is another one.
		}
		if !e.IsOffered {
			continue
		}
		// An interval from the completion can end before the current due time. The plugin then asks for a date, and a page
		// asks whether to complete the item without one, which is another request.
		mayLackDefault := l.setup.months > 0 && l.setup.from == v1alpha1.RenewFromCompletion && r.Kind == oracle.Complete
		if via != oracle.Plugin && mayLackDefault && !r.IsFinal && !isActive(item) {
			continue
		}
		encoded, err := json.Marshal(item.Spec)
		if err != nil {
			return nil, err
		}
		specs[via] = string(encoded)
	}
	return specs, nil
}

// isOrdinaryMove reports whether the plugin and the board both accept a due time. Only the board, which asks first, accepts one
// that has passed. Only the plugin accepts one that is already completed.
func isOrdinaryMove(item *v1alpha1.WorkItem, to time.Time) bool {
	if previous := deadline.Of(item).Previous; previous != nil && !to.After(previous.DueTime.Time) {
		return false
	}
	return to.After(time.Now())
}

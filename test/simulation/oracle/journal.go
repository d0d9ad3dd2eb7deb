// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"fmt"
	"slices"
	"time"
)

// Look reads all views of the item in a Journal.
const Look Kind = "look"

// The states of an item in a Journal.
const (
	Active    = "Active"
	Completed = "Completed"
	Cancelled = "Cancelled"
)

// Frontend is how a user makes a request.
type Frontend string

// The frontends.
const (
	Plugin Frontend = "the plugin"
	Link   Frontend = "a link"
	Board  Frontend = "the board"
	Patch  Frontend = "a patch"
)

// Journal is a long sequence: what users did with one item over months or years, and what they saw. The manager reacts
// to each entry before the next, and notifies Hook, and possibly Chat, without failures.
type Journal struct {
	// History has no actions on the item.
	History

	// RenewalMonths is the item's renewal interval, or zero.
	RenewalMonths int
	// Zone is the time zone of the item, or nil.
	Zone *time.Location
	// DayZone is the time zone of an all-day item, and otherwise nil.
	DayZone *time.Location
	// Reminders are the item's lead times.
	Reminders []time.Duration
	Entries   []Entry
}

// Command is what a user or a manifest asks for.
type Command struct {
	Kind Kind
	Via  Frontend
	// Named is the due time in the message from which the user took the command or the link, or zero.
	Named time.Time
	// Date is the new due time. For Complete, it is the next one or zero, and only its day in its own zone was entered.
	Date time.Time
	// SnoozeEnd is the end that the user of a snooze has entered.
	SnoozeEnd time.Time
	// IsFinal is true if a completion asks for no next due time.
	IsFinal bool
	// IsRepeat is true if a completion repeats the previous one.
	IsRepeat bool
}

// Entry is a command and its effect.
type Entry struct {
	Command

	At time.Time
	// Text and Response are for the trace.
	Text, Response string
	// IsOffered is false if the page had no button for the command.
	IsOffered bool
	// IsWarned is true if the plugin wrote to standard error, or if the page asked or rejected the command.
	IsWarned bool
	// AsksForDay is true if the plugin refused to choose between the next days of two time zones.
	AsksForDay    bool
	Before, After ItemState
	// Specs has the JSON that each frontend would have written. It is nil unless they were compared.
	Specs map[Frontend]string
	// Views is set for Look.
	Views *Views
}

// ItemState is an item as the exported methods of the API describe it. Times are in UTC.
type ItemState struct {
	Due, SnoozedUntil time.Time
	State             string
	// DroppedWarning is the message of the condition which reports that the manifest has replaced a user's date.
	DroppedWarning string
	// IgnoredWarning is the message of the condition which reports that the manifest's date does not apply.
	IgnoredWarning string
	// Problem is the reason of the Degraded condition, or empty.
	Problem string
}

// Views is what a user saw at one time.
type Views struct {
	Items []ItemView
	// Export has all deadlines.
	Export []Row
	// Month is the start of the month in UTC for which export gave MonthExport, and the board gave MonthDownload.
	Month                      time.Time
	MonthExport, MonthDownload []Row
}

// ItemView is what one view shows of the current deadline.
type ItemView struct {
	// Days are the dates that the view shows without a time, if it does. The due day must be among them.
	Days []string
	Name string
	// State is the view's own word, or empty if the view has none.
	State string
	// Dates are the times among which the due time must be. It is nil if the view need not name the due time.
	Dates []time.Time
	// RelativeDue is a text such as "in 3d", or empty.
	RelativeDue string
	// ShowsNext is true if the view shows when the next notification is sent. Next is that time, or zero if it shows none.
	ShowsNext bool
	Next      time.Time
	// Text is for the trace.
	Text string
}

// Row is a deadline in a report. Due is the text of its cell, which is a time or a day in Zone.
type Row struct {
	Due, Outcome string
	Zone         *time.Location
}

// String implements fmt.Stringer.
func (r Row) String() string { return r.Due + " " + r.Outcome }

// String implements fmt.Stringer.
func (s ItemState) String() string {
	text := s.State + ", due " + formatDate(s.Due)
	if !s.SnoozedUntil.IsZero() {
		text += ", snoozed until " + formatDate(s.SnoozedUntil)
	}
	if warnings := s.DroppedWarning + s.IgnoredWarning; warnings != "" {
		text += ", warning: " + warnings
	}
	return text
}

// String describes the command, its response and any change on separate lines.
func (e Entry) String() string {
	text := e.Text
	if e.Response != "" {
		text += "\n        < " + e.Response
	}
	if e.After != e.Before {
		text += "\n        = " + e.After.String()
	}
	return text
}

// keepsDeadline reports whether the item has the same due time and state afterwards.
func (e Entry) keepsDeadline() bool {
	return e.After.Due.Equal(e.Before.Due) && e.After.State == e.Before.State
}

// completesDeadline reports whether a user has completed the item's open deadline, with or without a next one.
func (e Entry) completesDeadline() bool {
	return e.Kind == Complete && e.Before.State == Active && !e.keepsDeadline()
}

func (e Entry) isRenewal() bool { return e.completesDeadline() && e.After.State == Active }

func formatDate(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// What must happen to dates.
const (
	DateNotified       Check = "a due time that passes is notified"
	DeadlineAnnounced  Check = "an item's current deadline is announced, unless a user has acted on that deadline"
	DateApplied        Check = "a date that is entered applies, or causes a warning"
	DroppedWithWarning Check = "a manifest replaces a user's date only with a warning that names it"
	RenewalRestored    Check = "the completion after a correction returns to the dropped renewal"
	OldMessageHarmless Check = "a request for an earlier due time does not end or silence the current one"
	RepeatHarmless     Check = "a repeated completion does not end the next deadline"
	IntervalRenews     Check = "with a renewal interval, a completion leaves one next deadline"
	OldDateRenews      Check = "a completion that names the date from before a move to an earlier one renews the item"
)

// What must follow a changed date.
const (
	EarlierDayReminded Check = "an owner who was reminded of a date is reminded at once of an earlier day"
	HalfwayReminded    Check = "a later date with no reminder left gets one reminder halfway"
	SnoozeHidesNoDate  Check = "a snooze hides no date that its user never saw"
	RemindersResume    Check = "reminders resume when a snooze ends, also after it was shortened"
	SnoozeShortened    Check = "a user can shorten a snooze"
	SnoozeKept         Check = "a snooze continues if a manifest only corrects its date"
)

// What must distinguish deadlines.
const (
	PostponedThread  Check = "a date that moves far ahead has its own thread"
	MovedThread      Check = "a date that moves a little keeps the thread of its reminder"
	ReusedDateThread Check = "a renewal to a date that was already notified has its own thread"
	UniqueKeys       Check = "each notification has its own idempotency key"
)

// What users must see.
const (
	ViewsAgree       Check = "all views show the due time and the state"
	SnoozeIsSeparate Check = "a snooze changes the due time in no view"
	ReportComplete   Check = "a report has every deadline of its period, with its outcome"
	DownloadComplete Check = "the board's report for a period has the same deadlines as export"
	NextAsShown      Check = "the owner's next message arrives when the pages and the plugin say"
	FrontendsAgree   Check = "the plugin, a link and the board write the same spec"
)

// JournalChecks lists the checks of JudgeJournal.
var JournalChecks = append([]Check{
	DateNotified, DeadlineAnnounced, DateApplied, DroppedWithWarning, RenewalRestored, OldMessageHarmless, RepeatHarmless, IntervalRenews,
	OldDateRenews, NewThread, PostponedThread, MovedThread, ReusedDateThread, UniqueKeys,
	EarlierDayReminded, HalfwayReminded, SnoozeHidesNoDate, SnoozeKept, NoneWhileSilenced, RemindersResume, SnoozeShortened,
	ViewsAgree, SnoozeIsSeparate, ReportComplete, DownloadComplete, NextAsShown, FrontendsAgree,
}, ticketChecks...)

// journalJudge checks a Journal.
type journalJudge struct {
	Journal
	Report

	// messages are those to Hook, and posts are the triggers to Chat.
	messages, posts []*message
}

// JudgeJournal checks a long sequence. It returns an error if a request or a spec cannot be decoded.
func JudgeJournal(journal Journal) (Report, error) {
	messages, err := decodeRequests(journal.Requests)
	if err != nil {
		return Report{}, err
	}
	j := &journalJudge{Journal: journal, Exercised: map[Check]int{}}
	for _, m := range messages {
		if m.Provider == Hook {
			j.messages = append(j.messages, m)
		} else if m.isTrigger() {
			j.posts = append(j.posts, m)
		}
	}
	j.checkKeys()
	j.checkTickets()
	j.checkContinuedThreads()
	for i, e := range j.Entries {
		earlier := j.Entries[:i]
		j.checkDates(e, earlier)
		j.checkNotified(e, j.Entries[i+1:])
		j.checkAnnounced(e, j.Entries[:i+1], j.Entries[i+1:])
		j.checkMove(e, j.Entries[i+1:])
		j.checkSnoozedMove(e, earlier)
		j.checkSnoozeIsSilent(e, j.Entries[i+1:])
		j.checkNewThread(e, j.Entries[i+1:])
		j.checkSnoozeShortened(e)
		j.checkRemindersResume(e, earlier, j.Entries[i+1:])
		if e.Views != nil {
			j.checkViews(e, earlier)
			j.checkNextAsShown(e, j.Entries[i+1:])
		}
		if err := j.checkFrontends(e); err != nil {
			return Report{}, fmt.Errorf("decoding a spec: %w", err)
		}
	}
	slices.SortStableFunc(j.Violations, func(a, b Violation) int { return a.At.Compare(b.At) })
	return j.Report, nil
}

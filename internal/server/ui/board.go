// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	_ "embed"
	"io"
	"strings"
	"time"
)

var (
	//go:embed board.css
	boardStyle string
	// boardScript refreshes a page in place. It leaves the filter form alone, because the user may be typing there. The script
	// must have no comments: html/template would remove them, and the script would no longer match its hash in LivePolicy.
	//
	//go:embed board.js
	boardScript string
	//go:embed board.html
	boardPage string
	//go:embed delivery.html
	deliveryPage string

	// liveRefreshBlocks defines the templates that keep a page up to date. "live" refreshes the page in place with JavaScript.
	// "reload" reloads the whole page in a browser without JavaScript.
	liveRefreshBlocks = `{{define "reload"}}<noscript><meta http-equiv="refresh" content="10"></noscript>{{end}}
{{define "style"}}<style>` + boardStyle + `</style>{{end}}
{{define "live"}}<p class="news bad" id="ended" role="alert" hidden>` +
		`The board is not responding, so this page may be out of date. If you started it with kubectl, run that command again.</p>
<script>` + boardScript + `</script>{{end}}`
	// alwaysReloadBlock adds "reload" to a page unconditionally. A reload discards typed text, so only pages without a form use
	// it.
	alwaysReloadBlock = `{{define "head"}}{{template "reload"}}{{template "style"}}{{end}}`

	boardTemplate      = NewTemplate(liveRefreshBlocks + boardPage)
	deliveryTemplate   = NewTemplate(liveRefreshBlocks + alwaysReloadBlock + deliveryPage)
	liveNoticeTemplate = NewTemplate(liveRefreshBlocks + alwaysReloadBlock + noticePage)
)

// LivePolicy is the Content-Security-Policy for Board, Delivery and LiveNotice. It extends Policy so that they can poll
// their origin for updates.
var LivePolicy = strings.NewReplacer(
	"style-src ", "style-src "+cspHash(boardStyle)+" ", "script-src ", "script-src "+cspHash(boardScript)+" ",
).Replace(Policy) + "; connect-src 'self'"

// Board is the overview page. It shows either a List or Months.
type Board struct {
	Frame Frame
	// Downloads link to exports of the results, and DownloadLabel introduces them.
	Downloads     []Link
	DownloadLabel string
	// Scope describes which items the board shows, such as "Namespace ops".
	Scope string
	// Summary is a short status summary, which the filters do not affect.
	Summary string
	// Warning reports that the data is stale or incomplete. It is empty otherwise.
	Warning string
	// Views link to the list and to the months.
	Views []Choice
	Form  FilterForm
	// Alerts precede the results and Notes follow them.
	Alerts, Notes []Note
	// List and Months are both nil if the filters are invalid.
	List   *List
	Months *Months
	// IdleSchedules are the schedules whose upcoming work is not shown.
	IdleSchedules []IdleSchedule
	// IsReloading makes the page reload itself in a browser without JavaScript. A reload discards typed text, so reloading is
	// optional. ReloadURL is the link that turns it on or off.
	IsReloading bool
	ReloadURL   string
}

// Choice is a link or an option of a select element.
type Choice struct {
	// Value is the URL of the link, or the value of the option.
	Label, Value string
	IsSelected   bool
}

// FilterForm is the form that filters a Board.
type FilterForm struct {
	Fields []Field
	// ResetURL removes all filters. It is empty if none is set.
	ResetURL string
}

// Field is a control of a FilterForm.
type Field struct {
	Name, Label, Value string
	// Type is the type of an input element. A field with Choices is a select element instead.
	Type      string
	Choices   []Choice
	IsInvalid bool
}

// Note is a sentence, optionally followed by a link. ID must be stable, so that a refresh can restore the focus.
type Note struct{ ID, Text, LinkText, URL string }

// List is one page of work items.
type List struct {
	// Caption reports which rows of how many are shown.
	Caption string
	Columns []Column
	Rows    []Row
	// Page counts from 1. The URLs are empty where there is no such page.
	Page, Pages                             int
	FirstURL, PreviousURL, NextURL, LastURL string
}

// Column is a column heading of a List.
type Column struct {
	// URL sorts by the column. It is empty if the column cannot be sorted.
	Label, URL string
	// Order is ascending or descending if the list is sorted by this column.
	Order string
}

// Row is one item on a Board.
type Row struct {
	// Link is the URL of the item's page. It is empty if a schedule has yet to create the item.
	Link string
	// Title is user input. Name is the name of the item or its schedule, with the namespace where needed.
	Title, Name string
	// Phase is a short label such as Overdue.
	Phase string
	// Priority is highlighted if IsImportant is set.
	Priority    string
	IsImportant bool
	// Due is the due time relative to now, and DueTime the absolute time. Both may be unset.
	Due     string
	DueTime time.Time
	// IsOverdue is true in the phase Overdue. IsPastDue is also true during a snooze.
	IsOverdue, IsPastDue bool
	// SnoozeEnd is zero unless the item is snoozed.
	SnoozeEnd time.Time
	// Warning is a sentence about the deadline, or empty. Its timestamps are in UTC.
	Warning string
	// AcknowledgedBy is empty if the item is unacknowledged, and Assignee if it is unassigned.
	AcknowledgedBy, Assignee string
	// Next describes the next scheduled notification, if any.
	Next string
	// DeliveryStatus summarizes the item's notifications. HasProblem is true if one has failed, is blocked or is being retried,
	// which turns the status into a link to the item's page.
	DeliveryStatus string
	HasProblem     bool
}

// Months counts the unfinished work by due time.
type Months struct {
	Caption string
	Periods []Period
	// Largest is the highest Total, which scales the bars.
	Largest int
}

// Period is a row of Months.
type Period struct {
	// URL lists the work that is counted.
	Label, URL string
	// Total counts all work in the period. Important counts the part with a high or critical priority, and Scheduled the part
	// whose items a schedule has yet to create.
	Total, Important, Scheduled int
	IsOverdue                   bool
}

// IdleSchedule is a schedule that is not creating its items.
type IdleSchedule struct {
	Title, Name string
	// State is a short label such as Suspended, and Message explains it.
	State, Message string
	HasProblem     bool
}

// LiveNotice is a self-refreshing Notice, shown in place of a page that may become available later.
type LiveNotice Notice

// Write renders the page to w.
func (n LiveNotice) Write(w io.Writer) error { return render(w, liveNoticeTemplate, n) }

// Write renders the page to w.
func (b Board) Write(w io.Writer) error { return render(w, boardTemplate, b) }

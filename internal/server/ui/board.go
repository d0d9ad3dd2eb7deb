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
	// boardScript refreshes a page in place. It leaves the toolbar alone, because the user may be typing there. The script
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
{{define "live"}}<div role="alert">
<p class="news bad connection" id="ended" hidden>The board is not responding, so this page may be out of date.
{{if .Frame.User}}If this lasts, contact your administrator.{{else}}Run "kubectl workitem board" again.{{end}}</p>
{{- if .Frame.User}}
<p class="news bad connection" id="signed-out" hidden>Your session has ended, so this page may be out of date.
<a href="/login" target="_blank">Sign in again in a new tab</a></p>
<p class="news bad connection" id="unavailable" hidden>The cluster is not responding. This page keeps trying.</p>
<p class="news bad connection" id="changed" hidden>Your access has changed. Reload this page.</p>
{{- end}}
</div>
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
	// URL is the address from which the page refreshes itself. If it is empty, the page uses its own.
	URL string
	// Title names the view. Scope, such as "Namespace ops", may be empty.
	Title, Scope string
	// Summary counts the overdue work of the chosen teams, regardless of the other filters. It may be empty.
	Summary string
	// Warning reports that the data is stale or incomplete. It is empty otherwise.
	Warning string
	Toolbar Toolbar
	// NewURL leads to the form that adds a deadline. It is empty if the user cannot add one.
	NewURL string
	// Alerts and the less urgent Hints precede the results. Notes follow them.
	Alerts, Hints, Notes []Note
	// One of List, Empty and Months is set, unless the filters are invalid.
	List   *List
	Empty  *EmptyList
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

// Toolbar is the search and the menus of a Board.
type Toolbar struct {
	// Action is the URL of the view without a query.
	Action string
	Search string
	// Teams is nil if there is no team to choose.
	Teams *TeamMenu
	// Fields are in the Filters menu. Hidden are submitted with them.
	Fields, Hidden []Field
	// Owners are the names that the field for the owner suggests.
	Owners []string
	// Applied has a link for each field that is set, which clears that field.
	Applied []Link
	// ResetURL removes all filters. It is empty if none is set.
	ResetURL string
	// Downloads are exports of the results, and DownloadHint describes their content.
	Downloads    []Download
	DownloadHint string
}

// TeamMenu filters a Board by team.
type TeamMenu struct {
	Selected string
	Choices  []Choice
}

// Download is a link to a file.
type Download struct{ Label, Hint, URL string }

// Field is a control of a Toolbar.
type Field struct {
	Name, Label, Value string
	// Type is the type of an input element. A field with Choices is a select element instead.
	Type      string
	Choices   []Choice
	IsInvalid bool
	// HasOwners makes the field suggest the Owners of its Toolbar.
	HasOwners bool
}

// Note is a sentence, optionally followed by a link. ID must be stable, so that a refresh can restore the focus.
type Note struct{ ID, Text, LinkText, URL string }

// List is one page of work items.
type List struct {
	// Caption reports which rows of how many are shown.
	Caption string
	Columns []Column
	Groups  []Group
	// IsMine is true if the user owns all rows, so that a phone can omit the owner.
	IsMine bool
	// ItemQuery, such as "?list=page%3D2", is appended to the link of each row.
	ItemQuery string
	// Page counts from 1. The URLs are empty where there is no such page.
	Page, Pages                             int
	FirstURL, PreviousURL, NextURL, LastURL string
}

// Group is a part of a List.
type Group struct {
	// Label is empty if the list has no headings.
	Label string
	// Total counts the group's rows on all pages.
	Total     int
	IsOverdue bool
	Rows      []Row
}

// EmptyList replaces a List that has no rows.
type EmptyList struct {
	// Without Advice, the page explains how deadlines are added.
	Title, Advice string
	Link          *Link
}

// Column is a column heading of a List.
type Column struct {
	// URL sorts by the column. It is empty if the column cannot be sorted.
	Label, URL string
	// Order is ascending or descending if the list is sorted by this column.
	Order string
}

// Row is one deadline on a Board.
type Row struct {
	// Link is the URL of the item's page. It is empty if a schedule has yet to create the item. ID tells the links of
	// one item's deadlines apart.
	Link, ID    string
	IsScheduled bool
	// Subject distinguishes the items of a schedule with spec.each, which can share a title and a due time.
	Title, Subject string
	// Outcome, such as Completed, is that of a finished deadline. Others have a Distance, such as "in 3 days".
	Outcome, Distance string
	IsOverdue         bool
	// Due is nil without a due time, and SnoozeEnd without a snooze.
	Due, SnoozeEnd *Day
	// Team is empty if the list has no such column, and Priority if it is Normal.
	Team, Owner, Priority string
	// AcknowledgedBy is empty if the item is unacknowledged.
	AcknowledgedBy string
	// Warning is a sentence about the deadline, or empty. Its timestamps are in UTC.
	Warning string
	// Problem is a short label for what keeps the notifications from arriving, or empty.
	Problem string
}

// Day is a time with a short label, such as "30 Dec".
type Day struct {
	At       time.Time
	Label    string
	IsAllDay bool
}

// NewDay labels a time in the time zone of now.
func NewDay(at, now time.Time) *Day {
	return &Day{At: at.In(now.Location()), Label: DescribeDay(at, now)}
}

// Months counts deadlines by due time.
type Months struct {
	Caption string
	// PreviousURL and NextURL lead to the adjacent years. They are empty where there is no such page.
	PreviousURL, NextURL string
	Periods              []Period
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

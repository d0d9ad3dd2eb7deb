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
	//go:embed board.js
	boardScript string
	//go:embed board.html
	boardPage string
	//go:embed delivery.html
	deliveryPage string

	// liveRefreshBlocks keeps a page up to date: in place with JavaScript, and otherwise by reloading it.
	liveRefreshBlocks = `{{define "head"}}<noscript><meta http-equiv="refresh" content="10"></noscript>
<style>` + boardStyle + `</style>{{end}}
{{define "live"}}<p class="news bad" id="ended" role="alert" hidden>Live updates have stopped. Run "kubectl workitem board" again to resume them.</p>
<script>` + boardScript + `</script>{{end}}`

	boardTemplate      = NewTemplate(liveRefreshBlocks + boardPage)
	deliveryTemplate   = NewTemplate(liveRefreshBlocks + deliveryPage)
	liveNoticeTemplate = NewTemplate(liveRefreshBlocks + noticePage)
)

// LivePolicy is the Content-Security-Policy for Board, Delivery and LiveNotice. It extends Policy so that they can poll
// their origin for updates.
var LivePolicy = strings.NewReplacer(
	"style-src ", "style-src "+cspHash(boardStyle)+" ", "script-src ", "script-src "+cspHash(boardScript)+" ",
).Replace(Policy) + "; connect-src 'self'"

// Board is the overview page that lists work items.
type Board struct {
	// Scope describes the scope of the list.
	Scope string
	// Summary is a short status summary.
	Summary string
	// Warning reports that the data is stale or incomplete. It is empty otherwise.
	Warning string
	// Sections are groups of items, the most urgent first.
	Sections []Section
	// Unlisted describes the items that are not listed.
	Unlisted string
}

// Section is a section of a Board.
type Section struct {
	// Name is the heading. Count includes the items that are not in Rows.
	Name  string
	Count int
	Rows  []Row
	// EmptyText is the text shown if there are no rows.
	EmptyText string
	// Omitted reports how many items are omitted. It is empty if none are.
	Omitted string
}

// Row is one item on a Board.
type Row struct {
	// Link is the URL of the item's page.
	Link string
	// Title is user input. Name is the item's name, with its namespace where needed.
	Title, Name string
	// Priority is empty for normal priority.
	Priority string
	// Due is the due time relative to now, and DueTime the absolute time. IsOverdue is true once it has passed.
	Due       string
	DueTime   time.Time
	IsOverdue bool
	// AcknowledgedBy is empty if the item is unacknowledged, and Assignee if it is unassigned.
	AcknowledgedBy, Assignee string
	// Next describes the next scheduled notification, if any.
	Next string
	// DeliveryStatus summarizes the item's notifications. HasProblem is true if they need manual action, which turns
	// the status into a link to the item's page.
	DeliveryStatus string
	HasProblem     bool
}

// LiveNotice is a self-refreshing Notice, shown in place of a page that may become available later.
type LiveNotice Notice

// Write renders the page to w.
func (n LiveNotice) Write(w io.Writer) error { return render(w, liveNoticeTemplate, n) }

// Write renders the page to w.
func (b Board) Write(w io.Writer) error { return render(w, boardTemplate, b) }

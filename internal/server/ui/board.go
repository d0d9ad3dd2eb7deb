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

	// liveRefreshBlocks has a page follow what it shows: with a script, in place, and without one by loading it again.
	liveRefreshBlocks = `{{define "head"}}<noscript><meta http-equiv="refresh" content="10"></noscript>
<style>` + boardStyle + `</style>{{end}}
{{define "live"}}<p class="news bad" id="ended" role="alert" hidden>This page is no longer kept up to date: its command has ended. Run "kubectl workitem board" again.</p>
<script>` + boardScript + `</script>{{end}}`

	boardTemplate      = NewTemplate(liveRefreshBlocks + boardPage)
	deliveryTemplate   = NewTemplate(liveRefreshBlocks + deliveryPage)
	liveNoticeTemplate = NewTemplate(liveRefreshBlocks + noticePage)
)

// LivePolicy is the Content-Security-Policy of a Board, a Delivery and a LiveNotice: that of every page, and they may ask the server
// that they came from for news.
var LivePolicy = strings.NewReplacer(
	"style-src ", "style-src "+cspHash(boardStyle)+" ", "script-src ", "script-src "+cspHash(boardScript)+" ",
).Replace(Policy) + "; connect-src 'self'"

// Board is the page of many work items.
type Board struct {
	// Place says which items these are.
	Place string
	// Sum says in a few words how things stand.
	Sum string
	// Old says since when the page is not up to date; empty if it is.
	Old string
	// Parts are groups of items, the most urgent first.
	Parts []Part
	// Rest says what the page leaves out.
	Rest string
}

// Part is a group of items.
type Part struct {
	// Name is the heading, and Count how many items there are, with those that are not listed.
	Name  string
	Count int
	Rows  []Row
	// None says that there are none.
	None string
	// More says how many are not listed; empty if all are.
	More string
}

// Row is one item of many.
type Row struct {
	// Link is the address of its own page.
	Link string
	// Title is as a user has written it. Place is the name, and the namespace where that matters.
	Title, Place string
	// Priority is empty if it is an ordinary one.
	Priority string
	// Due says how far away the due time is, and At when it is. Late tells that it has passed.
	Due  string
	At   time.Time
	Late bool
	// Holder is who has the item; empty if nobody has. Assignee is who should do it.
	Holder, Assignee string
	// Next is of what people hear next; empty if that is nothing.
	Next string
	// Told says whether people were told; Trouble that somebody has to see to it, for which it leads to the item's page.
	Told    string
	Trouble bool
}

// LiveNotice is a Notice in the place of a page that may be there later.
type LiveNotice Notice

// Write writes the page.
func (n LiveNotice) Write(w io.Writer) error { return render(w, liveNoticeTemplate, n) }

// Write writes the page.
func (b Board) Write(w io.Writer) error { return render(w, boardTemplate, b) }

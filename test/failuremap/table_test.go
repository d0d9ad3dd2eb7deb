// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var (
	head        = line{"window", []string{"a", "b"}}
	sampleNotes = []string{"W1: " + strings.Repeat("many words ", 30), "W2: few words"}
	lines       = []line{{"W1: one", []string{"1 request; no claim", ""}}, {"W2: two", []string{"2 requests, 1 key", "0 requests"}}}
)

func TestTable_RoundTrips(t *testing.T) {
	t.Parallel()
	page := "# Title\n\n" + beginMark + "\nwhatever was here\n" + endMark + "\n\ntext\n"
	written, err := writeTable(page, head, lines, sampleNotes)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(written, "# Title\n\n"+beginMark+"\n| window |") || !strings.HasSuffix(written, "\n- W2: few words\n"+endMark+"\n\ntext\n") {
		t.Errorf("the text around the table changed:\n%s", written)
	}
	read, err := readTable(written)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range lines {
		if !slices.Equal(read[l.window], l.cells) {
			t.Errorf("%s: read %q, wrote %q", l.window, read[l.window], l.cells)
		}
	}
	if len(read) != len(lines) {
		t.Errorf("read %d lines, wrote %d", len(read), len(lines))
	}
	again, err := writeTable(written, head, lines, sampleNotes)
	if err != nil || again != written {
		t.Errorf("writing the same table again (error: %v) changed the page:\n%s", err, again)
	}
}

func TestTable_PageWithoutMarkersIsRejected(t *testing.T) {
	t.Parallel()
	for _, page := range []string{"", "text\n", beginMark + "\n| a |\n", endMark + "\n" + beginMark + "\n"} {
		if _, err := readTable(page); !errors.Is(err, errNoBlock) {
			t.Errorf("reading %q: got %v", page, err)
		}
		if _, err := writeTable(page, head, lines, sampleNotes); !errors.Is(err, errNoBlock) {
			t.Errorf("writing into %q: got %v", page, err)
		}
	}
}

func TestTable_PlainTextFits(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("several words, ", 20)
	text := plainTable(header(), []line{{long, []string{long, "", long}}}, []string{long})
	for row := range strings.SplitSeq(text, "\n") {
		if n := utf8.RuneCountInString(row); n > 160 {
			t.Errorf("%d characters: %s", n, row)
		}
	}
	if got, want := strings.Count(text, "several"), 4*20; got != want {
		t.Errorf("got %d words, want %d:\n%s", got, want, text)
	}
}

func TestCell_ShowsTheMeasurement(t *testing.T) {
	t.Parallel()
	for want, c := range map[string]cell{
		"1 transition, 2 requests, 0 effects":                                                 {Transitions: new(1), Calls: new(2), Effects: new(0)},
		"Pending, no claim; 2 requests, 1 key":                                                {Phase: "Pending", Claim: "no claim", Calls: new(2), Keys: new(1)},
		"1 and 0 requests, 1 write accepted, 2 rejected":                                      {CallsOfEach: []int{1, 0}, Accepted: new(1), Rejected: new(2)},
		"after crash: nothing; total: 2 outboxes; late write rejected; no guarantee reported": {Left: "after crash: nothing", Outboxes: new(2), Late: "late write rejected", Label: "no guarantee reported"},
		"request continues; 1 effect; late write accepted, outcome kept":                      {Call: "request continues", Effects: new(1), Late: "late write accepted", Outcome: "outcome kept"},
		"claim held until expiry; 0 writes accepted; no outcome recorded":                     {Claim: "claim held until expiry", Accepted: new(0), Outcome: "no outcome recorded"},
	} {
		if got := c.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWindows_HaveUniqueNamesThatFitATable(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, w := range windows() {
		if seen[w.id] || strings.ContainsAny(w.name(), "|\n") {
			t.Errorf("the window %q is a duplicate or contains a table separator", w.name())
		}
		seen[w.id] = true
	}
	if len(designs()) != len(header().cells) {
		t.Errorf("there are %d designs and %d columns", len(designs()), len(header().cells))
	}
}

func TestWindows_MatchTheDocs(t *testing.T) {
	t.Parallel()
	if *write {
		t.Skip("the page is about to be written")
	}
	_, page, err := readPage()
	if err != nil {
		t.Fatal(err)
	}
	read, err := readTable(page)
	if err != nil {
		t.Fatal(err)
	}
	var lines []line
	for _, w := range windows() {
		cells := read[w.name()]
		if cells == nil {
			t.Errorf("the page has no line for %s", w.name())
		}
		lines = append(lines, line{w.name(), cells})
		delete(read, w.name())
	}
	for name := range read {
		t.Errorf("the page has a line for %s, which is not measured", name)
	}
	if written, err := writeTable(page, header(), lines, notes()); err != nil || written != page {
		t.Errorf("the table's header or notes differ from the output of -write (%v):\n%s", err, written)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

func TestColorWriter_ColorsOnlyPhases(t *testing.T) {
	t.Parallel()
	table := `NAME     PHASE       TITLE
Sent-x   Overdue     Held by legal
done     Completed   Overdue books
last     Open        Overdue
`
	want := strings.NewReplacer("Overdue  ", red+"Overdue"+reset+"  ", "Completed", green+"Completed"+reset, "Overdue\n", red+"Overdue"+reset+"\n").Replace(table)
	var out bytes.Buffer
	p := &colorWriter{out: &out}
	for piece := range strings.SplitAfterSeq(table, " ") { // A tabwriter writes in small pieces.
		if n, err := p.Write([]byte(piece)); n != len(piece) || err != nil {
			t.Fatalf("wrote %d of %d: %v", n, len(piece), err)
		}
	}
	if out.String() != want {
		t.Errorf("got\n%q\nwant\n%q", out.String(), want)
	}
}

// Yellow, white and bright colors are unreadable on white, and blue is unreadable on black.
func TestPhaseColors_AreReadableOnBlackAndWhite(t *testing.T) {
	t.Parallel()
	for phase, color := range phaseColors {
		if !slices.Contains([]string{"\x1b[31m", "\x1b[32m", "\x1b[35m", "\x1b[36m"}, color) {
			t.Errorf("%s has the unreadable color %q", phase, color)
		}
	}
}

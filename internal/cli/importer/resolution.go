// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// otherResolutions stands for every unknown value in --resolution.
const otherResolutions = "*"

// Resolutions has the state that the user has chosen for values of the column Resolution, by their folded text.
type Resolutions map[string]v1alpha1.WorkItemState

// ParseResolutions parses the values of --resolution, such as Declined=cancelled.
func ParseResolutions(texts []string) (Resolutions, error) {
	resolutions := Resolutions{}
	for _, text := range texts {
		value, word, _ := strings.CutLast(text, "=")
		state, _ := parseStatus(spreadsheet.Cell{Text: strings.TrimSpace(word)}, "")
		key := foldResolution(value)
		if key == "" || state == notFinished {
			return nil, fmt.Errorf("invalid --resolution value %q: use VALUE=done or VALUE=cancelled", text)
		}
		if earlier, isRepeated := resolutions[key]; isRepeated && earlier != state {
			return nil, fmt.Errorf("--resolution gives both done and cancelled for %q; give one of them", value)
		}
		resolutions[key] = state
	}
	return resolutions, nil
}

func foldResolution(text string) string { return strings.ToLower(collapseWhitespace(text)) }

// applyResolution decides about a row that is closed. An issue tracker also closes the work that was not done, and only the
// resolution shows which it is.
func (p *parser) applyResolution(entry *Entry, closed decision) decision {
	cell := entry.cells.Cell(p.columns.resolution)
	chosen, isChosen := p.Resolutions[foldResolution(cell.Text)]
	if !isChosen && noValuePattern.MatchString(cell.Text) {
		return closed
	}
	if entry.lastImport.isDone() {
		if chosen == v1alpha1.StateCancelled {
			p.rowNotes.add(entry.Row, `not cancelled, because an earlier import completed the item; use "reopen" and "cancel" to correct that`)
		}
		return closed // Otherwise, the row would cancel an item that a user has reopened or renewed since.
	}
	closed.state = p.parseResolution(entry, cell)
	column := p.columns.describe(p.columns.resolution)
	if closed.state == v1alpha1.StateCancelled {
		p.rowNotes.add(entry.Row, "cancelled, because %s has a value such as %s", column, spreadsheet.Quote(cell.Text))
	}
	if closed.state == notFinished {
		p.refuseResolution(entry, column, collapseWhitespace(cell.Text))
	}
	return closed
}

// parseResolution returns the state that a resolution means, or notFinished if that is unknown.
func (p *parser) parseResolution(entry *Entry, cell spreadsheet.Cell) v1alpha1.WorkItemState {
	text := foldResolution(cell.Text)
	if state, isChosen := p.Resolutions[text]; isChosen {
		return state
	}
	if text == "fixed" {
		return v1alpha1.StateCompleted // As a status, it can mean that the work awaits a review.
	}
	if state, _ := parseStatus(spreadsheet.Cell{Text: strings.ReplaceAll(text, "_", " ")}, ""); state != notFinished {
		return state
	}
	if entry.lastImport.Cells[stateName] == hashText(string(v1alpha1.StateCancelled)) {
		return v1alpha1.StateCancelled // The flag of an earlier run has settled the row.
	}
	return p.Resolutions[otherResolutions]
}

// refuseResolution gives the flags for each value, unless the column seems to have free text.
func (p *parser) refuseResolution(entry *Entry, column, value string) {
	const maxValueLength = 60
	message := fmt.Sprintf("%s has the unknown value %s; if the work was not done, pass --resolution %s, and otherwise --resolution %s",
		column, spreadsheet.Quote(value), cmdutil.QuoteArgument(value+"=cancelled"), cmdutil.QuoteArgument(value+"=done"))
	isListed := slices.ContainsFunc(p.refusals, func(m rowMessage) bool { return m.text == message })
	isPrintable := len(value) <= maxValueLength && display.Sanitize(value) == value
	if !isListed && (len(p.refusals) >= maxErrors || !isPrintable) {
		message = column + " has other unknown values; if they all mean that the work was done, pass --resolution '*=done'"
	}
	p.refusals.addText(entry.Row, message)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"cmp"
	"fmt"
	"regexp"
)

// link is a hyperlink on a range of cells.
type link struct {
	cellRange

	// id names the relationship that has the target. It is empty if a formula has the target.
	id, target string
	// fragment is the part of a URL after "#", which Excel stores separately.
	fragment string
}

// linkFormulaPattern matches a HYPERLINK formula whose target is a constant. A workbook does not store a computed target.
var linkFormulaPattern = regexp.MustCompile(`(?i)^HYPERLINK\(\s*"([^"]+)"\s*[,)]`)

// applyLinks sets Cell.Link in the first column of each link's range. targets has the sheet's relationships.
func (l layout) applyLinks(rows []Row, targets map[string]string) error {
	size := 0
	for _, link := range l.links {
		target := cmp.Or(link.target, targets[link.id])
		if target == "" {
			continue
		}
		if link.fragment != "" {
			target += "#" + link.fragment
		}
		first, _ := findRow(rows, link.top)
		end, _ := findRow(rows, link.bottom+1)
		// Any number of links and cells can share one stored target.
		size += len(target) * max(end-first, 1)
		if size > MaxExpandedSize {
			return fmt.Errorf("the links of the cells are larger than the limit of %d MiB; save the sheet as CSV", MaxExpandedSize>>20)
		}
		for i := first; i < end; i++ {
			if !rows[i].Cell(link.left).IsEmpty() {
				rows[i].Cells[link.left].Link = target
			}
		}
	}
	return nil
}

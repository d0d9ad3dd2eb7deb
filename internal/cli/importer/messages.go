// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
)

// rowMessages collects notes or warnings about rows. Rows with the same format share one message.
type rowMessages []rowMessage

// rowMessage applies to several rows. text has the example of the first.
type rowMessage struct {
	format, text string
	rows         []int
}

// add records a message for a row. If an earlier row had the same format, add only appends the row number to that message. So
// examples, which are the arguments of the format, are shown only for the first row.
func (m *rowMessages) add(row int, format string, examples ...any) {
	m.addMessage(row, format, fmt.Sprintf(format, examples...))
}

func (m *rowMessages) addMessage(row int, format, text string) {
	i := slices.IndexFunc(*m, func(message rowMessage) bool { return message.format == format })
	if i < 0 {
		*m = append(*m, rowMessage{format: format, text: text, rows: []int{row}})
		return
	}
	message := &(*m)[i]
	if at, isListed := slices.BinarySearch(message.rows, row); !isListed {
		message.rows = slices.Insert(message.rows, at, row)
	}
}

// addText records a message that has no examples.
func (m *rowMessages) addText(row int, text string) { m.addMessage(row, text, text) }

func (m *rowMessages) list() []string {
	var texts []string
	for _, message := range *m {
		texts = append(texts, spreadsheet.FormatRows(message.rows)+": "+message.text)
	}
	return texts
}

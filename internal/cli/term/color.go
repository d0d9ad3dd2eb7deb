// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"bytes"
	"io"
	"regexp"
)

// The colours, as terminals know them: those that can be read on black and on white.
const (
	red     = "\x1b[31m"
	magenta = "\x1b[35m"
	green   = "\x1b[32m"
	plain   = "\x1b[0m"
)

// colours has the phases that people look for.
var colours = map[string]string{
	"Overdue": red, "DeadLettered": red,
	"Held": magenta, "Pending": magenta, "Quiet": magenta, "Recorded": magenta, "Retrying": magenta, "Suspended": magenta, "Waiting": magenta,
	"Sent": green, "Completed": green,
}

// cell finds the cells of a printed table: at least two spaces are between them.
var cell = regexp.MustCompile(`\S+(?: \S+)*`)

// painter colours the phases in a table. It does so after the columns have their widths:
// those would count the colours too.
type painter struct {
	out  io.Writer
	line []byte
}

// NewColorWriter returns a writer that colors the phases in an aligned table.
func NewColorWriter(out io.Writer) io.Writer { return &painter{out: out} }

// Write passes whole lines on; the table ends with one.
func (p *painter) Write(b []byte) (int, error) {
	p.line = append(p.line, b...)
	end := bytes.LastIndexByte(p.line, '\n') + 1
	if end == 0 {
		return len(b), nil
	}
	_, err := p.out.Write(cell.ReplaceAllFunc(p.line[:end], func(found []byte) []byte { return []byte(paint(string(found))) }))
	p.line = append(p.line[:0], p.line[end:]...)
	return len(b), err
}

// paint colours a phase.
func paint(phase string) string {
	colour, ok := colours[phase]
	if !ok {
		return phase
	}
	return colour + phase + plain
}

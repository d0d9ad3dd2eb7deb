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
	reset   = "\x1b[0m"
)

// phaseColors has the phases that people look for.
var phaseColors = map[string]string{
	"Overdue": red, "DeadLettered": red,
	"Held": magenta, "Pending": magenta, "Quiet": magenta, "Recorded": magenta, "Retrying": magenta, "Suspended": magenta, "Waiting": magenta,
	"Sent": green, "Completed": green,
}

// cellPattern finds the cells of a printed table: at least two spaces are between them.
var cellPattern = regexp.MustCompile(`\S+(?: \S+)*`)

// colorWriter colours the phases in a table. It does so after the columns have their widths:
// those would count the colours too.
type colorWriter struct {
	out  io.Writer
	line []byte
}

// NewColorWriter returns a writer that colors the phases in an aligned table.
func NewColorWriter(out io.Writer) io.Writer { return &colorWriter{out: out} }

// Write passes whole lines on; the table ends with one.
func (p *colorWriter) Write(b []byte) (int, error) {
	p.line = append(p.line, b...)
	end := bytes.LastIndexByte(p.line, '\n') + 1
	if end == 0 {
		return len(b), nil
	}
	_, err := p.out.Write(cellPattern.ReplaceAllFunc(p.line[:end], func(found []byte) []byte { return []byte(colorize(string(found))) }))
	p.line = append(p.line[:0], p.line[end:]...)
	return len(b), err
}

// colorize colours a phase.
func colorize(phase string) string {
	color, ok := phaseColors[phase]
	if !ok {
		return phase
	}
	return color + phase + reset
}

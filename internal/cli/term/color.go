// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"bytes"
	"io"
	"regexp"
)

// ANSI escape sequences. These colors are readable on both black and white backgrounds.
const (
	red     = "\x1b[31m"
	magenta = "\x1b[35m"
	green   = "\x1b[32m"
	reset   = "\x1b[0m"
)

// phaseColors are the colors of the highlighted phases.
var phaseColors = map[string]string{
	"Overdue": red, "DeadLettered": red,
	"Held": magenta, "Pending": magenta, "Quiet": magenta, "Recorded": magenta,
	"Retrying": magenta, "Suspended": magenta, "Waiting": magenta,
	"Sent": green, "Completed": green,
}

// cellPattern matches one cell of a printed table. Cells are separated by at least two spaces.
var cellPattern = regexp.MustCompile(`\S+(?: \S+)*`)

// colorWriter colors the phases in a table. It runs after the columns are aligned, because the escape sequences would
// otherwise count towards their width.
type colorWriter struct {
	out  io.Writer
	line []byte
}

// NewColorWriter returns a writer that colors the phases in an aligned table.
func NewColorWriter(out io.Writer) io.Writer { return &colorWriter{out: out} }

// Write buffers its input and writes complete lines. A table always ends with a newline.
func (p *colorWriter) Write(b []byte) (int, error) {
	p.line = append(p.line, b...)
	end := bytes.LastIndexByte(p.line, '\n') + 1
	if end == 0 {
		return len(b), nil
	}
	colored := cellPattern.ReplaceAllFunc(p.line[:end], func(cell []byte) []byte { return []byte(colorize(string(cell))) })
	_, err := p.out.Write(colored)
	p.line = append(p.line[:0], p.line[end:]...) // Keep the incomplete last line.
	return len(b), err
}

// colorize returns phase with its color, if it has one.
func colorize(phase string) string {
	color, ok := phaseColors[phase]
	if !ok {
		return phase
	}
	return color + phase + reset
}

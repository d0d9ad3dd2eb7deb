// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"io"
	"regexp"
	"strings"
	"unicode/utf8"
)

var (
	// wordPattern matches text that is never split: a word, or a quoted kubectl command that users may want to copy.
	wordPattern = regexp.MustCompile(`\S*"kubectl [^"]*"\S*|\S+`)
	// shellWordPattern matches one shell word, including quoted spaces.
	shellWordPattern = regexp.MustCompile(`(?:[^\s"']|"[^"]*"|'[^']*'|["'])+`)
	// trailingCommandPattern matches a line that ends with a kubectl command.
	trailingCommandPattern = regexp.MustCompile(`^(.*: | *)(kubectl .+)$`)
)

// Wrap breaks text into lines of at most width characters; 0 means unlimited. Continuation lines start with indent.
// Words that are too long, such as object names, are not split.
func Wrap(text string, width int, indent string) string {
	if width == 0 {
		return text
	}
	return joinWrapped(wordPattern.FindAllString(text, -1), width, indent, "")
}

// WrapCommand is like Wrap for a shell command. It ends continued lines with a backslash.
func WrapCommand(command string, width int, indent string) string {
	if width == 0 || utf8.RuneCountInString(indent+command) <= width {
		return command
	}
	return joinWrapped(shellWordPattern.FindAllString(command, -1), width, indent+"  ", ` \`)
}

// joinWrapped joins words into lines, and appends end to every line but the last.
func joinWrapped(words []string, width int, indent, end string) string {
	var out strings.Builder
	used := utf8.RuneCountInString(indent)
	for i, word := range words {
		n := utf8.RuneCountInString(word)
		if i > 0 {
			fits := used+1+n+len(end) <= width
			if fits {
				out.WriteByte(' ')
				used++
			} else {
				out.WriteString(end + "\n" + indent)
				used = utf8.RuneCountInString(indent)
			}
		}
		out.WriteString(word)
		used += n
	}
	return out.String()
}

// wrapMessage wraps the lines of text that are too long. A command at the end of such a line starts on its own line.
func wrapMessage(text string, width int) string {
	if width == 0 {
		return text
	}
	var out strings.Builder
	for line := range strings.Lines(text) {
		line, ended := strings.CutSuffix(line, "\n")
		out.WriteString(wrapLine(line, width))
		if ended {
			out.WriteByte('\n')
		}
	}
	return out.String()
}

func wrapLine(line string, width int) string {
	const indent = "  "
	if utf8.RuneCountInString(line) <= width {
		return line
	}
	if found := trailingCommandPattern.FindStringSubmatch(line); found != nil {
		introduction := found[1]
		command := found[2]
		before := Wrap(introduction, width, indent)
		if before != "" {
			before += "\n"
		}
		return before + indent + WrapCommand(command, width, indent)
	}
	margin := line[:len(line)-len(strings.TrimLeft(line, " "))]
	rest := ""
	if strings.HasSuffix(line, " ") {
		rest = " " // Keep the trailing space of a prompt.
	}
	return margin + Wrap(line, width, margin+indent) + rest
}

// wrapWriter wraps its output at the terminal width.
type wrapWriter struct {
	out     io.Writer
	columns func(stream io.Writer) int
}

// NewWrapWriter returns a writer that wraps lines at the width that columns reports for out. Each Write must
// contain whole messages.
func NewWrapWriter(out io.Writer, columns func(stream io.Writer) int) io.Writer {
	return wrapWriter{out, columns}
}

// Write implements io.Writer.
func (f wrapWriter) Write(b []byte) (int, error) {
	if _, err := io.WriteString(f.out, wrapMessage(string(b), f.columns(f.out))); err != nil {
		return 0, err
	}
	return len(b), nil
}

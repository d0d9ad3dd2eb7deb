// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"strings"
	"unicode"
)

const (
	maxNameLength     = 100
	maxNoteLength     = 2000
	maxAssigneeLength = 253
)

// buildNote joins the name and the note from the form and removes characters that the API rejects. ok is false if
// either is too long.
func buildNote(name, note string) (joined string, ok bool) {
	name = sanitizeName(name)
	note = strings.TrimSpace(sanitizeText(normalizeNewlines(note)))
	ok = len([]rune(name)) <= maxNameLength && len([]rune(note)) <= maxNoteLength
	if name == "" {
		return note, ok
	}
	if note == "" {
		return name, ok
	}
	return name + ": " + note, ok
}

func normalizeNewlines(text string) string {
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
}

func sanitizeName(name string) string { return strings.Join(strings.Fields(sanitizeText(name)), " ") }

// sanitizeText replaces invalid UTF-8 and removes control characters other than newline and tab.
func sanitizeText(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsControl(c) && c != '\n' && c != '\t' {
			return -1
		}
		return c
	}, strings.ToValidUTF8(text, "\uFFFD"))
}

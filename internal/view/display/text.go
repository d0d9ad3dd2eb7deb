// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package display formats times, user names and the fields of an item in the same way for the plugin and the board.
package display

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
)

// None is the placeholder for an empty cell, as in kubectl.
const None = "<none>"

// RelativeTime formats t relative to now, as in "in 3h" or "5m ago". It returns None for a nil or zero time.
func RelativeTime(t *metav1.Time, now time.Time) string {
	if t.IsZero() {
		return None
	}
	if d := t.Sub(now); d > 0 {
		return "in " + duration.HumanDuration(d.Round(time.Second))
	}
	return duration.HumanDuration(now.Sub(t.Time)) + " ago"
}

// Sanitize makes untrusted text safe to print on one line: it replaces whitespace with spaces and removes non-printable
// characters, which a terminal could interpret.
func Sanitize(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return ' '
		}
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, text)
}

// UserName returns a recorded user name, which is untrusted and may be empty, for printing.
func UserName(name string) string {
	return Sanitize(cmp.Or(name, "an unknown user"))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
)

// LocalTime is a time as the clocks around the user show it, with their zone: what was understood.
func LocalTime(t *metav1.Time, now time.Time) string {
	return t.In(now.Location()).Format(time.RFC3339)
}

// Age is how long ago a time is, as kubectl writes it.
func Age(t metav1.Time, now time.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(t.Time))
}

// RelativeTime is a time as people say it: "in 3h", "5m ago". None is "<none>".
func RelativeTime(t *metav1.Time, now time.Time) string {
	if t.IsZero() {
		return None
	}
	if d := t.Sub(now); d > 0 {
		return "in " + duration.HumanDuration(d.Round(time.Second))
	}
	return duration.HumanDuration(now.Sub(t.Time)) + " ago"
}

// None stands in a cell that has nothing to say, as kubectl has it.
const None = "<none>"

func OrNone[T ~string](value T) string {
	if value == "" {
		return None
	}
	return string(value)
}

// Timestamp is a time in RFC 3339.
func Timestamp(t *metav1.Time) string {
	if t.IsZero() {
		return None
	}
	return t.UTC().Format(time.RFC3339)
}

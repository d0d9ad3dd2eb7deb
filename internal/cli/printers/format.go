// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package printers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
)

// LocalTime formats t as RFC 3339 in the time zone of now, so that users can check how their input was interpreted.
func LocalTime(t *metav1.Time, now time.Time) string {
	return t.In(now.Location()).Format(time.RFC3339)
}

// Age formats the time since t like kubectl's AGE column.
func Age(t metav1.Time, now time.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(t.Time))
}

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

// None is the placeholder for an empty cell, as in kubectl.
const None = "<none>"

// OrNone returns value, or None if it is empty.
func OrNone[T ~string](value T) string {
	if value == "" {
		return None
	}
	return string(value)
}

// Timestamp formats t as RFC 3339 in UTC. It returns None for a nil or zero time.
func Timestamp(t *metav1.Time) string {
	if t.IsZero() {
		return None
	}
	return t.UTC().Format(time.RFC3339)
}

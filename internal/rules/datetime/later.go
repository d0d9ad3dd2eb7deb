// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datetime

import "time"

// Later returns the later of two times. The zero time is earlier than any other.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// CompareZeroLast orders times from early to late, followed by the zero time.
func CompareZeroLast(a, b time.Time) int {
	if a.IsZero() || b.IsZero() {
		return b.Compare(a) // The zero time is the earliest, so the reverse order puts it last.
	}
	return a.Compare(b)
}

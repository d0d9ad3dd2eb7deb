// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import "slices"

// Fit encodes an event in at most limit bytes. It truncates the description, or Text if that is set, as little as
// possible. If that is not enough, it drops links from the end. Nothing else is shortened, so the remaining fields
// must fit at the maximum sizes that admission allows.
func Fit(e Event, limit int, encode func(Event) string) string {
	for {
		if body := fitDescription(e, limit, encode); len(body) <= limit || len(e.Data.Links) == 0 {
			return body
		}
		e.Data.Links = e.Data.Links[:len(e.Data.Links)-1]
	}
}

// fitDescription encodes an event with as much of its description or Text as fits.
func fitDescription(e Event, limit int, encode func(Event) string) string {
	body := encode(e)
	if len(body) <= limit {
		return body
	}
	const ellipsis = "…"
	long := &e.Data.Description
	if e.Text != "" {
		long = &e.Text
	}
	full := *long
	var cuts []int
	for i := range full {
		cuts = append(cuts, i)
	}
	if len(cuts) == 0 {
		return body
	}
	// Find the first cut that does not fit. The one before it is the longest that does.
	i, _ := slices.BinarySearchFunc(cuts, limit, func(cut, limit int) int {
		*long = full[:cut] + ellipsis
		if len(encode(e)) <= limit {
			return -1
		}
		return 1
	})
	*long = full[:cuts[max(i-1, 0)]] + ellipsis
	return encode(e)
}

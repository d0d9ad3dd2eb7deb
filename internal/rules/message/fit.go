// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import "slices"

// ellipsis marks the end of a truncated text.
const ellipsis = "…"

// Fit encodes an event in at most limit bytes. It truncates the note and then the description, or Text if
// that is set, as little as possible. If that is not enough, it drops links from the end, and finally truncates the
// headline. The list of a digest loses whole lines. The remaining fields must fit at the maximum sizes that admission
// allows.
func Fit(e Event, limit int, encode func(Event) string) string {
	for {
		short := e // Each round starts with the full texts, because a dropped link leaves more room for them.
		texts := []*string{&short.Data.CompletionNote, &short.Data.AcknowledgementNote, &short.Data.Description, &short.Text}
		if len(e.Data.Links) == 0 {
			texts = append(texts, &short.Data.Headline)
		}
		body := encode(short)
		fits := func() bool { return len(encode(short)) <= limit }
		if len(body) > limit && e.isDigest() {
			short.truncateList(fits)
			body = encode(short)
		}
		for _, text := range texts {
			if len(body) > limit && *text != "" {
				truncate(text, fits)
				body = encode(short)
			}
		}
		if len(body) <= limit || len(e.Data.Links) == 0 {
			return body
		}
		e.Data.Links = e.Data.Links[:len(e.Data.Links)-1]
	}
}

// truncate replaces a non-empty text with its longest prefix, followed by an ellipsis, for which fits returns true.
func truncate(text *string, fits func() bool) {
	full := *text
	var cuts []int // The offset of each character, so that no cut splits one.
	for i := range full {
		cuts = append(cuts, i)
	}
	// Find the first cut that does not fit. The one before it is the longest that does.
	i, _ := slices.BinarySearchFunc(cuts, struct{}{}, func(cut int, _ struct{}) int {
		*text = full[:cut] + ellipsis
		if fits() {
			return -1
		}
		return 1
	})
	longest := cuts[max(i-1, 0)]
	*text = full[:longest] + ellipsis
}

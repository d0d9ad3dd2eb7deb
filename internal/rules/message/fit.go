// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import "slices"

// ellipsis marks the end of a truncated text.
const ellipsis = "…"

// Fit encodes an event in at most limit bytes, and removes as little as possible. It first truncates the notes, the
// description and the custom text, then drops links from the end, and finally truncates the headline. No other field is
// shortened, so limit must leave room for the largest values that the API server accepts for those fields.
//
// A digest loses the links of its last rows before any text. The link to the board is dropped only if nothing else helps.
func Fit(e Event, limit int, encode func(Event) string) string {
	for len(e.rowLinks) > 0 && len(encode(e)) > limit {
		e.rowLinks = e.rowLinks[:len(e.rowLinks)-1]
	}
	body := encodeTruncated(e, limit, encode)
	for len(body) > limit && len(e.Data.Links) > 0 {
		e.Data.Links = e.Data.Links[:len(e.Data.Links)-1]
		body = encodeTruncated(e, limit, encode) // e still has its full texts, for which there is now more room.
	}
	if len(body) > limit && e.Data.BoardURL != "" {
		e.Data.BoardURL = ""
		body = encodeTruncated(e, limit, encode)
	}
	return body
}

// textField selects one of the texts of an event.
type textField func(*Event) *string

// listTruncatableFields returns the texts that may be truncated, starting with the least important.
func (e Event) listTruncatableFields() []textField {
	fields := []textField{
		func(e *Event) *string { return &e.Data.CompletionNote },
		func(e *Event) *string { return &e.Data.AcknowledgementNote },
		func(e *Event) *string { return &e.Data.Description },
		func(e *Event) *string { return &e.Text },
	}
	if len(e.Data.Links) > 0 {
		return fields // Fit drops all links before it truncates the headline.
	}
	return append(fields, func(e *Event) *string { return &e.Data.Headline })
}

// encodeTruncated truncates one text after another until the encoded event fits into limit bytes. If truncating all of
// them is not enough, the result is longer than limit.
func encodeTruncated(e Event, limit int, encode func(Event) string) string {
	body := encode(e)
	if len(body) <= limit {
		return body
	}
	fits := func(candidate Event) bool { return len(encode(candidate)) <= limit }
	if e.isDigest() { // Cut the list between lines first. truncateField would cut it in the middle of an item.
		e = truncateList(e, fits)
		body = encode(e)
	}
	for _, field := range e.listTruncatableFields() {
		if len(body) <= limit {
			break
		}
		if *field(&e) != "" {
			e = truncateField(e, field, fits)
			body = encode(e)
		}
	}
	return body
}

// truncateField returns the event with the longest prefix of a text that fits, followed by an ellipsis. If no prefix
// fits, only the ellipsis is left. The text must not be empty.
func truncateField(e Event, field textField, fits func(Event) bool) Event {
	text := *field(&e)
	cutAt := func(offset int) Event {
		shortened := e
		*field(&shortened) = text[:offset] + ellipsis
		return shortened
	}
	var offsets []int // The start of each character, so that no cut splits one.
	for offset := range text {
		offsets = append(offsets, offset)
	}
	// Search for the first cut that is too long. The callback alone decides, so the search target is an unused struct{}.
	firstTooLong, _ := slices.BinarySearchFunc(offsets, struct{}{}, func(offset int, _ struct{}) int {
		if fits(cutAt(offset)) {
			return -1
		}
		return 1
	})
	lastFitting := max(firstTooLong-1, 0)
	return cutAt(offsets[lastFitting])
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxValues limits the estimated number of keys and values that are parsed at once, each of which takes about 1 KiB. An object that
// fits into a request to the API server has fewer.
const maxValues = 200_000

func isTooLarge(text []byte) bool {
	count := 0
	for _, marker := range []string{"\n", ",", ":", "[", "{", "- ", "? "} {
		count += bytes.Count(text, []byte(marker))
	}
	return count > maxValues
}

// yieldLargeList parses the items of a list one at a time. It returns false if yield does.
func yieldLargeList(p part, file string, yield func(*Document) bool) bool {
	split := splitYAMLList
	if json.Valid(p.text) {
		split = splitJSONList
	}
	rest, items := split(p)
	if len(items) == 0 || isTooLarge(rest) {
		return yield(newTooLargeError(p, file))
	}
	list := parseDocument(part{rest, p.line})
	if list == nil || list.Err != nil {
		return yield(newTooLargeError(p, file))
	}
	list.File = file
	for _, item := range items {
		if !yieldPart(item, list, yield) {
			return false
		}
	}
	return true
}

func newTooLargeError(p part, file string) *Document {
	d := &Document{File: file, Line: p.line, Err: errors.New("the document is too large to parse; separate its objects with ---")}
	if !bytes.Contains(p.text, []byte(v1alpha1.GroupName+"/v")) {
		d.SkipReason = "it is very large and has no " + v1alpha1.GroupName + " objects"
	}
	return d
}

// splitYAMLList returns a document with an empty top-level field items, and the elements of that field.
func splitYAMLList(p part) (rest []byte, items []part) {
	isInList := false
	dashIndent := 0 // The first item sets it.
	line := p.line - 1
	for text := range bytes.Lines(p.text) {
		line++
		content := bytes.TrimLeft(text, " ")
		indent := len(text) - len(content)
		isBlankOrComment := len(bytes.TrimSpace(content)) == 0 || content[0] == '#'

		hasDash := !isBlankOrComment && content[0] == '-'
		startsItem := hasDash && (len(items) == 0 || indent == dashIndent) // Any other dash belongs to a list within an item.
		continuesItem := len(items) > 0 && (indent > 0 || isBlankOrComment)
		switch {
		case isInList && startsItem:
			dashIndent = indent
			// With a space for its dash, the item is a document whose lines are still aligned.
			items = append(items, part{bytes.Replace(text, []byte("-"), []byte(" "), 1), line})
		case isInList && continuesItem:
			last := &items[len(items)-1]
			last.text = append(last.text, text...)
		default:
			rest = append(rest, text...)
			if !isBlankOrComment {
				isInList = string(bytes.TrimRight(text, " \r\n")) == "items:"
			}
		}
	}
	return rest, items
}

// splitJSONList is splitYAMLList for valid JSON.
func splitJSONList(p part) (rest []byte, items []part) {
	decoder := json.NewDecoder(bytes.NewReader(p.text))
	if !skipToItems(decoder) {
		return nil, nil
	}
	listStart := int(decoder.InputOffset())
	// start and end are the offsets of the latest item, and line is where it starts.
	start := 0
	end := listStart
	line := p.line
	var value json.RawMessage
	for decoder.More() {
		if err := decoder.Decode(&value); err != nil {
			break
		}
		previousStart := start
		end = int(decoder.InputOffset())
		start = end - len(value)
		line += countLines(p.text[previousStart:start])
		items = append(items, part{p.text[start:end], line})
	}
	rest = bytes.Clone(p.text[:listStart])
	return append(rest, p.text[end:]...), items
}

// skipToItems reads valid JSON up to the opening bracket of the top-level field items. It reports whether there is such a list.
func skipToItems(decoder *json.Decoder) bool {
	first, _ := decoder.Token()
	if first != json.Delim('{') {
		return false
	}
	var skipped json.RawMessage
	for decoder.More() {
		key, _ := decoder.Token()
		if key == "items" {
			open, _ := decoder.Token()
			return open == json.Delim('[')
		}
		_ = decoder.Decode(&skipped)
	}
	return false
}

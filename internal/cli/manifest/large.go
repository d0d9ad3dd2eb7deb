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
	var list *Document
	if len(items) > 0 && !isTooLarge(rest) {
		list = parseDocument(part{rest, p.line})
	}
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
	isInList, indent, line := false, -1, p.line-1
	for text := range bytes.Lines(p.text) {
		line++
		content := bytes.TrimLeft(text, " ")
		depth, hasContent := len(text)-len(content), len(bytes.TrimSpace(content)) > 0 && content[0] != '#'
		startsItem := hasContent && content[0] == '-' && (indent < 0 || depth == indent)
		switch {
		case isInList && startsItem:
			indent = depth
			items = append(items, part{bytes.Replace(text, []byte("-"), []byte(" "), 1), line})
		case isInList && len(items) > 0 && (depth > 0 || !hasContent):
			last := &items[len(items)-1]
			last.text = append(last.text, text...)
		default:
			isInList = (isInList && !hasContent) || string(bytes.TrimRight(text, " \r\n")) == "items:"
			rest = append(rest, text...)
		}
	}
	return rest, items
}

// splitJSONList is splitYAMLList for valid JSON.
func splitJSONList(p part) (rest []byte, items []part) {
	decoder := json.NewDecoder(bytes.NewReader(p.text))
	var value json.RawMessage
	for first, _ := decoder.Token(); first == json.Delim('{') && decoder.More(); {
		if key, _ := decoder.Token(); key != "items" {
			_ = decoder.Decode(&value) // The text is valid.
			continue
		}
		if open, _ := decoder.Token(); open != json.Delim('[') {
			break
		}
		listStart := int(decoder.InputOffset())
		start, end, line := 0, listStart, p.line
		for decoder.More() && decoder.Decode(&value) == nil {
			end = int(decoder.InputOffset())
			line += countLines(p.text[start : end-len(value)])
			start = end - len(value)
			items = append(items, part{p.text[start:end], line})
		}
		return append(bytes.Clone(p.text[:listStart]), p.text[end:]...), items
	}
	return nil, nil
}

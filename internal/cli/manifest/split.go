// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"encoding/json"
	"iter"
	"regexp"
)

// part is the text of one document, and the line of its file on which the text starts.
type part struct {
	text []byte
	line int
}

var (
	separator = regexp.MustCompile(`^---\s*(#.*)?\s*$`)
	// objectBoundary cannot occur inside a JSON object, so it is where reading resumes after an invalid one.
	objectBoundary = regexp.MustCompile(`\}\s*\n\{`)
)

// splitDocuments splits a file before it is parsed, so that a syntax error affects only one document.
func splitDocuments(text []byte) iter.Seq[part] {
	return func(yield func(part) bool) {
		// The current document is text[start:end], and begins on startLine.
		var start, end int
		startLine := 1
		line := 0
		for content := range bytes.Lines(text) {
			line++
			if bytes.HasPrefix(content, []byte("---")) && separator.Match(content) {
				if !splitJSONStream(part{text[start:end], startLine}, yield) {
					return
				}
				start = end + len(content)
				startLine = line + 1
			}
			end += len(content)
		}
		splitJSONStream(part{text[start:], startLine}, yield)
	}
}

// splitJSONStream yields each of several consecutive JSON objects, as jq prints them. Other text is yielded whole.
func splitJSONStream(rest part, yield func(part) bool) bool {
	for bytes.HasPrefix(bytes.TrimSpace(rest.text), []byte("{")) {
		rest = rest.skip(bytes.IndexByte(rest.text, '{'))
		end := findObjectEnd(rest.text)
		if !yield(part{rest.text[:end], rest.line}) {
			return false
		}
		rest = rest.skip(end)
	}
	return yield(rest)
}

// findObjectEnd returns the length of the JSON object with which a text starts. An invalid object extends to the next one, or to
// the end of the text.
func findObjectEnd(text []byte) int {
	decoder := json.NewDecoder(bytes.NewReader(text))
	var object json.RawMessage
	if err := decoder.Decode(&object); err == nil {
		return int(decoder.InputOffset())
	}
	if boundary := objectBoundary.FindIndex(text); boundary != nil {
		return boundary[0] + len("}")
	}
	return len(text)
}

// skip returns a part without its first n bytes.
func (p part) skip(n int) part {
	return part{text: p.text[n:], line: p.line + countLines(p.text[:n])}
}

func countLines(text []byte) int { return bytes.Count(text, []byte("\n")) }

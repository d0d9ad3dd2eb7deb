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
		start, end, startLine, line := 0, 0, 1, 1
		for content := range bytes.Lines(text) {
			line++
			if bytes.HasPrefix(content, []byte("---")) && separator.Match(content) {
				if !splitJSONStream(part{text[start:end], startLine}, yield) {
					return
				}
				start, startLine = end+len(content), line
			}
			end += len(content)
		}
		splitJSONStream(part{text[start:], startLine}, yield)
	}
}

// splitJSONStream yields each of several consecutive JSON objects, as jq prints them. Other text is yielded whole.
func splitJSONStream(rest part, yield func(part) bool) bool {
	for bytes.HasPrefix(bytes.TrimSpace(rest.text), []byte("{")) {
		start := bytes.IndexByte(rest.text, '{')
		rest = part{rest.text[start:], rest.line + countLines(rest.text[:start])}
		end := len(rest.text)
		if decoder := json.NewDecoder(bytes.NewReader(rest.text)); decoder.Decode(new(json.RawMessage)) == nil {
			end = int(decoder.InputOffset())
		} else if boundary := objectBoundary.FindIndex(rest.text); boundary != nil {
			end = boundary[0] + 1
		}
		if !yield(part{rest.text[:end], rest.line}) {
			return false
		}
		rest = part{rest.text[end:], rest.line + countLines(rest.text[:end])}
	}
	return yield(rest)
}

func countLines(text []byte) int { return bytes.Count(text, []byte("\n")) }

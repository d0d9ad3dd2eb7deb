// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	kubeyaml "sigs.k8s.io/yaml"
)

// parseDocument parses one document. It returns nil if the document is empty.
func parseDocument(p part) *Document {
	if len(bytes.TrimSpace(p.text)) == 0 {
		return nil
	}
	if line := findEncodingError(p.text); line >= 0 {
		return &Document{Line: p.line + line, Err: errors.New("the text is not UTF-8; save the file as UTF-8")}
	}
	d := &Document{lineOffset: p.line - 1}
	raw := p.text
	if json.Valid(raw) { // YAML does not allow every JSON string.
		d.node = newJSONScanner(raw).scanNode()
	} else {
		root, line, err := parseYAML(raw)
		if err != nil {
			d.Line = d.lineOffset + line
			d.Err = err
			return d
		}
		if root == nil {
			return nil
		}
		d.node = root
		raw, d.Err = convertYAML(raw, root)
	}
	d.Line = d.lineOffset + d.node.Line
	if d.Err != nil {
		return d
	}
	var value any
	err := utiljson.Unmarshal(raw, &value)
	if err == nil && value == nil {
		return nil // The document is null.
	}
	if err != nil {
		d.Err = errors.New("a number is out of range; quote it")
	}
	d.Object.Object, _ = value.(map[string]any)
	return d
}

// findEncodingError returns the number of lines before the first one that is not UTF-8, or -1. A NUL indicates UTF-16.
func findEncodingError(text []byte) int {
	count := 0
	for line := range bytes.Lines(text) {
		if !utf8.Valid(line) || bytes.IndexByte(line, 0) >= 0 {
			return count
		}
		count++
	}
	return -1
}

var parserMessage = regexp.MustCompile(`(?s)^yaml: (?:line (\d+): )?(.*)`)

// parseYAML returns the syntax tree of a document, which is nil if it has only comments, or an error and its line.
func parseYAML(text []byte) (root *yaml.Node, line int, err error) {
	var first, second yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	err = decoder.Decode(&first)
	if errors.Is(err, io.EOF) {
		return nil, 0, nil
	}
	if err != nil {
		line, err = describeSyntaxError(err, text)
		return nil, line, err
	}
	// The text was split where kubectl splits it, but YAML has other ways to start a document, such as "--- {kind: WorkItem}".
	err = decoder.Decode(&second)
	if errors.Is(err, io.EOF) {
		return first.Content[0], 0, nil
	}
	if err != nil {
		line, err = describeSyntaxError(err, text)
		return nil, line, err
	}
	return nil, second.Line, errors.New("kubectl does not read this document; start it with a line that contains only ---" +
		suggestFix(text))
}

// describeSyntaxError returns the line of an error of the parser, and an error that does not quote the text.
func describeSyntaxError(cause error, text []byte) (line int, err error) {
	message := "the document cannot be parsed"
	if match := parserMessage.FindStringSubmatch(cause.Error()); match != nil {
		line, _ = strconv.Atoi(match[1])
		message = match[2]
	}
	line = max(line, 1)                      // Not every message has a line.
	if strings.Contains(message, "anchor") { // This is the only message of the parser that quotes the input.
		message = "an alias has no anchor; quote values that start with *"
	}
	return line, errors.New("invalid syntax at or after this line: " + message + suggestFix(text))
}

// commonMistakes are causes of syntax errors that the parser's messages do not name, and that are often invisible.
var commonMistakes = []struct {
	pattern *regexp.Regexp
	fix     string
}{
	{regexp.MustCompile("(?m)^```"), "remove the Markdown code fence"},
	{regexp.MustCompile(`(?m)^\s*//`), "remove the // comments"},
	{regexp.MustCompile(`(?m)(^|[:-]) *\x{A0}`), "replace the no-break spaces with ordinary spaces"},
	{regexp.MustCompile(`\r[^\n]`), "end lines with LF or CRLF, not CR"},
	{regexp.MustCompile(`(?m)^ *\t\s*[\w-]`), "indent with spaces, not tabs"},
}

func suggestFix(text []byte) string {
	for _, mistake := range commonMistakes {
		if mistake.pattern.Match(text) {
			return "; " + mistake.fix
		}
	}
	return ""
}

// convertYAML converts a document with kubectl's library, which differs from the parser of root: it reads no as false.
func convertYAML(text []byte, root *yaml.Node) ([]byte, error) {
	if measureExpandedSize(root, map[*yaml.Node]int{}) > maxFileBytes {
		return nil, fmt.Errorf("aliases expand the document to more than %d MiB; use fewer aliases", MaxFileMiB)
	}
	raw, err := kubeyaml.YAMLToJSON(text)
	if err != nil { // The message quotes values.
		return nil, errors.New("the document cannot be converted to JSON; render templates such as {{ .name }} first, " +
			"and check its keys, tags and aliases")
	}
	return raw, nil
}

// measureExpandedSize returns the length of a node's scalars after aliases are replaced, up to just over the limit.
func measureExpandedSize(node *yaml.Node, anchors map[*yaml.Node]int) int {
	const tooLarge = maxFileBytes + 1
	if node.Alias != nil {
		return anchors[node.Alias]
	}
	size := len(node.Value)
	for _, child := range node.Content {
		size = min(size+measureExpandedSize(child, anchors), tooLarge)
	}
	if node.Anchor != "" {
		anchors[node] = size
	}
	return size
}

// jsonScanner builds the syntax tree of valid JSON, so that fields are located in the same way as in YAML.
type jsonScanner struct {
	decoder      *json.Decoder
	text         []byte
	offset, line int
}

func newJSONScanner(text []byte) *jsonScanner {
	s := &jsonScanner{decoder: json.NewDecoder(bytes.NewReader(text)), text: text, line: 1}
	s.decoder.UseNumber()
	return s
}

func (s *jsonScanner) scanNode() *yaml.Node {
	token, _ := s.decoder.Token() // The text is valid.
	end := int(s.decoder.InputOffset())
	s.line += countLines(s.text[s.offset:end])
	s.offset = end
	node := &yaml.Node{Kind: yaml.ScalarNode, Line: s.line}
	switch token {
	case json.Delim('{'):
		node.Kind = yaml.MappingNode
	case json.Delim('['):
		node.Kind = yaml.SequenceNode
	default:
		node.Value, _ = token.(string)
		return node
	}
	for s.decoder.More() {
		node.Content = append(node.Content, s.scanNode())
	}
	_, _ = s.decoder.Token() // The closing bracket.
	return node
}

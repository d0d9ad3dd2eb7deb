// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// Document is one object in a file, or the reason why a file or a part of it cannot be read.
type Document struct {
	File string
	// Line is where the object or the error is, counted from 1. It is 0 for an error about the whole file.
	Line int
	// Object is empty if Err is set or the document is not a mapping.
	Object unstructured.Unstructured
	Err    error
	// SkipReason is set if Err does not mean that the document is invalid, as for a template.
	SkipReason string

	node       *yaml.Node
	lineOffset int
}

// yieldPart yields the objects of a part of a file. parent has the file's name, and the type of the list if the part is an item.
// It returns false if yield does.
func yieldPart(p part, parent *Document, yield func(*Document) bool) bool {
	if isTooLarge(p.text) {
		return yield(newTooLargeError(p, parent.File))
	}
	d := parseDocument(p)
	if d == nil {
		return true
	}
	d.File = parent.File
	if d.Err == nil {
		d.inheritType(parent)
	} else if isTemplate(d.File, p.text) {
		d.SkipReason = "it is a template; to check it, validate the rendered output"
	}
	return d.yieldObjects(yield)
}

// yieldObjects yields d, or its items if it is a List. It returns false if yield does.
func (d *Document) yieldObjects(yield func(*Document) bool) bool {
	hasListKind := strings.HasSuffix(d.Object.GetKind(), "List")
	items, hasItems := d.Object.Object["items"].([]any)
	// kubectl applies the items even if the kind is misspelled.
	isList := hasItems && (hasListKind || d.Object.Object["spec"] == nil)
	if !isList {
		return yield(d)
	}
	_, list, _ := findChild(d.node, "items")
	for i, value := range items {
		item := &Document{File: d.File, node: &yaml.Node{Line: d.node.Line}, lineOffset: d.lineOffset}
		if list != nil && i < len(list.Content) { // Otherwise the items come from an alias.
			item.node = list.Content[i]
		}
		item.Line = d.lineOffset + item.node.Line
		item.Object.Object, _ = value.(map[string]any)
		item.inheritType(d)
		if !item.yieldObjects(yield) {
			return false
		}
	}
	return true
}

// inheritType completes an item of a list such as a WorkItemList, whose items need no type.
func (d *Document) inheritType(list *Document) {
	kind, isList := strings.CutSuffix(list.Object.GetKind(), "List")
	if !isList {
		return
	}
	if d.Object.GetKind() == "" && d.Object.GetAPIVersion() == "" {
		d.Object.SetKind(kind)
		d.Object.SetAPIVersion(list.Object.GetAPIVersion())
	}
}

var bracketRemover = strings.NewReplacer("[", ".", "]", "")

// FindLine returns the line of a field, such as spec.notify[0].providerName. If the document does not have the field,
// ok is false and the line is that of its closest parent.
func (d *Document) FindLine(path string) (line int, ok bool) {
	if d.node == nil {
		return d.Line, false
	}
	line = d.node.Line
	node := d.node
	rest := bracketRemover.Replace(path)
	for rest != "" {
		var key *yaml.Node
		key, node, rest = findChild(node, rest)
		if key == nil {
			return d.lineOffset + line, false
		}
		line = key.Line
	}
	return d.lineOffset + line, true
}

// findChild follows the first step of a dotted path. Keys may contain dots, so the longest one that matches is chosen.
// key is nil if there is no such child.
func findChild(node *yaml.Node, path string) (key, value *yaml.Node, rest string) {
	if node.Kind == yaml.SequenceNode {
		step, rest, _ := strings.Cut(path, ".")
		i, err := strconv.Atoi(step)
		if err != nil || i < 0 || i >= len(node.Content) {
			return nil, nil, ""
		}
		return node.Content[i], node.Content[i], rest // An element has no key, so it stands for both.
	}
	// The content of a mapping alternates between keys and values.
	for i := 0; i+1 < len(node.Content); i += 2 {
		candidate := node.Content[i]
		after, isPrefix := strings.CutPrefix(path, candidate.Value)
		isWholeStep := after == "" || after[0] == '.'
		if !isPrefix || !isWholeStep {
			continue
		}
		// Of duplicate keys, the last one wins, as in Object.
		if key == nil || len(candidate.Value) >= len(key.Value) {
			key = candidate
			value = node.Content[i+1]
			rest = strings.TrimPrefix(after, ".")
		}
	}
	return key, value, rest
}

// Duplicate is a field that a mapping sets again. Object has only its last value.
type Duplicate struct {
	Field           string
	Line, FirstLine int
}

// ListDuplicates returns the fields that are set more than once.
func (d *Document) ListDuplicates() []Duplicate {
	if d.node == nil {
		return nil
	}
	return d.appendDuplicates(nil, d.node, nil)
}

func (d *Document) appendDuplicates(found []Duplicate, node *yaml.Node, path *field.Path) []Duplicate {
	if node.Kind == yaml.SequenceNode {
		for i, item := range node.Content {
			found = d.appendDuplicates(found, item, path.Index(i))
		}
		return found
	}
	firstLines := map[string]int{}
	for i := 0; i+1 < len(node.Content); i += 2 {
		key := node.Content[i]
		isMergeKey := key.Value == "<<"
		if first, isSet := firstLines[key.Value]; isSet && !isMergeKey {
			found = append(found, Duplicate{
				Field:     path.Child(key.Value).String(),
				Line:      d.lineOffset + key.Line,
				FirstLine: d.lineOffset + first,
			})
		} else {
			firstLines[key.Value] = key.Line
		}
		found = d.appendDuplicates(found, node.Content[i+1], path.Child(key.Value))
	}
	return found
}

// FormatPosition returns FILE:LINE, which editors and CI systems turn into a link, or only the file if line is 0.
func FormatPosition(file string, line int) string {
	if line == 0 {
		return file
	}
	return file + ":" + strconv.Itoa(line)
}

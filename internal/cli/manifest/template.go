// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

var (
	// variablePattern matches what Flux and envsubst replace.
	variablePattern = regexp.MustCompile(`\$\{[A-Za-z_][^}\n]*\}`)
	// actionPattern matches an action in a Helm template, and controlPattern a line that has nothing else.
	actionPattern  = regexp.MustCompile(`\{\{-?\s*[.$/("a-z][^}]*\}\}`)
	controlPattern = regexp.MustCompile(`(?m)^(?:[ \t]*` + actionPattern.String() + `)+[ \t\r]*$`)
)

// isTemplate reports whether a document that cannot be parsed needs to be rendered first. Ordinary text can have an action or a
// variable too, so outside a chart's directory of templates they count only if they cause the error.
func isTemplate(file string, text []byte) bool {
	elements := strings.Split(filepath.ToSlash(file), "/")
	if slices.Contains(elements, "templates") && bytes.Contains(text, []byte("{{")) {
		return true
	}
	if !actionPattern.Match(text) && !variablePattern.Match(text) {
		return false
	}
	// They cause the error if the document can be parsed with plain values in their place.
	rendered := controlPattern.ReplaceAll(text, nil)
	rendered = actionPattern.ReplaceAll(rendered, []byte("x"))
	rendered = variablePattern.ReplaceAll(rendered, []byte("x"))
	d := parseDocument(part{text: rendered})
	return d == nil || d.Err == nil
}

// HasPlaceholder reports whether the value of a field, or any value within it, has a variable or an action of a template.
func (d *Document) HasPlaceholder(path string) bool {
	node := d.node
	rest := bracketRemover.Replace(path)
	for node != nil && rest != "" {
		_, node, rest = findChild(node, rest)
	}
	return node != nil && hasPlaceholder(node)
}

func hasPlaceholder(node *yaml.Node) bool {
	if variablePattern.MatchString(node.Value) || actionPattern.MatchString(node.Value) {
		return true
	}
	return slices.ContainsFunc(node.Content, hasPlaceholder)
}

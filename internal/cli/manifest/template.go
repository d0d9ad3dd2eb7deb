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
	if slices.Contains(strings.Split(filepath.ToSlash(file), "/"), "templates") && bytes.Contains(text, []byte("{{")) {
		return true
	}
	if !actionPattern.Match(text) && !variablePattern.Match(text) {
		return false
	}
	rendered := actionPattern.ReplaceAll(controlPattern.ReplaceAll(text, nil), []byte("x"))
	d := parseDocument(part{text: variablePattern.ReplaceAll(rendered, []byte("x"))})
	return d == nil || d.Err == nil
}

// HasPlaceholder reports whether the value of a field, or any value within it, has a variable or an action of a template.
func (d *Document) HasPlaceholder(path string) bool {
	node := d.node
	for rest := bracketRemover.Replace(path); node != nil && rest != ""; {
		_, node, rest = findChild(node, rest)
	}
	return node != nil && hasPlaceholder(node)
}

func hasPlaceholder(node *yaml.Node) bool {
	return variablePattern.MatchString(node.Value) || actionPattern.MatchString(node.Value) || slices.ContainsFunc(node.Content, hasPlaceholder)
}

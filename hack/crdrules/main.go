// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command crdrules expands the templates in the validation rules of generated CRDs, such as {{between "self" "1s" "1h"}}.
// CEL has no functions, and a marker cannot refer to another, so each field would otherwise repeat these rules.
package main

import (
	"fmt"
	"os"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"
)

func main() {
	for _, path := range os.Args[1:] {
		if err := expandFile(path); err != nil {
			fmt.Fprintf(os.Stderr, "crdrules: %s: %v\n", path, err)
			os.Exit(1)
		}
	}
}

func expandFile(path string) error {
	text, err := os.ReadFile(path) //nolint:gosec // The Makefile names the files.
	if err != nil {
		return err
	}
	var crd any
	if err := yaml.Unmarshal(text, &crd); err != nil {
		return err
	}
	if err := expandRules(crd); err != nil {
		return err
	}
	text, err = yaml.Marshal(crd)
	if err != nil {
		return err
	}
	return os.WriteFile(path, append([]byte("---\n"), text...), 0o600) //nolint:gosec // The file exists, and keeps its mode.
}

// expandRules changes every rule below a node in place.
func expandRules(node any) (err error) {
	var children []any
	switch node := node.(type) {
	case []any:
		children = node
	case map[string]any:
		if rule, isValidation := node["rule"].(string); isValidation {
			node["rule"], err = expand(rule)
			return err
		}
		for _, child := range node {
			children = append(children, child)
		}
	}
	for _, child := range children {
		if err := expandRules(child); err != nil {
			return err
		}
	}
	return nil
}

func expand(rule string) (string, error) {
	parsed, err := template.New("rule").Funcs(rules).Parse(rule)
	if err != nil {
		return "", err
	}
	var expanded strings.Builder
	err = parsed.Execute(&expanded, nil)
	return expanded.String(), err
}

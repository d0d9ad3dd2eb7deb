// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"fmt"
	"slices"
	"strings"

	celast "cel.dev/cel-go/common/ast"
	"cel.dev/cel-go/common/operators"
	"cel.dev/cel-go/common/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// ListKeptMetadata returns the paths of the fields, other than certificates, that the planner keeps with spec.certificates.
// Annotations need an allow list, because kubectl, kapp and other tools copy the whole object to annotations of their own.
func ListKeptMetadata() [][]string {
	paths := [][]string{{"apiVersion"}, {"kind"}, {"type"}}
	for _, field := range []string{"name", "namespace", "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "labels"} {
		paths = append(paths, []string{"metadata", field})
	}
	for _, key := range []string{v1alpha1.GroupName + "/owner", "cert-manager.io/certificate-name"} {
		paths = append(paths, []string{"metadata", "annotations", key})
	}
	return paths
}

// ListKeptKeys returns the keys of a Secret whose certificates the planner keeps.
func ListKeptKeys(spec *v1alpha1.SourceCertificates) []string {
	if len(spec.Keys) == 0 {
		return []string{"tls.crt", "ca.crt"}
	}
	keys := make([]string, len(spec.Keys))
	for i, key := range spec.Keys {
		keys[i] = string(key)
	}
	return keys
}

// checkKeptFields rejects an expression that reads a field which the planner discards. That field would seem to be missing from every
// object, which is not an error.
func checkKeptFields(spec *v1alpha1.WorkItemSourceSpec, e *expression) error {
	if spec.Certificates == nil {
		return nil
	}
	kept := [][]string{{"data"}, {"binaryData"}}
	if hasSecrets(spec) {
		kept = nil
		for _, key := range ListKeptKeys(spec.Certificates) {
			kept = append(kept, []string{"data", key})
		}
	}
	kept = append(kept, ListKeptMetadata()...)
	root := celast.NavigateAST(e.ast.NativeRep())
	for _, node := range celast.MatchDescendants(root, celast.AllMatcher()) {
		path, ok := findObjectPath(node)
		if !ok {
			continue
		}
		// An expression may read a parent of a kept field, such as metadata, or a child, such as a label.
		overlaps := func(other []string) bool {
			n := min(len(path), len(other))
			return slices.Equal(path[:n], other[:n])
		}
		if !slices.ContainsFunc(kept, overlaps) {
			var names []string
			for _, other := range kept {
				names = append(names, strings.Join(other, "."))
			}
			return fmt.Errorf("object.%s is never present, because spec.certificates discards it; "+
				"add a key of a Secret to spec.certificates.keys, or use one of %s",
				strings.Join(path, "."), strings.Join(names, ", "))
		}
	}
	return nil
}

// findObjectPath returns the path of the field of the variable object that a node reads. ok is false for other nodes and computed keys.
func findObjectPath(node celast.Expr) (path []string, ok bool) {
	if node.Kind() == celast.SelectKind {
		path, ok = findObjectPath(node.AsSelect().Operand())
		return append(path, node.AsSelect().FieldName()), ok
	}
	var parent, key celast.Expr
	switch call := node.AsCall(); call.FunctionName() { // The name is empty for other nodes.
	case operators.Index, operators.OptIndex, operators.OptSelect:
		parent = call.Args()[0]
		key = call.Args()[1]
	case operators.In:
		key = call.Args()[0]
		parent = call.Args()[1]
	case "orValue":
		return findObjectPath(call.Target())
	default:
		return nil, node.AsIdent() == "object"
	}
	name, isConstant := key.AsLiteral().(types.String)
	path, ok = findObjectPath(parent)
	return append(path, string(name)), ok && isConstant
}

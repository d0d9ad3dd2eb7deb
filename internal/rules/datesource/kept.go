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

// ListKeptMetadata returns the paths of the metadata that the planner keeps when it reads an object for a source with
// spec.certificates. The planner keeps only this metadata and the certificates, so that it stores no private keys.
//
// Only two annotations are kept, because tools such as kubectl and kapp copy a whole Secret, with its key, into an annotation.
// The presets read these two: one sets the assignee, and the other identifies the Secrets that cert-manager manages.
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

// ListKeptKeys returns the keys of a Secret's data whose certificates the planner keeps.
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

// checkKeptFields rejects an expression that reads a field which the planner discards. For a source with spec.certificates, the
// planner keeps only the certificates and some metadata of each object, and spec.read can keep only the metadata. Without this
// check, a discarded field would seem to be missing from every object, and the user would get no error.
func checkKeptFields(spec *v1alpha1.WorkItemSourceSpec, e *expression) error {
	if spec.Read == v1alpha1.SourcePartMetadata {
		if field := e.findDiscardedField([][]string{{"apiVersion"}, {"kind"}, {"metadata"}}); field != "" {
			return fmt.Errorf("%s is never present, because spec.read is Metadata; remove spec.read", field)
		}
	}
	if spec.Certificates == nil {
		return nil
	}
	keptPaths := slices.Concat(listKeptData(spec), ListKeptMetadata())
	field := e.findDiscardedField(keptPaths)
	if field == "" {
		return nil
	}
	var alternatives []string
	for _, kept := range keptPaths {
		alternatives = append(alternatives, strings.Join(kept, "."))
	}
	return fmt.Errorf("%s is never present, because spec.certificates discards it; "+
		"add a key of a Secret to spec.certificates.keys, or use one of %s", field, strings.Join(alternatives, ", "))
}

// findDiscardedField returns a field outside keptPaths that the expression reads, such as object.spec, or "". It misses computed keys,
// and fields that are read through a variable.
func (e *expression) findDiscardedField(keptPaths [][]string) string {
	root := celast.NavigateAST(e.ast.NativeRep())
	for _, node := range celast.MatchDescendants(root, celast.AllMatcher()) {
		path, readsObject := findObjectPath(node)
		if readsObject && !isKept(path, keptPaths) {
			return "object." + strings.Join(path, ".")
		}
	}
	return ""
}

// listKeptData returns the paths of the fields whose certificates the planner keeps: some keys of a Secret, or all of a ConfigMap.
func listKeptData(spec *v1alpha1.WorkItemSourceSpec) [][]string {
	if !isSourceOfSecrets(spec) {
		return [][]string{{"data"}, {"binaryData"}}
	}
	var paths [][]string
	for _, key := range ListKeptKeys(spec.Certificates) {
		paths = append(paths, []string{"data", key})
	}
	return paths
}

// isKept reports whether an object can still have a value at path after the planner has discarded all fields except keptPaths.
// That is so if path is one of keptPaths, or is above or below one. For example, if metadata.labels is kept, then metadata and
// metadata.labels.team count as kept too.
func isKept(path []string, keptPaths [][]string) bool {
	return slices.ContainsFunc(keptPaths, func(kept []string) bool {
		depth := min(len(path), len(kept))
		return slices.Equal(path[:depth], kept[:depth])
	})
}

// findObjectPath returns the path of the field that a node of a CEL syntax tree reads, such as [data tls.crt] for
// object.data['tls.crt']. ok is false if the node does not read from the variable object, or if a key is not a literal, as in
// object.data[name].
func findObjectPath(node celast.Expr) (path []string, ok bool) {
	if node.Kind() == celast.IdentKind {
		return nil, node.AsIdent() == "object"
	}
	if node.Kind() == celast.SelectKind { // parent.key
		path, ok = findObjectPath(node.AsSelect().Operand())
		return append(path, node.AsSelect().FieldName()), ok
	}
	var parent, key celast.Expr
	switch call := node.AsCall(); call.FunctionName() { // The name is empty if the node is not a call.
	case operators.Index, operators.OptIndex, operators.OptSelect: // parent[key], parent[?key] or parent.?key
		parent = call.Args()[0]
		key = call.Args()[1]
	case operators.In: // key in parent
		key = call.Args()[0]
		parent = call.Args()[1]
	case "orValue": // field.orValue(fallback) reads the same as field.
		return findObjectPath(call.Target())
	default:
		return nil, false
	}
	keyText, isConstant := key.AsLiteral().(types.String)
	if !isConstant {
		return nil, false
	}
	path, ok = findObjectPath(parent)
	return append(path, string(keyText)), ok
}

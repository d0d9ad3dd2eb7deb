// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// syncTools has the tools that apply manifests again by themselves, by field manager.
var syncTools = map[string]string{
	"kustomize-controller":          "Flux",
	"helm-controller":               "Flux",
	"argocd-controller":             "Argo CD",
	"argocd-application-controller": "Argo CD",
}

// FindSyncTool returns the name of the tool that would revert a change of the field at path, or "".
func FindSyncTool(obj metav1.Object, path ...string) string {
	if isLeftAloneByFlux(obj) {
		return ""
	}
	for _, entry := range obj.GetManagedFields() {
		if tool := syncTools[entry.Manager]; tool != "" && OwnedFields(entry).Has(path...) {
			return tool
		}
	}
	return ""
}

// isLeftAloneByFlux reports whether Flux at most creates an object.
func isLeftAloneByFlux(obj metav1.Object) bool {
	has := func(key, value string) bool {
		key = "kustomize.toolkit.fluxcd.io/" + key
		return strings.EqualFold(obj.GetAnnotations()[key], value) || strings.EqualFold(obj.GetLabels()[key], value)
	}
	return has("ssa", "IfNotPresent") || has("ssa", "Ignore") || has("reconcile", "disabled")
}

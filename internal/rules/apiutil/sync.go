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

// isLeftAloneByFlux reports whether an object is exempt from Flux's periodic syncs.
func isLeftAloneByFlux(obj metav1.Object) bool {
	has := func(key, value string) bool {
		return strings.EqualFold(obj.GetAnnotations()[key], value) || strings.EqualFold(obj.GetLabels()[key], value)
	}
	const kustomize = "kustomize.toolkit.fluxcd.io/"
	if has(kustomize+"ssa", "IfNotPresent") || has(kustomize+"ssa", "Ignore") || has(kustomize+"reconcile", "disabled") {
		return true
	}
	return has("helm.toolkit.fluxcd.io/driftDetection", "disabled")
}

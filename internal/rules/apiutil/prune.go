// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	argoTrackingID     = "argocd.argoproj.io/tracking-id"
	argoSyncOptions    = "argocd.argoproj.io/sync-options"
	argoCompareOptions = "argocd.argoproj.io/compare-options"
)

// ListPruningAnnotations returns the annotations that ProtectFromPruning reads.
func ListPruningAnnotations() []string {
	return []string{argoTrackingID, argoSyncOptions, argoCompareOptions}
}

// ProtectFromPruning returns a generated item with the annotations that keep Argo CD from deleting it and from reporting
// its application as OutOfSync. It returns item itself if nothing is missing, and a copy otherwise.
//
// Argo CD takes an object that has an application's label and no owner for one that was removed from Git. An owner
// reference is no remedy, because the item must outlive its schedule or source.
func ProtectFromPruning(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	if !canBeTracked(item) {
		return item
	}
	protected := item.DeepCopy()
	addOption(protected, argoSyncOptions, "Prune=false")
	addOption(protected, argoSyncOptions, "Delete=false")
	addOption(protected, argoCompareOptions, "IgnoreExtraneous")
	if maps.Equal(item.Annotations, protected.Annotations) {
		return item
	}
	return protected
}

// canBeTracked reports whether Argo CD may count an item as part of an application. Argo CD tracks objects by an annotation
// or by a label. The label's key is configurable, so it can be any key except the operator's own.
func canBeTracked(item *v1alpha1.WorkItem) bool {
	for key := range item.Labels {
		if !strings.HasPrefix(key, v1alpha1.GroupName+"/") {
			return true
		}
	}
	return item.Annotations[argoTrackingID] != ""
}

// addOption appends an option such as Prune=false to a comma-separated annotation. If the annotation already has an option
// with that name, such as the user's Prune=confirm, it is left unchanged.
func addOption(item *v1alpha1.WorkItem, annotation, option string) {
	parseName := func(text string) string {
		name, _, _ := strings.Cut(strings.TrimSpace(text), "=")
		return name
	}
	options := strings.FieldsFunc(item.Annotations[annotation], func(r rune) bool { return r == ',' })
	if slices.ContainsFunc(options, func(other string) bool { return parseName(other) == parseName(option) }) {
		return
	}
	options = append(options, option)
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, annotation, strings.Join(options, ","))
}

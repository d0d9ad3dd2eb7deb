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

// ProtectFromPruning adds annotations to the item of a schedule or source, so that Argo CD neither deletes the item nor
// reports its application as OutOfSync. It returns an annotated copy, or item itself if no annotation has to be added.
//
// If an object has an application's label, has no owner and is not in Git, Argo CD assumes that it was removed from Git.
// The item cannot have an owner reference, because it must outlive its schedule or source.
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

// canBeTracked reports whether Argo CD may count an item as part of an application. Argo CD tracks objects by an
// annotation or by a label. Users can configure the label's key, so every label that is not the operator's own may be the
// tracking label.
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

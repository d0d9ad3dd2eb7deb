// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// annotationTrimmed marks a cached object that lacks a part of the stored one. It is never written.
const annotationTrimmed = v1alpha1.GroupName + "/trimmed"

// onlyTrimmed is shared by the cached objects that have no other annotation. Even a map with one entry takes 300 bytes.
var onlyTrimmed = map[string]string{annotationTrimmed: "true"}

// IsTrimmed reports whether an object from the cache lacks a part of the stored one, other than its managed fields. The
// client from NewClient never removes that part from the stored object.
func IsTrimmed(obj metav1.Object) bool { return obj.GetAnnotations()[annotationTrimmed] != "" }

// MarkTrimmed records that a cache transform has dropped a part of an object.
func MarkTrimmed(obj metav1.Object) {
	if IsTrimmed(obj) {
		return
	}
	if len(obj.GetAnnotations()) == 0 {
		obj.SetAnnotations(onlyTrimmed)
		return
	}
	obj.GetAnnotations()[annotationTrimmed] = "true"
}

// TrimAnnotations drops the annotations of an object that are not listed in keys.
func TrimAnnotations(obj metav1.Object, keys []string) {
	isDropped := func(key string) bool { return !slices.Contains(keys, key) }
	present := slices.Collect(maps.Keys(obj.GetAnnotations()))
	if !slices.ContainsFunc(present, isDropped) {
		return
	}
	kept := map[string]string{} // Deleting from a map does not shrink it.
	for key, value := range obj.GetAnnotations() {
		if !isDropped(key) {
			kept[key] = value
		}
	}
	obj.SetAnnotations(kept)
	MarkTrimmed(obj)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
)

const (
	// minPageSize is small because a page is decoded before it is trimmed, and each object may have 256 KiB of annotations.
	minPageSize = 100
	// pagesPerList is the number of pages of a long list. For each page, the API server passes over all the objects after it,
	// so pages of a fixed size would take quadratic time. Fewer pages would take more memory relative to the cache.
	pagesPerList = 50
	// leasePageSize is the size of a page of claims, which are all small.
	leasePageSize = 2000
)

// nextPageSize returns the size of the page that follows page. listed and remaining count the objects before and after the end
// of page. The API server omits remaining if the list has a selector, as that of claims does.
func nextPageSize(page runtime.Object, listed int, remaining *int64) int64 {
	if _, ok := page.(*coordinationv1.LeaseList); ok {
		return leasePageSize
	}
	total := int64(listed) + ptr.Deref(remaining, 0)
	return max(minPageSize, total/pagesPerList)
}

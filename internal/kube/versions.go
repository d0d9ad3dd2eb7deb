// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package kube provides controller helpers that are independent of the WorkItem rules, such as detecting stale cache
// entries and classifying API server errors. It also builds the manager's cache and client, and watches the addresses of
// the API servers, which providers must not reach.
//
// Write safety comes from the resourceVersion in every write, not from this package, which only avoids requests that
// could not succeed.
package kube

import (
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	// ConflictTTL is how long a resourceVersion is considered stale after a write based on it conflicted. It is short
	// because a conflict can have other causes, in which case no newer version arrives.
	ConflictTTL = 2 * time.Second
	// WriteTTL is how long to wait for the cache to observe a write by this process. Waiting longer does not help,
	// for example after etcd was restored from a backup.
	WriteTTL = time.Minute
)

// Version tracks the latest known resourceVersion of one object, which the cache may not have observed yet. The zero
// value is ready to use.
type Version struct {
	// written is the latest resourceVersion that this process wrote or read from the API server, at writtenAt.
	written   string
	writtenAt time.Time
	// conflicted is a resourceVersion whose write conflicted, at conflictedAt.
	conflicted   string
	conflictedAt time.Time
}

// Observe records a resourceVersion that the API server returned for a write or a read.
func (v *Version) Observe(obj client.Object, now time.Time) {
	if !IsOlder(obj.GetResourceVersion(), v.written) {
		v.written = obj.GetResourceVersion()
		v.writtenAt = now
	}
}

// RecordConflict records that a write based on obj's resourceVersion conflicted.
func (v *Version) RecordConflict(obj client.Object, now time.Time) {
	v.conflicted = obj.GetResourceVersion()
	v.conflictedAt = now
}

// IsStale reports whether a cached object is stale. The cache normally catches up quickly. If it does not, IsStale
// returns false again after ConflictTTL or WriteTTL.
func (v *Version) IsStale(obj client.Object, now time.Time) bool {
	rv := obj.GetResourceVersion()
	if IsOlder(rv, v.written) && now.Sub(v.writtenAt) < WriteTTL {
		return true // This process has already seen a newer version.
	}
	if rv == v.conflicted && now.Sub(v.conflictedAt) < ConflictTTL {
		return true // A write based on this version has just conflicted.
	}
	return false
}

// Versions tracks a Version per object. The zero value is ready to use and safe for concurrent use.
type Versions struct {
	mu    sync.Mutex
	byUID map[types.UID]Version
	// sweepAt is the map size above which expired entries are next removed.
	sweepAt int
}

// Observe is Version.Observe for the object.
func (v *Versions) Observe(obj client.Object, now time.Time) {
	v.update(obj.GetUID(), func(known *Version) { known.Observe(obj, now) })
}

// RecordConflict is Version.RecordConflict for the object.
func (v *Versions) RecordConflict(obj client.Object, now time.Time) {
	v.update(obj.GetUID(), func(known *Version) { known.RecordConflict(obj, now) })
}

func (v *Versions) update(uid types.UID, change func(*Version)) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.byUID == nil {
		v.byUID = map[types.UID]Version{}
	}
	known := v.byUID[uid]
	change(&known)
	v.byUID[uid] = known
	if len(v.byUID) > max(v.sweepAt, minSweepSize) {
		now := datetime.Later(known.writtenAt, known.conflictedAt) // The time of this change.
		v.sweep(now)
		v.sweepAt = 2 * len(v.byUID) // Otherwise each write of a burst would sweep.
	}
}

// minSweepSize is the map size up to which expired entries are never swept.
const minSweepSize = 4096

func (v *Versions) sweep(now time.Time) {
	maps.DeleteFunc(v.byUID, func(_ types.UID, known Version) bool {
		return now.Sub(datetime.Later(known.writtenAt, known.conflictedAt)) > WriteTTL
	})
}

// IsStale is Version.IsStale for the object. It evicts the entry of an object that is up to date.
func (v *Versions) IsStale(obj client.Object, now time.Time) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	known, ok := v.byUID[obj.GetUID()]
	if ok && known.IsStale(obj, now) {
		return true
	}
	delete(v.byUID, obj.GetUID())
	return false
}

// IsOlder reports whether resourceVersion a is older than b. It returns false if they are not comparable, which leaves
// the decision to the write's precondition.
func IsOlder(a, b string) bool {
	if b == "" {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && order < 0
}

// IsRewound reports whether a cache has replaced an object with an earlier version, as it does after an etcd restore.
func IsRewound(before, after client.Object) bool {
	return after.GetGeneration() < before.GetGeneration() || IsOlder(after.GetResourceVersion(), before.GetResourceVersion())
}

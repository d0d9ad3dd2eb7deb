// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package kube provides controller helpers that are independent of the WorkItem rules, such as detecting stale cache
// entries and classifying API server errors.
//
// Write safety comes from the resourceVersion in every write, not from this package, which only avoids requests that
// could not succeed.
package kube

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

const (
	// ConflictFor is how long a resourceVersion is considered stale after a write based on it conflicted. It is short
	// because a conflict can have other causes, in which case no newer version arrives.
	ConflictFor = 2 * time.Second
	// WrittenFor is how long to wait for the cache to observe a write by this process. Waiting longer does not help,
	// for example after etcd was restored from a backup.
	WrittenFor = time.Minute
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

// Wrote records a resourceVersion that the API server returned for a write or a read.
func (v *Version) Wrote(obj client.Object, now time.Time) {
	if !Older(obj.GetResourceVersion(), v.written) {
		v.written, v.writtenAt = obj.GetResourceVersion(), now
	}
}

// Outdated records that a write based on obj's resourceVersion conflicted.
func (v *Version) Outdated(obj client.Object, now time.Time) {
	v.conflicted, v.conflictedAt = obj.GetResourceVersion(), now
}

// Behind reports whether a cached object is stale. The cache normally catches up quickly. If it does not, Behind
// returns false again after ConflictFor or WrittenFor.
func (v *Version) Behind(obj client.Object, now time.Time) bool {
	rv := obj.GetResourceVersion()
	if Older(rv, v.written) && now.Sub(v.writtenAt) < WrittenFor {
		return true
	}
	if rv == v.conflicted && now.Sub(v.conflictedAt) < ConflictFor {
		return true
	}
	*v = Version{}
	return false
}

// Versions tracks a Version per object. The zero value is ready to use and safe for concurrent use.
type Versions struct {
	mu    sync.Mutex
	byUID map[types.UID]Version
	// sweepAt is the map size above which expired entries are next removed.
	sweepAt int
}

// Wrote is Version.Wrote for the object.
func (v *Versions) Wrote(obj client.Object, now time.Time) {
	v.update(obj.GetUID(), func(known *Version) { known.Wrote(obj, now) })
}

// Outdated is Version.Outdated for the object.
func (v *Versions) Outdated(obj client.Object, now time.Time) {
	v.update(obj.GetUID(), func(known *Version) { known.Outdated(obj, now) })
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
		v.sweep(datetime.Later(known.writtenAt, known.conflictedAt))
		v.sweepAt = 2 * len(v.byUID) // Otherwise each write of a burst would sweep.
	}
}

// minSweepSize is the map size up to which expired entries are never swept.
const minSweepSize = 4096

func (v *Versions) sweep(now time.Time) {
	for uid, known := range v.byUID {
		if now.Sub(datetime.Later(known.writtenAt, known.conflictedAt)) > WrittenFor {
			delete(v.byUID, uid)
		}
	}
}

// Behind is Version.Behind for the object.
func (v *Versions) Behind(obj client.Object, now time.Time) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	known, ok := v.byUID[obj.GetUID()]
	if ok && known.Behind(obj, now) {
		return true
	}
	delete(v.byUID, obj.GetUID())
	return false
}

// Older reports whether resourceVersion a is older than b. It returns false if they are not comparable, which leaves
// the decision to the write's precondition.
func Older(a, b string) bool {
	if b == "" {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && order < 0
}

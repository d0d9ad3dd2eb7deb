// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package kube has what every controller needs for the API server and that has nothing to do
// with work items: it knows which objects in the caches are out of date, and what an error of
// the API server means.
//
// Nothing here makes a write safe: the resourceVersion in every write does that. This package
// only saves requests that could not succeed.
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
	// ConflictFor is how long a version counts as out of date after a write has conflicted with
	// it. It is short, because a conflict can have another cause. Then no newer version comes.
	ConflictFor = 2 * time.Second
	// WrittenFor is how long to wait until the cache has a version that this process wrote. If
	// it takes longer, waiting does not help. An example is an etcd that was restored from a
	// backup.
	WrittenFor = time.Minute
)

// Version has what this process knows about the newest version of one object, which may not be
// in its cache yet. Its zero value knows nothing.
type Version struct {
	// written is the newest version that this process has written, or got from the API server,
	// and writtenAt is when.
	written   string
	writtenAt time.Time
	// conflicted is a version that a write has conflicted with, and conflictedAt is when.
	conflicted   string
	conflictedAt time.Time
}

// Wrote notes a version that the API server returned, to a write or to a read.
func (v *Version) Wrote(obj client.Object, now time.Time) {
	if !Older(obj.GetResourceVersion(), v.written) {
		v.written, v.writtenAt = obj.GetResourceVersion(), now
	}
}

// Outdated notes that a write based on this version conflicted.
func (v *Version) Outdated(obj client.Object, now time.Time) {
	v.conflicted, v.conflictedAt = obj.GetResourceVersion(), now
}

// Behind tells whether an object from a cache is older than the one that the API server has.
// The newer one normally comes soon. If it does not, the answer changes after ConflictFor or
// WrittenFor.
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

// Versions remembers the Version of each object. Its zero value is ready to use; it is
// safe for concurrent use.
type Versions struct {
	mu    sync.Mutex
	byUID map[types.UID]Version
	// sweepAt is the number of objects at which old ones are removed next.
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

// minSweepSize is the number of objects up to which old ones are never removed.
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

// Older tells whether version a of an object is older than b. It is false if they cannot be
// compared: then the precondition of the write decides.
func Older(a, b string) bool {
	if b == "" {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && order < 0
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// id identifies an object. The UID distinguishes objects that were recreated with the same name.
type id struct {
	name string
	uid  types.UID
}

func idOf(obj client.Object) id { return id{name: obj.GetName(), uid: obj.GetUID()} }

// version is one version of an object.
type version[T client.Object] struct {
	obj T
	rv  uint64
}

// objectHistory holds all versions of one object, in order.
type objectHistory[T client.Object] struct {
	versions []version[T]
	// deleted is the revision at which the object was deleted; 0 if it was not.
	deleted uint64
}

func (l *objectHistory[T]) first() version[T] { return l.versions[0] }
func (l *objectHistory[T]) last() version[T]  { return l.versions[len(l.versions)-1] }

// at returns the version that was current just before a revision. ok is false if there was none.
func (l *objectHistory[T]) at(rv uint64) (v version[T], ok bool) {
	for _, candidate := range slices.Backward(l.versions) {
		if candidate.rv < rv {
			return candidate, true
		}
	}
	return v, false
}

// history holds the object histories of one namespace.
type history struct {
	items     map[id]*objectHistory[*v1alpha1.WorkItem]
	outboxes  map[id]*objectHistory[*v1alpha1.NotificationOutbox]
	providers map[id]*objectHistory[*v1alpha1.NotificationProvider]
	leases    map[id]*objectHistory[*coordinationv1.Lease]
}

func newHistory() *history {
	return &history{
		items:     map[id]*objectHistory[*v1alpha1.WorkItem]{},
		outboxes:  map[id]*objectHistory[*v1alpha1.NotificationOutbox]{},
		providers: map[id]*objectHistory[*v1alpha1.NotificationProvider]{},
		leases:    map[id]*objectHistory[*coordinationv1.Lease]{},
	}
}

func (h *history) add(obj client.Object, deleted bool) error {
	rv, err := strconv.ParseUint(obj.GetResourceVersion(), 10, 64)
	if err != nil {
		return fmt.Errorf("reading the resourceVersion of %s: %w", obj.GetName(), err)
	}
	switch o := obj.(type) {
	case *v1alpha1.WorkItem:
		addVersion(h.items, o, rv, deleted)
	case *v1alpha1.NotificationOutbox:
		addVersion(h.outboxes, o, rv, deleted)
	case *v1alpha1.NotificationProvider:
		addVersion(h.providers, o, rv, deleted)
	case *coordinationv1.Lease:
		addVersion(h.leases, o, rv, deleted)
	default:
		return fmt.Errorf("%T is not recorded", obj)
	}
	return nil
}

func addVersion[T client.Object](histories map[id]*objectHistory[T], obj T, rv uint64, deleted bool) {
	l := histories[idOf(obj)]
	if l == nil {
		l = &objectHistory[T]{}
		histories[idOf(obj)] = l
	}
	if deleted {
		l.deleted = rv
		if len(l.versions) == 0 {
			l.versions = []version[T]{{obj: obj, rv: rv}}
		}
		return
	}
	obj.SetManagedFields(nil)
	l.versions = append(l.versions, version[T]{obj: obj, rv: rv})
}

// clone returns a copy that later versions do not affect.
func (h *history) clone() *history {
	if h == nil {
		return newHistory()
	}
	return &history{items: cloneHistories(h.items), outboxes: cloneHistories(h.outboxes), providers: cloneHistories(h.providers), leases: cloneHistories(h.leases)}
}

func cloneHistories[T client.Object](histories map[id]*objectHistory[T]) map[id]*objectHistory[T] {
	out := make(map[id]*objectHistory[T], len(histories))
	for k, l := range histories {
		out[k] = &objectHistory[T]{versions: slices.Clone(l.versions), deleted: l.deleted}
	}
	return out
}

// merge adds the objects of another namespace.
func (h *history) merge(other *history) {
	maps.Copy(h.items, other.items)
	maps.Copy(h.outboxes, other.outboxes)
	maps.Copy(h.providers, other.providers)
	maps.Copy(h.leases, other.leases)
}

// covers reports whether the history includes the wanted versions and the deletion of every other object.
func (h *history) covers(wanted map[id]string) bool {
	known := map[id]bool{}
	markCovered(h.items, wanted, known)
	markCovered(h.outboxes, wanted, known)
	markCovered(h.providers, wanted, known)
	markCovered(h.leases, wanted, known)
	for k := range wanted {
		if !known[k] {
			return false
		}
	}
	return !slices.Contains(slices.Collect(maps.Values(known)), false)
}

func markCovered[T client.Object](histories map[id]*objectHistory[T], wanted map[id]string, known map[id]bool) {
	for k, l := range histories {
		rv, err := strconv.ParseUint(wanted[k], 10, 64)
		known[k] = l.deleted != 0 || (err == nil && l.last().rv >= rv)
	}
}

// sortByCreation returns the object histories sorted by their first revision.
func sortByCreation[T client.Object](histories map[id]*objectHistory[T]) []*objectHistory[T] {
	out := slices.Collect(maps.Values(histories))
	slices.SortFunc(out, func(a, b *objectHistory[T]) int { return cmp.Compare(a.first().rv, b.first().rv) })
	return out
}

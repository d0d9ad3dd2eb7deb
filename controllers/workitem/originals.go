// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// indexIncidentUID indexes items by the prefixes of the UIDs whose incidents they may act on.
	indexIncidentUID = "status.notifications.incidentUID"
	// uidPrefixLength divides the items among 4,096 index values. With whole UIDs, each item would have its own index value,
	// which takes about 700 bytes. With a shorter prefix, the restore of 100,000 items would mostly read unrelated ones.
	uidPrefixLength = 3
	// pageSize is the number of WorkItems per list request.
	pageSize = 500
	// liveIndexTTL is how long the items of one restore can share a list.
	liveIndexTTL = time.Minute
)

func incidentUIDPrefixes(obj client.Object) []string {
	var values []string
	for _, uid := range lifecycle.NewLineage(obj.(*v1alpha1.WorkItem)).IncidentUIDs {
		values = append(values, uidPrefix(uid))
	}
	return values
}

func uidPrefix(uid types.UID) string {
	return string(uid[:min(len(uid), uidPrefixLength)])
}

// observeOriginal records whether a restored item is a copy of an item that still exists.
func (p *reconciliation) observeOriginal(ctx context.Context) error {
	if !intent.IsRestored(p.item) || len(p.item.Status.Notifications) == 0 {
		return nil
	}
	own := lifecycle.NewLineage(p.item)
	for _, uid := range own.IncidentUIDs {
		related, err := p.listByIncidentUID(ctx, uid)
		if err != nil {
			return fmt.Errorf("looking for the original of the restored item: %w", err)
		}
		if slices.ContainsFunc(related, own.IsCopyOf) {
			p.facts.IsCopy = true
		}
	}
	return nil
}

// listByIncidentUID returns the items that may act on the incidents of a UID. A cache of all namespaces has a single,
// ordered watch: if it has the copy, it has the original, which is older. Any other cache may lack the original.
func (p *reconciliation) listByIncidentUID(ctx context.Context, uid types.UID) ([]lifecycle.Lineage, error) {
	if len(p.WatchNamespaces) > 0 {
		index, err := p.getLiveIndex(ctx)
		return index[uid], err
	}
	var list v1alpha1.WorkItemList
	err := p.Client.List(ctx, &list, client.MatchingFields{indexIncidentUID: uidPrefix(uid)}, client.UnsafeDisableDeepCopy)
	index := lineageIndex{}
	index.add(list.Items)
	return index[uid], err // The list also has unrelated items, whose UIDs only share the prefix.
}

// lineageIndex has items by the UIDs whose incidents they may act on.
type lineageIndex map[types.UID][]lifecycle.Lineage

func (index lineageIndex) add(items []v1alpha1.WorkItem) {
	for i := range items {
		lineage := lifecycle.NewLineage(&items[i])
		for _, uid := range lineage.IncidentUIDs {
			index[uid] = append(index[uid], lineage)
		}
	}
}

// liveIndex is the latest list of items from the API server. Listing a large cluster can take longer than one reconcile,
// so the next reconcile continues an unfinished list.
type liveIndex struct {
	mu    sync.Mutex
	index lineageIndex
	// namespaces remain to be listed, and token is the continue token of the first one.
	namespaces []string
	token      string
	// expires is when the list becomes too old to reuse or continue. Each page extends it.
	expires time.Time
}

// getLiveIndex returns the items of all namespaces, or of the watched ones if it may not list the others. It reuses a
// list that already shows this item's restored status, so that a large restore does not need one list per item.
func (p *reconciliation) getLiveIndex(ctx context.Context) (lineageIndex, error) {
	live := &p.live
	live.mu.Lock()
	defer live.mu.Unlock()
	if p.now.Before(live.expires) {
		if err := p.finishLiveIndex(ctx); err != nil {
			return nil, err
		}
		isOwn := func(listed lifecycle.Lineage) bool { return listed.UID == p.item.UID }
		if slices.ContainsFunc(live.index[intent.StatusUID(p.item)], isOwn) {
			return live.index, nil
		}
	}
	live.index = lineageIndex{}
	live.namespaces = []string{metav1.NamespaceAll}
	live.token = ""
	if err := p.finishLiveIndex(ctx); err != nil {
		return nil, err
	}
	return live.index, nil
}

// finishLiveIndex lists the remaining pages. The caller holds the mutex.
func (p *reconciliation) finishLiveIndex(ctx context.Context) error {
	live := &p.live
	for len(live.namespaces) > 0 {
		var page v1alpha1.WorkItemList
		namespace := live.namespaces[0]
		err := p.API.List(ctx, &page, client.InNamespace(namespace), client.Limit(pageSize), client.Continue(live.token))
		switch {
		case apierrors.IsForbidden(err) && namespace == metav1.NamespaceAll:
			live.namespaces = p.WatchNamespaces
			live.token = ""
			continue
		case apierrors.IsResourceExpired(err):
			live.expires = time.Time{} // The continue token has expired, so the next reconcile starts a new list.
			return err
		case err != nil:
			return err
		}
		live.index.add(page.Items)
		live.token = page.Continue
		live.expires = p.Clock.Now().Add(liveIndexTTL)
		if live.token == "" {
			live.namespaces = live.namespaces[1:]
		}
	}
	return nil
}

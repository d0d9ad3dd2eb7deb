// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"fmt"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// AwaitClaimObserved waits until the manager's dispatcher has handled the current version of an outbox's Lease. It counts
// the expiry from then, which can be well after its cache shows the Lease.
func (m *Manager) AwaitClaimObserved(outbox string) {
	m.env.T.Helper()
	m.env.Eventually(m.Name+" observes the claim on "+outbox, Soon, func() error {
		lease := m.env.GetLease(outbox)
		if version, _ := m.observedLeases.Load(lease.UID); version != lease.ResourceVersion {
			return fmt.Errorf("it has observed version %v, want %s", version, lease.ResourceVersion)
		}
		return nil
	})
}

func (m *Manager) trackObservedLeases(o *cache.Options) {
	newInformer := o.NewInformer
	o.NewInformer = func(lw toolscache.ListerWatcher, kind runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
		informer := newInformer(lw, kind, resync, indexers)
		if _, isLease := kind.(*coordinationv1.Lease); isLease {
			return leaseInformer{SharedIndexInformer: informer, observed: &m.observedLeases}
		}
		return informer
	}
}

type leaseInformer struct {
	toolscache.SharedIndexInformer
	observed *sync.Map
}

// AddEventHandlerWithOptions implements toolscache.SharedInformer.
func (i leaseInformer) AddEventHandlerWithOptions(
	handler toolscache.ResourceEventHandler, o toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	record := func(obj any) {
		if lease, ok := obj.(*coordinationv1.Lease); ok {
			i.observed.Store(lease.UID, lease.ResourceVersion)
		}
	}
	return i.SharedIndexInformer.AddEventHandlerWithOptions(toolscache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(obj any, isInInitialList bool) {
			handler.OnAdd(obj, isInInitialList)
			record(obj)
		},
		UpdateFunc: func(old, obj any) {
			handler.OnUpdate(old, obj)
			record(obj)
		},
		DeleteFunc: handler.OnDelete,
	}, o)
}

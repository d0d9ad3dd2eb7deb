// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/promclient"
)

// Querier runs an instant query. It returns either the whole result or an error.
type Querier interface {
	Query(ctx context.Context, query string) ([]datesource.Sample, error)
}

// poller is the informer of a feed of series. It stores each as an object in the namespace of its item.
type poller struct {
	feeds *feedRegistry
	// feed is the one that the poller fills. It reads the labels in namespaces.
	feed, namespaces *feed
	store            cache.Indexer
	// synced is closed after the first complete result.
	synced chan struct{}
}

// GetIndexer implements informer.
func (p *poller) GetIndexer() cache.Indexer { return p.store }

// HasSyncedChecker implements informer.
func (p *poller) HasSyncedChecker() cache.DoneChecker { return p }

// Name implements cache.DoneChecker.
func (p *poller) Name() string { return "Prometheus" }

// Done implements cache.DoneChecker.
func (p *poller) Done() <-chan struct{} { return p.synced }

// RunWithContext implements informer. A failed query leaves the store as it is.
func (p *poller) RunWithContext(ctx context.Context) {
	query, interval := p.feed.series.Query()
	backoff := minListBackoff
	for {
		samples, err := p.feeds.prometheus.Query(ctx, query)
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			p.replaceSeries(p.feed.series.GroupSamples(samples, p.getNamespaceLabels))
		}
		p.feeds.setFailure(p.feed, describeQueryFailure(err, p.feeds.clock.Now()))

		wait := interval
		if err == nil || errors.Is(err, promclient.ErrUnusableQuery) {
			backoff = minListBackoff
		} else {
			wait = min(backoff, interval)
			backoff = min(2*backoff, maxListBackoff)
		}
		select {
		case <-p.feeds.clock.After(wait):
		case <-ctx.Done():
			return
		}
	}
}

func (p *poller) getNamespaceLabels(name string) (labels map[string]string, exists bool) {
	namespace := p.namespaces.getObject("", name)
	if namespace == nil || namespace.GetDeletionTimestamp() != nil {
		return nil, false
	}
	return namespace.GetLabels(), true
}

// replaceSeries stores a result, and then reports the series that have appeared, changed or disappeared.
func (p *poller) replaceSeries(result []*datesource.Series) {
	former := map[cache.ObjectName]*cachedObject{}
	for _, object := range p.feed.listObjects("") {
		former[cache.MetaObjectToName(object)] = object
	}
	var all []any
	var changed []*cachedObject
	for _, series := range result {
		name := cache.NewObjectName(series.Namespace, series.Name)
		object := former[name]
		delete(former, name)
		if object == nil || !object.series.Equal(series) {
			object = p.toCachedObject(series)
			changed = append(changed, object)
		}
		all = append(all, object)
	}
	for _, gone := range former {
		changed = append(changed, gone)
	}
	_ = p.store.Replace(all, "") // It fails only for an object without metadata.
	if !cache.IsDone(p) {
		close(p.synced)
	}
	for _, object := range changed {
		p.feeds.handleObjectChange(p.feed, object)
	}
}

func (p *poller) toCachedObject(series *datesource.Series) *cachedObject {
	identity := &unstructured.Unstructured{}
	identity.SetNamespace(series.Namespace)
	identity.SetName(series.Name)
	identity.SetUID(types.UID(datesource.SeriesUID(series.Name)))
	object := &cachedObject{Unstructured: identity, feed: p.feed, series: series}
	object.content.Store(identity)
	return object
}

// describeQueryFailure returns the zero value if err is nil.
func describeQueryFailure(err error, now time.Time) watchFailure {
	if err == nil {
		return watchFailure{}
	}
	if errors.Is(err, promclient.ErrUnusableQuery) {
		return watchFailure{reason: v1alpha1.ReasonQueryFailed, isStalled: true, message: err.Error() + ". The items keep their dates"}
	}
	return watchFailure{
		reason:     v1alpha1.ReasonQueryFailed,
		reportTime: now.Add(watchFailureGrace),
		message:    "cannot query Prometheus, so the items keep their dates, and new dates get no item: " + err.Error(),
	}
}

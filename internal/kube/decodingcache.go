// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// streamedPageSize replaces pageSize if each object is trimmed as it arrives. The API server's time for a page includes a
// pass over all the objects after it.
const streamedPageSize = 2000

// newDecodingCache returns a controller-runtime cache that decodes WorkItems and outboxes as they arrive. client-go scans each
// watch event ten times, and holds a whole page of a list in memory, both encoded and decoded.
//
// o must have a Scheme, an HTTPClient and a NewInformer, and no selector or namespace that applies to only these kinds.
// With several namespaces, the cache decodes as usual, because controller-runtime does not reveal which namespace an
// informer is for.
func newDecodingCache(cfg *rest.Config, o crcache.Options) (crcache.Cache, error) {
	if len(o.DefaultNamespaces) > 1 || o.DefaultLabelSelector != nil || o.DefaultFieldSelector != nil {
		return crcache.New(cfg, o)
	}
	namespace := metav1.NamespaceAll
	for name := range o.DefaultNamespaces { // There is at most one.
		namespace = name
	}
	gvk := v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem)
	client, err := apiutil.RESTClientForGVK(gvk, true, false, cfg, serializer.NewCodecFactory(o.Scheme), o.HTTPClient)
	if err != nil {
		return nil, fmt.Errorf("creating the client of the cache: %w", err)
	}
	newInformer := o.NewInformer
	o.NewInformer = func(
		lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers,
	) cache.SharedIndexInformer {
		direct := directListWatch{
			client:    client,
			namespace: namespace,
			transform: o.DefaultTransform,
			standard:  cache.ToListerWatcherWithContext(lw),
		}
		switch example.(type) {
		case *v1alpha1.WorkItem:
			direct.resource = "workitems"
			direct.newObject = func() runtime.Object { return &v1alpha1.WorkItem{} }
		case *v1alpha1.NotificationOutbox:
			direct.resource = "notificationoutboxes"
			direct.newObject = func() runtime.Object { return &v1alpha1.NotificationOutbox{} }
		default:
			return newInformer(lw, example, resync, indexers)
		}
		listWatch := &cache.ListWatch{ListWithContextFunc: direct.list, WatchFuncWithContext: direct.watch}
		return newInformer(listWatch, example, resync, indexers)
	}
	return crcache.New(cfg, o)
}

// directListWatch lists and watches a custom resource, and decodes the responses directly into its type.
type directListWatch struct {
	client              rest.Interface
	namespace, resource string
	newObject           func() runtime.Object
	transform           cache.TransformFunc
	// standard repeats a request that got no response. It retries transient connection errors, after which the informer
	// would otherwise list all objects again.
	standard cache.ListerWatcherWithContext
}

func (d directListWatch) list(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	larger := o
	if o.Limit > 0 {
		larger.Limit = streamedPageSize
	}
	body, err := d.openStream(ctx, larger)
	if isConnectionError(err) {
		return d.standard.ListWithContext(ctx, o)
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	list, err := newStreamDecoder(body, d.newObject).decodeList(d.transform)
	if err != nil {
		return nil, fmt.Errorf("decoding the list of %s: %w", d.resource, err)
	}
	// Closing the body before its end would cancel the request.
	_, _ = io.Copy(io.Discard, body)
	return list, nil
}

func (d directListWatch) watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	o.Watch = true
	body, err := d.openStream(ctx, o)
	if isConnectionError(err) {
		return d.standard.WatchWithContext(ctx, o)
	}
	if err != nil {
		return nil, err
	}
	reporter := apierrors.NewClientErrorReporter(http.StatusInternalServerError, http.MethodGet, "ClientWatchDecoding")
	return watch.NewStreamWatcherWithLogger(klog.FromContext(ctx), newStreamDecoder(body, d.newObject), reporter), nil
}

func (d directListWatch) openStream(ctx context.Context, o metav1.ListOptions) (io.ReadCloser, error) {
	return d.client.Get().Namespace(d.namespace).Resource(d.resource).
		SpecificallyVersionedParams(&o, metav1.ParameterCodec, metav1.SchemeGroupVersion).
		SetHeader("Accept", runtime.ContentTypeJSON).
		Stream(ctx)
}

func isConnectionError(err error) bool {
	_, ok := errors.AsType[*url.Error](err)
	return ok
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/classes"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

// Permission to read other kinds comes from ClusterRoles labelled workitem.dev/aggregate-to-source. The controller
// needs update on items as well as patch, because a subject with only patch is limited to user actions such as
// acknowledging.
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemsources,verbs=get;list;watch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitemsources/status,verbs=update;patch
// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=get;list;watch;create;update;patch;delete
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create

const (
	// staleCacheDelay is the requeue delay while the cache lacks the latest version of an item.
	staleCacheDelay = kube.ConflictTTL
	// rejectionBackoff is the delay before retrying a write that the API server rejected.
	rejectionBackoff = time.Minute
)

// Options are the dependencies and settings of a Reconciler.
type Options struct {
	// Client reads through the cache and writes. API reads from the API server, where a stale object would be unsafe.
	Client client.Client
	API    client.Reader
	// Clock is the time of every decision.
	Clock clock.WithTicker
	// Events records the Events on sources and their objects.
	Events kube.Recorder
	// Classes looks up the class of a template. If it is nil, there are no classes.
	Classes *classes.Cache
	// CanReadTLSSecrets allows sources to read the certificates in Secrets.
	CanReadTLSSecrets bool
	// Prometheus runs the queries of sources. If it is nil, they report that they have no server.
	Prometheus Querier
}

// Reconciler reconciles WorkItemSources.
type Reconciler struct {
	Options
	feeds          *feedRegistry
	queue          workqueue.TypedRateLimitingInterface[ctrl.Request]
	versions       kube.Versions
	messages       kube.MessageGuard
	warnings       *warnings
	rejectedWrites kube.RejectedWrites

	mu sync.Mutex
	// states holds the state of each known source, by name.
	states map[string]*sourceState
}

// New returns a Reconciler.
func New(o Options) *Reconciler {
	return &Reconciler{Options: o, warnings: newWarnings(), states: map[string]*sourceState{}}
}

// Reconcile reconciles a source, or the items of one of its objects.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	source, object, isForObject := strings.Cut(req.Name, "/")
	if !isForObject {
		return r.reconcileSource(ctx, req)
	}
	state := r.getState(source)
	if state == nil {
		return r.warnIfOrphaned(ctx, req, source)
	}
	defer r.queue.AddAfter(newSourceRequest(source), debounceDelay) // The source's status reports the result.
	if !state.hasStarted() {
		r.warnings.forgetRequest(req.NamespacedName)
		return ctrl.Result{}, nil // The source enqueues all objects and items when it starts.
	}
	return r.reconcileObject(ctx, state, req, object)
}

func (r *Reconciler) getState(source string) *sourceState {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.states[source]
}

// getSource returns nil if the source does not exist or is being deleted.
func (r *Reconciler) getSource(ctx context.Context, name string) (*v1alpha1.WorkItemSource, error) {
	src := &v1alpha1.WorkItemSource{}
	err := r.Client.Get(ctx, client.ObjectKey{Name: name}, src)
	if apierrors.IsNotFound(err) || src.DeletionTimestamp != nil {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the source: %w", err)
	}
	return src, nil
}

func (r *Reconciler) reconcileSource(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	src, err := r.getSource(ctx, req.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	if src == nil {
		r.replaceState(req.Name, nil)
		orphans, err := r.listItemRequests(ctx, req.Name)
		r.enqueueAll(orphans)
		return ctrl.Result{}, err
	}
	state := r.getState(src.Name)
	if state == nil || !isSameSpec(state.source, src) {
		state = r.newState(src)
		r.replaceState(src.Name, state)
	}
	if state.hasSynced() && !state.hasStarted() {
		if err := r.startSource(ctx, src, state); err != nil {
			_, statusErr := r.updateStatus(ctx, src, state) // The cause may be a failure of the watch, which the status must show.
			return ctrl.Result{}, errors.Join(err, statusErr)
		}
	}
	return r.updateStatus(ctx, src, state)
}

// isSameSpec does not rely on the generation alone, because an edit after an etcd restore reuses the number of a lost edit.
func isSameSpec(a, b *v1alpha1.WorkItemSource) bool {
	return a.UID == b.UID && a.Generation == b.Generation && datesource.IsSameSpec(a, b)
}

// newState compiles a source and, unless it is invalid, suspended or not allowed, subscribes it to its feeds.
func (r *Reconciler) newState(src *v1alpha1.WorkItemSource) *sourceState {
	state := &sourceState{
		source:          src,
		results:         map[types.NamespacedName]objectResult{},
		uncached:        map[types.NamespacedName]string{},
		namespaceStates: map[string]*namespaceState{},
	}
	state.rules, state.compileError = datesource.Compile(src)
	if state.compileError != nil || src.Spec.Suspend {
		return state
	}
	key := newFeedKey(&src.Spec, state.rules)
	readsSecretData := key.readsCertificates && key.isSecrets()
	state.isSecretDataDenied = readsSecretData && !r.CanReadTLSSecrets
	state.lacksPrometheus = state.readsSeries() && r.Prometheus == nil
	if state.isSecretDataDenied || state.lacksPrometheus {
		return state
	}
	scopes := []v1alpha1.NamespaceName{metav1.NamespaceAll}
	if key.readsCertificates && len(src.Spec.Certificates.Namespaces) > 0 {
		scopes = src.Spec.Certificates.Namespaces
	}
	state.namespaces = r.feeds.subscribe(feedKey{kind: namespaces}, src.Name, state.selects)
	for _, namespace := range scopes {
		key.namespace = string(namespace)
		state.objects = append(state.objects, r.feeds.subscribe(key, src.Name, state.selects))
	}
	return state
}

// replaceState replaces the state of a source, or removes it if state is nil. Feeds that both the old and the new state
// use keep running.
func (r *Reconciler) replaceState(source string, state *sourceState) {
	r.mu.Lock()
	old := r.states[source]
	if state == nil {
		delete(r.states, source)
	} else {
		r.states[source] = state
	}
	r.mu.Unlock()
	if old == nil {
		return
	}
	for _, fd := range old.listFeeds() {
		if state == nil || !slices.Contains(state.listFeeds(), fd) {
			r.feeds.unsubscribe(fd, source)
			for _, object := range fd.listObjects(metav1.NamespaceAll) {
				object.dropUnselectedContent()
			}
		}
	}
}

// startSource enqueues all objects of a source and all its items, whose objects may be gone. It does nothing
// while the spec seems to have a typo.
func (r *Reconciler) startSource(ctx context.Context, src *v1alpha1.WorkItemSource, state *sourceState) error {
	items, err := r.listItems(ctx, state.source.Name)
	if err != nil {
		return err
	}
	state.hasSelectorTypo = state.isSelectionMistyped(src.Status.ObservedSelectors, items)
	if state.hasSelectorTypo {
		return nil
	}
	if err := r.checkEdit(ctx, state, items); err != nil {
		return err
	}
	if state.editError != nil {
		return nil //nolint:nilerr // The status reports it, and only a change can fix it.
	}
	state.markStarted() // Requests were dropped until now, so the lists below must come afterwards.
	all, err := r.listItemRequests(ctx, state.source.Name)
	if err != nil {
		state.requestResync()
		return err
	}
	for _, object := range state.listObjects(metav1.NamespaceAll) {
		all[state.objectRequest(object).NamespacedName] = struct{}{}
	}
	state.setPending(maps.Clone(all))
	r.enqueueAll(all)
	return nil
}

// isSelectionMistyped reports whether new selectors match no object, and so would cancel all open items.
func (st *sourceState) isSelectionMistyped(observed string, items []*v1alpha1.WorkItem) bool {
	hasObject := func(item *v1alpha1.WorkItem) bool {
		return st.findObject(item.Namespace, item.Annotations[v1alpha1.AnnotationObject]) != nil
	}
	if !st.rules.WouldWithdrawByEdit(observed, items, hasObject) {
		return false
	}
	isSelected := func(object *cachedObject) bool { return st.rules.Selects(st.toRuleObject(object)) }
	return !slices.ContainsFunc(st.objects, func(fd *feed) bool { return slices.ContainsFunc(fd.listObjects(metav1.NamespaceAll), isSelected) })
}

// checkEdit sets state.editError. It returns an error if it cannot read an object.
func (r *Reconciler) checkEdit(ctx context.Context, state *sourceState, items []*v1alpha1.WorkItem) error {
	var readErr error
	editError := state.rules.CheckEdit(items, func(item *v1alpha1.WorkItem) *datesource.Object {
		cached := state.findObject(item.Namespace, item.Annotations[v1alpha1.AnnotationObject])
		if cached == nil || readErr != nil {
			return nil
		}
		object := state.toRuleObject(cached)
		if state.rules.Selects(object) {
			object.Content, readErr = r.feeds.loadContent(ctx, cached)
		}
		return object
	})
	if readErr != nil {
		return readErr
	}
	state.editError = editError
	return nil
}

func (r *Reconciler) enqueueAll(requests map[types.NamespacedName]struct{}) {
	for request := range requests {
		kube.EnqueueLowestPriority(r.queue, ctrl.Request{NamespacedName: request})
	}
}

// listItemRequests returns a request for each object that has an item of a source.
func (r *Reconciler) listItemRequests(ctx context.Context, source string) (map[types.NamespacedName]struct{}, error) {
	items, err := r.listCachedItems(ctx, source)
	requests := map[types.NamespacedName]struct{}{}
	for i := range items {
		for _, req := range mapItemToObject(ctx, &items[i]) {
			requests[req.NamespacedName] = struct{}{}
		}
	}
	return requests, err
}

// listCachedItems returns the items with a key of indexSource. They share memory with the cache.
func (r *Reconciler) listCachedItems(ctx context.Context, key string, options ...client.ListOption) ([]v1alpha1.WorkItem, error) {
	var list v1alpha1.WorkItemList
	options = append(options, client.MatchingFields{indexSource: key}, client.UnsafeDisableDeepCopy)
	if err := r.Client.List(ctx, &list, options...); err != nil {
		return nil, fmt.Errorf("listing WorkItems: %w", err)
	}
	return list.Items, nil
}

// listItems is listCachedItems sorted by age, oldest first, so that all replicas choose the same of two equal items.
func (r *Reconciler) listItems(ctx context.Context, key string, options ...client.ListOption) ([]*v1alpha1.WorkItem, error) {
	cached, err := r.listCachedItems(ctx, key, options...)
	items := make([]*v1alpha1.WorkItem, len(cached))
	for i := range cached {
		items[i] = &cached[i]
	}
	slices.SortFunc(items, func(a, b *v1alpha1.WorkItem) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID))
	})
	return items, err
}

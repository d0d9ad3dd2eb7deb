// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

var (
	// errStaleCache means that the reconcile must be repeated once the cache has caught up.
	errStaleCache = errors.New("the cache is stale")
	// errLimitReached means that the object's namespace has reached spec.limitPerNamespace.
	errLimitReached = errors.New("the namespace has reached spec.limitPerNamespace")
	errNoNamespace  = errors.New("the object is cluster-scoped: set spec.itemNamespace")
)

// objectResult is the result of the latest reconcile of an object. A selected object has an item, has no date,
// or has an error; an object whose title cannot be evaluated has both an item and an error.
type objectResult struct {
	isSelected, hasItem, isOutdated bool
	// isMissing is set for a series that has an open item, but that the query no longer returns.
	isMissing bool
	// hasOwnClass is set if classNameExpression has named a class.
	hasOwnClass bool
	// replaced describes the CA certificates that have no item.
	replaced []string
	// hidden describes an expiry that has no item because of an expired certificate.
	hidden string
	// twin names the source with the same spec that has the object's items.
	twin string
	// noDate wraps datesource.ErrNoDate if the object has no date.
	noDate error
	err    error
}

// objectSync is one reconcile of the items of an object.
type objectSync struct {
	*Reconciler
	state *sourceState
	// namespace is the namespace of the items.
	namespace string
	object    *datesource.Object
	task      *datesource.Task
	items     []*v1alpha1.WorkItem
	// sources are all sources that are not being deleted, oldest first.
	sources []*v1alpha1.WorkItemSource

	result       objectResult
	requeueAfter time.Duration
}

// reconcileObject creates, updates and deletes the items of an object, and records the result for the status.
func (r *Reconciler) reconcileObject(ctx context.Context, state *sourceState, req ctrl.Request, name string) (ctrl.Result, error) {
	s := &objectSync{Reconciler: r, state: state, namespace: req.Namespace, object: &datesource.Object{Name: name}}
	object := state.findObject(req.Namespace, name)
	if object != nil {
		s.object = state.toRuleObject(object)
	} else if moved := state.objects[0].getObject("", name); moved != nil {
		s.object = state.toRuleObject(moved) // spec.itemNamespace has changed, so the object must not count as deleted.
		// The item here may have stood in for one in the current namespace, until a user reopened or deleted it.
		kube.EnqueueLowestPriority(r.queue, state.objectRequest(moved.Unstructured))
	}
	err := s.loadItems(ctx)
	if err == nil {
		shouldSync := true // The items of an object that is gone are withdrawn.
		if object != nil {
			shouldSync, err = s.evaluateObject(ctx, object)
		}
		if shouldSync && s.result.isSelected {
			shouldSync, err = s.resolveOwnership(ctx)
		}
		if shouldSync {
			err = s.syncItems(ctx)
		}
	}
	if errors.Is(err, errStaleCache) {
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	}
	s.result.err = cmp.Or(err, s.result.err)
	state.recordResult(req.NamespacedName, s.result)

	if state.readsSeries() {
		s.warnAboutSeries(req)
	} else {
		s.warnAboutObject(req, object)
	}
	if kube.IsPermanentRejection(err) {
		s.requeueAfter = apiutil.Sooner(s.requeueAfter, rejectionBackoff)
		return ctrl.Result{RequeueAfter: s.requeueAfter}, nil
	}
	// Reaching the limit needs no retry, because the source enqueues the object when capacity is available.
	if err != nil && !errors.Is(err, errLimitReached) {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: s.requeueAfter}, nil
}

// warnAboutObject emits an Event for the problem in the result, if there is one. object is nil if it was deleted.
func (s *objectSync) warnAboutObject(req ctrl.Request, object *cachedObject) {
	hasProblem := s.result.err != nil || s.result.hidden != ""
	if !hasProblem || object == nil {
		s.warnings.forgetRequest(req.NamespacedName)
		return
	}
	source := s.state.source
	var reason, message string
	if s.result.err != nil {
		reason = reasonItemFailed
		message = fmt.Sprintf("WorkItemSource %s cannot create or update the WorkItem for this object: %v", source.Name, s.result.err)
	} else {
		reason = v1alpha1.ConditionExpiryHidden
		message = fmt.Sprintf("WorkItemSource %s tracks only the earliest expiry: %s. %s", source.Name, s.result.hidden, hiddenRemedy)
	}
	isDue, recheck := s.warnings.shouldEmit(req.NamespacedName, message, s.Clock.Now())
	s.requeueAfter = apiutil.Sooner(s.requeueAfter, recheck)
	if !isDue {
		return
	}
	regarding := object.Unstructured
	if object.feed.kind == namespaces {
		// The Event would otherwise go to the namespace default, where the team cannot see it.
		regarding = regarding.DeepCopy()
		regarding.SetNamespace(regarding.GetName())
	}
	s.Events.Eventf(regarding, source, corev1.EventTypeWarning, reason, actionReconcile, "%s", message)
}

// evaluateObject sets the task of an object that exists. It reports whether its items can be synced.
func (s *objectSync) evaluateObject(ctx context.Context, cached *cachedObject) (shouldSync bool, err error) {
	if namespace := s.state.namespaces.getObject("", s.namespace); namespace != nil && namespace.GetDeletionTimestamp() != nil {
		return false, nil // The items are being deleted with their namespace.
	}
	s.result.isSelected = s.state.rules.Selects(s.object)
	if !s.result.isSelected {
		cached.dropUnselectedContent()
		return s.namespace != "", nil
	}
	s.object.Content, err = s.feeds.loadContent(ctx, cached)
	if err != nil {
		return false, err
	}
	s.task, err = s.state.rules.Evaluate(s.object)
	switch {
	case errors.Is(err, datesource.ErrNoDate):
		s.result.noDate = err
	case s.namespace == "":
		s.result.err = errNoNamespace
	default:
		s.result.err = err
	}
	if s.task != nil && cached.series != nil {
		s.result.err = cmp.Or(s.result.err, cached.series.NamespaceError)
	}
	return s.namespace != "", nil
}

func (s *objectSync) syncItems(ctx context.Context) error {
	steps, err := s.planSteps(ctx)
	if err != nil {
		return err
	}
	for _, change := range steps.Change {
		isWithdrawal := deadline.Of(change.From).IsActive() && !deadline.Of(change.To).IsActive()
		if isWithdrawal && s.state.mayBeStale(s.namespace) {
			s.requeueAfter = apiutil.Sooner(s.requeueAfter, rejectionBackoff)
			continue
		}
		patch := client.MergeFromWithOptions(change.From, client.MergeFromWithOptimisticLock{})
		if err := s.Client.Patch(ctx, change.To, patch); err != nil {
			return s.classifyError(change.From, err)
		}
		s.versions.Observe(change.To, s.Clock.Now())
		if isWithdrawal {
			s.Events.Eventf(change.To, nil, corev1.EventTypeNormal, reasonDateGone, actionCancel,
				"Cancelled because %s was deleted, is no longer selected or no longer has this date", s.object.Name)
		}
	}
	for _, task := range steps.Create {
		if err := s.createItem(ctx, task); err != nil {
			return err
		}
	}
	if s.task != nil {
		s.result.hasItem = true
		s.result.replaced = s.task.Replaced
		s.result.hidden = s.task.Hidden
		s.result.hasOwnClass = s.task.ClassName != ""
	}
	s.result.isOutdated = steps.IsOutdated
	s.requeueAfter = apiutil.Sooner(s.requeueAfter, steps.RequeueAfter)
	return s.deleteItems(ctx, steps.Delete)
}

// loadItems reads the object's items from the cache, and passes them to its expressions.
func (s *objectSync) loadItems(ctx context.Context) error {
	items, err := s.listItems(ctx, s.state.source.Name+"/"+s.object.Name, client.InNamespace(s.namespace))
	if err != nil {
		return err
	}
	s.state.markCached(items)
	s.items = slices.DeleteFunc(items, isBeingDeleted)
	if slices.ContainsFunc(s.items, func(item *v1alpha1.WorkItem) bool { return s.versions.IsStale(item, s.Clock.Now()) }) {
		return errStaleCache
	}
	if err := s.loadSources(ctx); err != nil {
		return err
	}
	if !s.hasSource(s.state.source.Name) {
		return errStaleCache // The source was deleted, and must not replace an item that its successor has adopted.
	}
	former, err := s.listFormerItems(ctx)
	if err != nil {
		return err
	}
	s.object.SetFormerItems(former)
	others, err := s.listItemsOfOtherSources(ctx)
	s.object.SetItems(s.items, others, s.Clock.Now())
	return err
}

// listFormerItems returns the items that the source has for a series or a cluster-scoped object in other namespaces.
func (s *objectSync) listFormerItems(ctx context.Context) ([]*v1alpha1.WorkItem, error) {
	if s.state.readsSeries() {
		return s.listFormerSeriesItems(ctx)
	}
	if isClusterScoped := s.state.objects[0].getObject("", s.object.Name) != nil; !isClusterScoped {
		return nil, nil
	}
	items, err := s.listItems(ctx, s.state.source.Name+"/"+s.object.Name)
	return slices.DeleteFunc(items, func(item *v1alpha1.WorkItem) bool { return item.Namespace == s.namespace || isBeingDeleted(item) }), err
}

func (s *objectSync) loadSources(ctx context.Context) error {
	var list v1alpha1.WorkItemSourceList
	if err := s.Client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing WorkItemSources: %w", err)
	}
	for i := range list.Items {
		if src := &list.Items[i]; src.DeletionTimestamp == nil {
			s.sources = append(s.sources, src)
		}
	}
	slices.SortFunc(s.sources, func(a, b *v1alpha1.WorkItemSource) int { return apiutil.CompareAge(a, b) })
	return nil
}

// listItemsOfOtherSources returns the items that other sources of the same resource have for the object.
func (s *objectSync) listItemsOfOtherSources(ctx context.Context) ([]*v1alpha1.WorkItem, error) {
	var all []*v1alpha1.WorkItem
	own := s.state.source
	for _, other := range s.sources {
		if other.Name == own.Name || formatResource(other) != formatResource(own) {
			continue
		}
		items, err := s.listItems(ctx, other.Name+"/"+s.object.Name, client.InNamespace(s.namespace))
		if err != nil {
			return nil, err
		}
		all = append(all, items...)
	}
	return all, nil
}

// planSteps plans with the cached items, unless the plan may depend on what the cache has dropped: managed fields, or a
// user's annotation that the template now sets too.
func (s *objectSync) planSteps(ctx context.Context) (datesource.Steps, error) {
	if s.state.readsSeries() && s.object.Series == nil {
		return s.planMissingSeries(ctx)
	}
	if s.task == nil && s.result.err != nil {
		return s.state.rules.PlanFailedObject(s.object, s.items, s.Clock.Now()), nil //nolint:nilerr // The status reports it.
	}
	steps := s.state.rules.PlanSteps(s.object, s.task, s.items, s.Clock.Now())
	if s.task == nil {
		return steps, nil // Without a date, no fields are merged.
	}
	mayDiffer := steps.IsOutdated || len(steps.Change) > 0
	needsStored := func(item *v1alpha1.WorkItem) bool {
		return datesource.NeedsManagedFields(item) || (mayDiffer && kube.IsTrimmed(item))
	}
	if !slices.ContainsFunc(s.items, needsStored) {
		return steps, nil
	}
	if err := s.loadStored(ctx, needsStored); err != nil {
		return steps, err
	}
	return s.state.rules.PlanSteps(s.object, s.task, s.items, s.Clock.Now()), nil
}

// loadStored replaces the selected items with those from the API server.
func (s *objectSync) loadStored(ctx context.Context, isSelected func(*v1alpha1.WorkItem) bool) error {
	for i, item := range s.items {
		if !isSelected(item) {
			continue
		}
		s.items[i] = &v1alpha1.WorkItem{}
		if err := s.API.Get(ctx, client.ObjectKeyFromObject(item), s.items[i]); err != nil {
			return s.classifyError(item, err)
		}
		if s.items[i].ResourceVersion != item.ResourceVersion {
			return errStaleCache
		}
	}
	return nil
}

func (s *objectSync) deleteItems(ctx context.Context, items []*v1alpha1.WorkItem) error {
	if len(items) > 0 && s.state.mayBeStale(s.namespace) {
		s.requeueAfter = apiutil.Sooner(s.requeueAfter, rejectionBackoff)
		return nil
	}
	for _, item := range items {
		unchanged := client.Preconditions{UID: &item.UID, ResourceVersion: &item.ResourceVersion}
		if err := s.Client.Delete(ctx, item, unchanged); err != nil {
			return s.classifyError(item, err)
		}
	}
	return nil
}

// classifyError returns errStaleCache if a request for an existing item failed because the item has changed.
func (s *objectSync) classifyError(item *v1alpha1.WorkItem, err error) error {
	switch {
	case apierrors.IsConflict(err):
		metrics.RecordConflict(v1alpha1.KindWorkItem)
		s.versions.RecordConflict(item, s.Clock.Now())
		return errStaleCache
	case kube.IsObjectNotFound(err):
		return errStaleCache
	}
	return fmt.Errorf("WorkItem %s: %w", item.Name, err)
}

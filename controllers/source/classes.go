// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitemclasses,verbs=list;watch

// classRetry is the delay before the next lookup of a class, while the caches lack the classes or a namespace.
const classRetry = 5 * time.Second

// findClassProblem returns why new items of a source would be Degraded. Each namespace can have another class, so it checks all those
// that have an item.
func (r *Reconciler) findClassProblem(ctx context.Context, src *v1alpha1.WorkItemSource, namespaces sets.Set[string]) itemfields.Problem {
	template := &src.Spec.Template.Spec
	if !itemfields.UsesClass(template) {
		return itemfields.Problem{}
	}
	if len(namespaces) == 0 {
		return r.predictClassProblem(ctx, src)
	}
	var first itemfields.Problem
	var affected []string
	for _, namespace := range sets.List(namespaces) {
		defaults, isComplete := r.Classes.Find(ctx, namespace)
		if !isComplete {
			return r.keepClassProblem(src)
		}
		_, problem := itemfields.Inherit(template, defaults)
		first = cmp.Or(first, problem)
		if problem.Reason != "" && problem == first {
			affected = append(affected, namespace)
		}
	}
	if len(affected) > 0 {
		first.Message = fmt.Sprintf("%d of %d namespaces, including %s: %s",
			len(affected), len(namespaces), joinExamples(affected, ", "), first.Message)
	}
	return first
}

// predictClassProblem is findClassProblem for a source without items. It returns only a problem that every namespace would have.
func (r *Reconciler) predictClassProblem(ctx context.Context, src *v1alpha1.WorkItemSource) itemfields.Problem {
	template := &src.Spec.Template.Spec
	defaults, isComplete := r.Classes.Find(ctx, metav1.NamespaceDefault) // Each cluster has that namespace.
	if !isComplete {
		return r.keepClassProblem(src)
	}
	hasClasses := r.Classes != nil && len(r.Classes.GetStore().ListKeys()) > 0
	if hasClasses && template.ClassName == "" {
		return itemfields.Problem{} // The namespace of the first item may name one of them.
	}
	defaults.Namespace = &inheritance.Namespace{}
	_, problem := itemfields.Inherit(template, defaults)
	return problem
}

// keepClassProblem returns the stored problem, which stands until the caches are complete, and schedules the next check.
func (r *Reconciler) keepClassProblem(src *v1alpha1.WorkItemSource) itemfields.Problem {
	r.queue.AddAfter(newSourceRequest(src.Name), classRetry)
	stored := meta.FindStatusCondition(src.Status.Conditions, v1alpha1.ConditionDegraded)
	if stored == nil || !itemfields.IsClassProblem(stored.Reason) {
		return itemfields.Problem{}
	}
	return itemfields.Problem{Reason: stored.Reason, Message: stored.Message}
}

// listHeirs is the classes.ListFunc for sources, which can have items in any namespace.
func (r *Reconciler) listHeirs(context.Context, string) []ctrl.Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	var requests []ctrl.Request
	for name, state := range r.states {
		if itemfields.UsesClass(&state.source.Spec.Template.Spec) {
			requests = append(requests, newSourceRequest(name))
		}
	}
	return requests
}

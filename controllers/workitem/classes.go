// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

const (
	// classGracePeriod is how long a new item waits for its class and its namespace. They are often applied together, in any order.
	// After that the item acts on what is known, so that it does not stay silent.
	classGracePeriod = 10 * time.Second
	// classRetry is the delay before such an item looks again.
	classRetry = time.Second
	// staleClassRetry is the delay before an item that differs from a class checks whether the watch of classes works again.
	staleClassRetry = 10 * time.Second
)

// inherit gives the item the current values of its class and its namespace. The next status write commits them, together with
// the transitions that they cause. It returns false if the item must wait for them.
func (p *reconciliation) inherit(ctx context.Context) (mayAct bool) {
	stored := p.item
	if lifecycle.KeepsInherited(stored) {
		return true
	}
	var defaults inheritance.Defaults
	isComplete := true
	if inheritance.NeedsDefaults(stored) {
		defaults, isComplete = p.Classes.Find(ctx, stored.Namespace)
	}
	result := inheritance.Resolve(stored, defaults)
	isNew := stored.Status.Phase == ""
	if p.awaitsClass(isNew && (!isComplete || result.Problem != "")) {
		return false
	}

	p.classProblem = result.Problem
	if !isComplete && !isNew {
		p.classProblem = findReportedClassProblem(stored) // A slow start must not rewrite every item twice.
	}
	isUnedited := stored.Status.ObservedGeneration == stored.Generation
	hasNewValues := !equality.Semantic.DeepEqual(result.Inherited, stored.Status.Inherited)
	if isUnedited && p.Classes.MayBeStale() {
		// The status may come from a replica that has seen a later edit, and the two would overwrite each other without end.
		p.classProblem = findReportedClassProblem(stored)
		if hasNewValues || result.Problem != p.classProblem {
			p.requeueBy(p.now.Add(staleClassRetry))
		}
		return true
	}
	if hasNewValues {
		p.item = inheritance.Apply(stored, result.Inherited)
		p.hasOnlyInherited = isUnedited
	}
	return true
}

// awaitsClass reports whether an item that lacks its class or its namespace is still within classGracePeriod.
func (p *reconciliation) awaitsClass(isLacking bool) bool {
	key := client.ObjectKeyFromObject(p.item)
	if !isLacking {
		p.classWaits.set(key, nil)
		return false
	}
	uid := string(p.item.UID)
	since, isWaiting := p.classWaits.get(key)[uid]
	if !isWaiting {
		since = p.now
		p.classWaits.set(key, map[string]time.Time{uid: since})
	}
	return p.now.Sub(since) < classGracePeriod
}

func findReportedClassProblem(item *v1alpha1.WorkItem) string {
	c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
	if c == nil || c.Reason != v1alpha1.ReasonClassNotFound {
		return ""
	}
	return c.Message
}

// listHeirs is the classes.ListFunc for items.
func (r *Reconciler) listHeirs(ctx context.Context, namespace string) []ctrl.Request {
	return kube.ListRequests(ctx, r.Client, newItemList(), client.InNamespace(namespace), client.MatchingFields{indexHeir: isHeir})
}

// indexHeir has the value isHeir for the items that follow the changes of a class or a namespace.
const (
	indexHeir = "status.inherited"
	isHeir    = "true"
)

func heirValues(obj client.Object) []string {
	item := obj.(*v1alpha1.WorkItem)
	if !inheritance.NeedsDefaults(item) || lifecycle.KeepsInherited(item) {
		return nil
	}
	return []string{isHeir}
}

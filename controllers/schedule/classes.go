// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemfields"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitemclasses,verbs=list;watch

// classRetry is the delay before the next lookup of a class, while the caches lack the classes or the schedule's namespace.
const classRetry = 5 * time.Second

// inherit finds what the schedule's next items get from their class. Until that is known, the stored result stands.
func (p *reconciliation) inherit(ctx context.Context) {
	s := p.schedule
	p.inherited = nil
	p.classProblem = itemfields.Problem{}
	if !recurrence.UsesClass(s) {
		return
	}
	defaults, isComplete := p.Classes.Find(ctx, s.Namespace)
	if isComplete {
		p.inherited, p.classProblem = itemfields.Inherit(&s.Spec.Template.Spec, defaults)
		return
	}
	p.requeueBy(p.now.Add(classRetry))
	p.inherited = s.Status.Inherited
	if stored := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionDegraded); stored != nil {
		p.classProblem = itemfields.Problem{Reason: stored.Reason, Message: stored.Message}
	}
}

// withInherited returns a shallow copy of the schedule, or of a twin, that has the result of inherit in its status.
func (p *reconciliation) withInherited(s *v1alpha1.WorkItemSchedule) *v1alpha1.WorkItemSchedule {
	next := *s
	next.Status.Inherited = p.inherited
	return &next
}

// indexHeir has the value isHeir for the schedules that follow the changes of a class or a namespace.
const (
	indexHeir = "status.inherited"
	isHeir    = "true"
)

func heirValues(obj client.Object) []string {
	if !recurrence.UsesClass(obj.(*v1alpha1.WorkItemSchedule)) {
		return nil
	}
	return []string{isHeir}
}

// listHeirs is the classes.ListFunc for schedules.
func (r *Reconciler) listHeirs(ctx context.Context, namespace string) []ctrl.Request {
	return kube.ListRequests(ctx, r.Client, newScheduleList(), client.InNamespace(namespace), client.MatchingFields{indexHeir: isHeir})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemfields

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// OmitSameLists reports whether two templates leave the same lists to a class. equality.Semantic does not show that, because it equates
// an empty list with an absent one.
func OmitSameLists(a, b *v1alpha1.WorkItemTemplateSpec) bool {
	return (a.Notify == nil) == (b.Notify == nil) &&
		(a.Reminders == nil) == (b.Reminders == nil) &&
		(a.Escalations == nil) == (b.Escalations == nil)
}

// UsesClass reports whether the items of a template have a class, if one exists.
func UsesClass(template *v1alpha1.WorkItemTemplateSpec) bool {
	return inheritance.UsesClass(newSample(template))
}

// Problem is the reason and the message of a Degraded condition. The zero value means that there is none.
type Problem struct{ Reason, Message string }

// Inherit returns what a new item of a template gets from its class, and why that item would be Degraded. The result has no time zone,
// shares its lists with the class, and must not be modified.
func Inherit(template *v1alpha1.WorkItemTemplateSpec, d inheritance.Defaults) (*v1alpha1.Inherited, Problem) {
	item := newSample(template)
	result := inheritance.Resolve(item, d)
	if result.Problem != "" {
		return nil, describeMissingClass(template, d.Namespace)
	}
	item.Status.Inherited = result.Inherited
	if lifecycle.NotifiesNoOne(item) {
		return result.Inherited, Problem{Reason: v1alpha1.ReasonNobodyToNotify, Message: "new items have no provider, so they notify " +
			"no one; set notify or className in spec.template.spec, or set notify to [] if that is intended"}
	}
	return result.Inherited, Problem{}
}

func describeMissingClass(template *v1alpha1.WorkItemTemplateSpec, namespace *inheritance.Namespace) Problem {
	name := template.ClassName
	origin := "spec.template.spec.className"
	if name == "" {
		name = namespace.ClassName // The default class is optional, so the namespace has named this one.
		origin = "the namespace's annotation " + v1alpha1.AnnotationClass
	}
	return Problem{Reason: v1alpha1.ReasonClassNotFound, Message: fmt.Sprintf("the WorkItemClass %q does not exist or the operator "+
		"cannot read it, so new items inherit nothing from it; create the class, or correct %s", apiutil.Shorten(name, 253), origin)}
}

// newSample returns an item that has a due time, and the fields of a template that decide whom it notifies.
func newSample(template *v1alpha1.WorkItemTemplateSpec) *v1alpha1.WorkItem {
	return &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{
		DueTime:     new(metav1.Unix(0, 0)),
		ClassName:   template.ClassName,
		Notify:      template.Notify,
		Reminders:   template.Reminders,
		RepeatEvery: template.RepeatEvery,
		Escalations: template.Escalations,
	}}
}

// IsClassProblem reports whether Inherit can return a reason.
func IsClassProblem(reason string) bool {
	return reason == v1alpha1.ReasonClassNotFound || reason == v1alpha1.ReasonNobodyToNotify
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"maps"
	"slices"
	"unique"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// cachedAnnotations are the operator's own annotations that a controller reads.
var cachedAnnotations = []string{
	v1alpha1.AnnotationCertificate, v1alpha1.AnnotationDecision, v1alpha1.AnnotationDecisionBy, v1alpha1.AnnotationDecisionReason,
	v1alpha1.AnnotationDigestTime, v1alpha1.AnnotationLastApplied, v1alpha1.AnnotationObject, v1alpha1.AnnotationObjectDate,
	v1alpha1.AnnotationObjectDeletionTime, v1alpha1.AnnotationOptionalResource, v1alpha1.AnnotationPreviousDate,
	v1alpha1.AnnotationReapplyTemplate, v1alpha1.AnnotationReservation, v1alpha1.AnnotationResumedOccurrences,
	v1alpha1.AnnotationRetryNow, v1alpha1.AnnotationTraceParent, v1alpha1.AnnotationTrackedExpiries, v1alpha1.AnnotationWithdrawnDate,
	v1alpha1.AnnotationDateReplaced, v1alpha1.AnnotationValidity,
}

// claimLabels is shared by the cached Leases that have exactly these labels.
var claimLabels = map[string]string{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue, v1alpha1.LabelNoBackup: v1alpha1.LabelNoBackupValue}

// sharedTrue is the Controller field of the cached outboxes' owner references.
var sharedTrue = new(true)

// transformForCache reduces an object to what decisions need. It is idempotent.
func transformForCache(in any) (any, error) {
	obj, ok := in.(client.Object)
	if !ok {
		return in, nil
	}
	obj.SetManagedFields(nil)
	kube.TrimAnnotations(obj, listCachedAnnotations(obj))
	switch typed := obj.(type) {
	case *v1alpha1.NotificationProvider:
		provider.ApplyDefaults(typed) // The defaults of its type override the user's values.
	case *v1alpha1.WorkItem:
		compactItem(typed)
	case *v1alpha1.NotificationOutbox:
		if outbox.Trim(typed) {
			kube.MarkTrimmed(typed)
		}
		compactOutbox(typed)
	case *coordinationv1.Lease:
		compactLease(typed)
	}
	return obj, nil
}

// listCachedAnnotations returns cachedAnnotations and, for an item of a schedule or a source, the annotations that these
// maintain on it.
func listCachedAnnotations(obj client.Object) []string {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return cachedAnnotations
	}
	if item.Labels[v1alpha1.LabelSchedule] == "" && item.Labels[v1alpha1.LabelSource] == "" {
		return cachedAnnotations
	}
	return slices.Concat(cachedAnnotations, apiutil.ListPruningAnnotations(), datesource.ListAppliedAnnotations(item))
}

// The compact functions change no value. They share the memory of values that many objects have.

func compactItem(item *v1alpha1.WorkItem) {
	item.Status.Conditions = shrink(item.Status.Conditions)
	item.Status.Notifications = shrink(item.Status.Notifications)
	item.Spec.Escalations = shrink(item.Spec.Escalations)
	item.Spec.RecentActions = shrink(item.Spec.RecentActions)
	compactMetadata(item, &item.ObjectMeta)
	if item.Status.UID == item.UID {
		item.Status.UID = item.UID // The two strings then share their bytes.
	}
	if item.Status.TransitionTime.Equal(&item.CreationTimestamp) {
		item.Status.TransitionTime = &item.CreationTimestamp
	}
	item.Spec.Assignee = intern(item.Spec.Assignee)
	item.Spec.Priority = intern(item.Spec.Priority)
	item.Spec.State = intern(item.Spec.State)
	compactTargets(item.Spec.Notify)
	if inherited := item.Status.Inherited; inherited != nil {
		inherited.Escalations = shrink(inherited.Escalations)
		inherited.ClassName = intern(inherited.ClassName)
		inherited.TimeZone = intern(inherited.TimeZone)
		compactTargets(inherited.Notify)
	}
	item.Status.Assignee = intern(item.Status.Assignee)
	item.Status.Phase = intern(item.Status.Phase)
	compactConditions(item.Status.Conditions)
	for i := range item.Status.Conditions {
		c := &item.Status.Conditions[i]
		c.Message = intern(c.Message)
	}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		in.Transition = intern(in.Transition)
		in.ProviderName = intern(in.ProviderName)
		in.Phase = intern(in.Phase)
	}
	if history := item.Status.History; history != nil {
		if history.Observed.Title == item.Spec.Title {
			history.Observed.Title = item.Spec.Title
		}
		if history.Observed.DueTime.Equal(item.Spec.DueTime) {
			history.Observed.DueTime = item.Spec.DueTime
		}
		if history.StartTime.Equal(item.Status.TransitionTime) {
			history.StartTime = item.Status.TransitionTime
		}
		history.Observed.Priority = intern(history.Observed.Priority)
		history.Observed.TimeZone = intern(history.Observed.TimeZone)
		compactDeadlines(history.Deadlines)
		history.Actions = shrink(history.Actions)
		history.Deliveries = shrink(history.Deliveries)
		for i := range history.Deliveries {
			d := &history.Deliveries[i]
			d.Transition = intern(d.Transition)
			d.ProviderName = intern(d.ProviderName)
			d.Result = intern(d.Result)
		}
	}
}

func compactTargets(targets []v1alpha1.NotifyTarget) {
	for i := range targets {
		targets[i].ProviderName = intern(targets[i].ProviderName)
	}
}

func compactDeadlines(deadlines *v1alpha1.Deadlines) {
	if deadlines == nil {
		return
	}
	deadlines.Ended = shrink(deadlines.Ended)
	for i := range deadlines.Ended {
		record := &deadlines.Ended[i]
		record.TimeZone = intern(record.TimeZone)
		record.Outcome = intern(record.Outcome)
		record.By = intern(record.By)
		record.Title = intern(record.Title)
		record.Priority = intern(record.Priority)
	}
}

func compactOutbox(ob *v1alpha1.NotificationOutbox) {
	compactMetadata(ob, &ob.ObjectMeta)
	compactConditions(ob.Status.Conditions)
	spec := &ob.Spec
	spec.Transition = intern(spec.Transition)
	spec.ProviderName = intern(spec.ProviderName)
	spec.Payload.Format = intern(spec.Payload.Format)
	ob.Status.Phase = intern(ob.Status.Phase)
	if ob.Status.SentTime.Equal(ob.Status.FinishedTime) {
		ob.Status.SentTime = ob.Status.FinishedTime
	}
	spec.WorkItemRef.Name = intern(spec.WorkItemRef.Name)
	spec.WorkItemRef.UID = intern(spec.WorkItemRef.UID)
	if owner := metav1.GetControllerOfNoCopy(ob); owner != nil {
		owner.Name = intern(owner.Name)
		owner.UID = intern(owner.UID)
		owner.Controller = sharedTrue
	}
}

func compactLease(lease *coordinationv1.Lease) {
	compactMetadata(lease, &lease.ObjectMeta)
	if maps.Equal(lease.Labels, claimLabels) {
		lease.Labels = claimLabels
	}
	if holder := lease.Spec.HolderIdentity; holder != nil {
		*holder = intern(*holder)
	}
	if lease.Spec.RenewTime.Equal(lease.Spec.AcquireTime) {
		lease.Spec.RenewTime = lease.Spec.AcquireTime
	}
}

func compactMetadata(obj client.Object, m *metav1.ObjectMeta) {
	obj.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	m.Namespace = intern(m.Namespace)
	for i := range m.OwnerReferences {
		owner := &m.OwnerReferences[i]
		owner.APIVersion = intern(owner.APIVersion)
		owner.Kind = intern(owner.Kind)
		if owner.Name == m.Name { // A Lease has the name of its outbox, so the two can share one string.
			owner.Name = m.Name
		}
	}
}

func compactConditions(conditions []metav1.Condition) {
	for i := range conditions {
		c := &conditions[i]
		c.Type = intern(c.Type)
		c.Status = intern(c.Status)
		c.Reason = intern(c.Reason)
	}
}

// intern returns the copy of s that is shared until the next garbage collection.
func intern[S ~string](s S) S { return S(unique.Make(string(s)).Value()) }

// shrink drops the spare capacity that decoding leaves in a slice.
func shrink[T any](s []T) []T {
	if cap(s) == len(s) {
		return s
	}
	return append(make([]T, 0, len(s)), s...)
}

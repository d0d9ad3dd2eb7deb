// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestBackgroundRequestsFollowInitialList(t *testing.T) {
	t.Parallel()
	q := priorityqueue.New[reconcile.Request]("test")
	defer q.ShutDown()
	item := func(name string) event.CreateEvent {
		return event.CreateEvent{Object: wrappers.MakeWorkItem(name, "ops").Obj(), IsInInitialList: true}
	}
	own := &handler.EnqueueRequestForObject{}
	kube.WithLowestPriority(own).Update(t.Context(), event.UpdateEvent{
		ObjectOld: wrappers.MakeWorkItem("reported", "ops").ResourceVersion("1").Obj(),
		ObjectNew: wrappers.MakeWorkItem("reported", "ops").ResourceVersion("2").Obj(),
	}, q)
	own.Create(t.Context(), item("listed"), q)
	q.Add(reconcile.Request{Namespace: "ops", Name: "due"})
	var got []string
	for range 3 {
		req, _ := q.Get()
		got = append(got, req.Name)
		q.Done(req)
	}
	if want := []string{"due", "listed", "reported"}; !slices.Equal(got, want) {
		t.Errorf("got order %v, want %v", got, want)
	}
}

func TestReservedSlotOutranksItemPriority(t *testing.T) {
	t.Parallel()
	q := priorityqueue.New[reconcile.Request]("test")
	defer q.ShutDown()
	for _, priority := range []v1alpha1.WorkItemPriority{"", v1alpha1.PriorityLow, v1alpha1.PriorityNormal, v1alpha1.PriorityHigh, v1alpha1.PriorityCritical} {
		kube.EnqueueWithPriority(q, wrappers.MakeWorkItem("a-"+string(priority), "ops").Obj(), kube.QueuePriority(priority))
	}
	kube.EnqueueReserved[*v1alpha1.WorkItem]().Generic(t.Context(), event.TypedGenericEvent[*v1alpha1.WorkItem]{Object: wrappers.MakeWorkItem("awaited", "ops").Obj()}, q)
	var got []string
	for range 6 {
		req, _ := q.Get()
		got = append(got, req.Name)
		q.Done(req)
	}
	if want := []string{"awaited", "a-Critical", "a-High", "a-", "a-Normal", "a-Low"}; !slices.Equal(got, want) {
		t.Errorf("got order %v, want %v", got, want)
	}
}

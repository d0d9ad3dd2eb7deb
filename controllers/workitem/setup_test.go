// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"slices"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDueItemsPrecedeIdleOnesAtStartup(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	r := &Reconciler{clock: clocktesting.NewFakeClock(now)}
	queue := priorityqueue.New[ctrl.Request]("")
	defer queue.ShutDown()
	for _, e := range []event.CreateEvent{
		{Object: wrappers.DraftWorkItem("idle", "ops", wrappers.Due(now.Add(time.Hour))), IsInInitialList: true},
		{Object: wrappers.DraftWorkItem("due", "ops", wrappers.Due(now.Add(-time.Hour))), IsInInitialList: true},
		{Object: wrappers.DraftWorkItem("new", "ops", wrappers.Due(now.Add(time.Hour)))},
	} {
		(&handler.EnqueueRequestForObject{}).Create(t.Context(), e, queue)
		r.enqueueDueAtStartup(t.Context(), e, queue)
	}
	var got []string
	for range queue.Len() {
		req, _ := queue.Get()
		got = append(got, req.Name)
	}
	if want := []string{"new", "due", "idle"}; !slices.Equal(got, want) {
		t.Errorf("got the order %q, want %q", got, want)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule_test

import (
	"context"
	"testing"
	"time"

	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/schedule"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func TestItemLostInAnEtcdRestoreIsCreatedWhileTheCacheStillShowsIt(t *testing.T) {
	t.Parallel()
	l := newFixture(t, func(*v1alpha1.WorkItemSchedule) {})
	l.setQuota(10)
	lost := recurrence.NewItem(l.schedule(), v1alpha1.ScheduledFor{}, noon.Add(-3*time.Hour))
	staleCache := interceptor.NewClient(l.client.(client.WithWatch), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			items, isOfItems := list.(*v1alpha1.WorkItemList)
			if !isOfItems {
				return c.List(ctx, list, options...)
			}
			items.Items = []v1alpha1.WorkItem{*lost}
			return nil
		},
	})

	r := schedule.New(schedule.Options{
		Client: staleCache, API: l.client, Clock: l.clock,
		Events: kube.Recorder{Events: events.NewFakeRecorder(100)},
	})
	if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(l.schedule())}); err != nil {
		t.Fatal(err)
	}

	l.expectItems("after the restore", lost.Name)
}

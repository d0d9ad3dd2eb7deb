// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
)

func TestMirror_IsStaleFromAWatchWithoutResponseUntilTheLastPage(t *testing.T) {
	t.Parallel()
	nextPage := "second"
	c := interceptor.NewClient(nil, interceptor.Funcs{
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return watch.NewEmptyWatch(), nil // As client-go does after a timeout.
		},
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.SetContinue(nextPage)
			return nil
		},
	})
	source := &lister.ListWatcher{Client: c, List: &v1alpha1.WorkItemList{}, Options: &client.ListOptions{}}
	m := newMirror(source, &v1alpha1.WorkItem{}, clock.RealClock{}, func(*v1alpha1.WorkItem) {})
	expectStale := func(step string, want bool) {
		t.Helper()
		if _, cause := m.StaleSince(); (cause != nil) != want {
			t.Errorf("after %s: got the cause %v, want stale = %t", step, cause, want)
		}
	}

	_, _ = m.startWatch(t.Context(), metav1.ListOptions{})
	expectStale("the watch", true)
	_, _ = m.listPage(t.Context(), metav1.ListOptions{})
	expectStale("the first page", true)
	nextPage = ""
	_, _ = m.listPage(t.Context(), metav1.ListOptions{})
	expectStale("the last page", false)
}

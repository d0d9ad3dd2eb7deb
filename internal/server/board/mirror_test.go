// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/test/util/stall"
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
	m := newMirror(source, &v1alpha1.WorkItem{}, clock.RealClock{}, func(item *v1alpha1.WorkItem) client.Object { return item })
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

func TestMirror_LogsEachUndecodableObjectOnceAndHidesItFromTheTeam(t *testing.T) {
	t.Parallel()
	recorder := &stall.Server{}
	m := &mirror{clock: clock.RealClock{}, log: logr.FromContextOrDiscard(recorder.WithLogger(t.Context()))}
	named := fmt.Errorf("%w WorkItem payroll/bonus", undecodable.ErrObject)
	for _, err := range []error{errNoWatchResponse, named, named} {
		m.recordResult(t.Context(), err)
	}
	if log := recorder.Log(); strings.Count(log, "payroll/bonus") != 1 {
		t.Errorf("want the object once in the log:\n%s", log)
	}
	team := &server{items: m}
	if warning := team.describeStaleMirrors(); strings.Contains(warning, "payroll") || !strings.Contains(warning, "cannot be decoded") {
		t.Errorf("got the warning %q, want the cause without the object", warning)
	}
}

// The test runs in a synctest bubble, where time.Sleep only advances a fake clock.
func TestMirror_ReplacesAndReportsOnlyAStalledRequest(t *testing.T) {
	t.Parallel()
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem), meta.RESTScopeNamespace)
	for _, fault := range stall.Faults {
		t.Run(string(fault), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				server := &stall.Server{ListKind: "WorkItemList", APIVersion: v1alpha1.GroupVersion.String(), Fault: fault}
				c, err := client.NewWithWatch(server.Config(), client.Options{Scheme: scheme, Mapper: mapper})
				if err != nil {
					t.Fatal(err)
				}
				source := &lister.ListWatcher{Client: c, List: &v1alpha1.WorkItemList{}, Options: &client.ListOptions{}}
				m := newMirror(source, &v1alpha1.WorkItem{}, clock.RealClock{}, func(item *v1alpha1.WorkItem) client.Object { return item })
				go func() { _ = m.Start(server.WithLogger(t.Context())) }()
				wasStale := false
				for range stall.RecoveryTime / time.Second {
					time.Sleep(time.Second)
					wasStale = wasStale || m.IsStale()
				}
				if _, watches := server.Requests(); watches == 0 || m.IsStale() {
					t.Errorf("got no working watch within %s", stall.RecoveryTime)
				}

				time.Sleep(6 * time.Hour)
				failures := 1
				if fault == stall.None {
					failures = 0
				}
				if lists, _ := server.Requests(); lists != 1+failures || wasStale != (failures > 0) {
					t.Errorf("got %d lists and stale = %t, want %d and %t", lists, wasStale, 1+failures, failures > 0)
				}
				if log := server.Log(); strings.Count(log, "Failed to update a cache") != failures {
					t.Errorf("want %d failures in the log:\n%s", failures, log)
				}
			})
		})
	}
}

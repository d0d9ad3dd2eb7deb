// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestDefaultTimeoutCoversGroupingOfReadableProviders(t *testing.T) {
	t.Parallel()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	chat := wrappers.MakeProvider("chat", "platform").Obj()
	chat.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Minute}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(chat, wrappers.MakeProvider("hook", "ops").Obj()).Build()
	item := wrappers.MakeWorkItem("renew", "ops").Obj()
	item.Status.Notifications = []v1alpha1.Intent{{ProviderName: "hook"}, {ProviderName: "platform/chat"}, {ProviderName: "missing"}}
	if got := findLongestGroupingWait(t.Context(), c, []*v1alpha1.WorkItem{item}); got != time.Minute {
		t.Errorf("got %s, want 1m", got)
	}
}

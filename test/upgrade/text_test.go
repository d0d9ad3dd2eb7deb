// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// A stored item may contain text that was saved in another encoding. Users and the operator must still be able to
// update its other fields.
func TestStoredInvalidUTF8DoesNotBlockUpdates(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Item("renew", wrappers.DueIn(time.Hour))
	item := env.GetItem("renew")
	damaged := "Zertifikat verl\ufffdngern"
	item.Spec.Title, item.Spec.Description, item.Spec.Assignee, item.ResourceVersion = damaged, damaged, damaged, ""
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(item)
	if err != nil {
		t.Fatal(err)
	}
	obj := &unstructured.Unstructured{Object: content}
	obj.SetGroupVersionKind(kinds[1].kind)
	putInEtcd(env, kinds[1].key+env.Namespace+"/renew", obj)

	item = env.EventuallyItem("renew", "has the stored title", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Spec.Title == damaged })
	item.Spec.Priority = v1alpha1.PriorityHigh
	if err := env.Client.Update(t.Context(), item); err != nil {
		t.Error("the priority cannot be changed:", err)
	}
	item.Status.Phase = v1alpha1.PhaseOpen
	if err := env.Client.Status().Update(t.Context(), item); err != nil {
		t.Error("the status cannot be updated:", err)
	}
}

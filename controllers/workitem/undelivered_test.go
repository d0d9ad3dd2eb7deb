// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSharedProviderIsMissingOnlyIfTheConditionNamesIt(t *testing.T) {
	t.Parallel()
	pager := wrappers.MakeProvider("pager", "platform").Obj()
	pager.Spec.SharedWith = &v1alpha1.Sharing{}
	related := relatedObjects{
		providers: map[types.NamespacedName]*v1alpha1.NotificationProvider{{Namespace: "platform", Name: "pager"}: pager},
	}
	for names, wantMissing := range map[string]bool{
		"platform/pager": true, "chat, platform/pager": true, "platform/pager, chat": true, "platform/pager-2": false, "old-platform/pager": false,
	} {
		for _, message := range append(conditions.MissingProviderIsDue.With(names), conditions.MissingProvider.With(names)...) {
			item := wrappers.MakeWorkItem("renew", "ops").Obj()
			item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Message: message}}
			if isMissing := related.lookupFor(t.Context(), item).Provider("platform/pager") == nil; isMissing != wantMissing {
				t.Errorf("%q: the provider counts as missing: %t", message, isMissing)
			}
		}
	}
}

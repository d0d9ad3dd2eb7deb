// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSharedProviderIsMissingOnlyIfTheStatusListsIt(t *testing.T) {
	t.Parallel()
	pager := wrappers.MakeProvider("pager", "platform").Obj()
	pager.Spec.SharedWith = &v1alpha1.Sharing{}
	related := relatedObjects{
		providers: map[types.NamespacedName]*v1alpha1.NotificationProvider{{Namespace: "platform", Name: "pager"}: pager},
	}
	for name, wantMissing := range map[string]bool{"platform/pager": true, "platform/pager-2": false, "old-platform/pager": false} {
		item := wrappers.MakeWorkItem("renew", "ops").Obj()
		item.Status.MissingProviders = []v1alpha1.MissingProvider{{Name: "chat", SharedNamesakes: []v1alpha1.SharedProviderName{"platform/pager"}}, {Name: name}}
		if isMissing := related.lookupFor(t.Context(), item).Provider("platform/pager") == nil; isMissing != wantMissing {
			t.Errorf("with %s missing: platform/pager counts as missing: %t, want %t", name, isMissing, wantMissing)
		}
	}
}

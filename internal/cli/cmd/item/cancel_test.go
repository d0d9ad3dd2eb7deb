// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestCancel_WarnsThatWithdrawnItemMayReopen(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("x", "ops").State(v1alpha1.StateCancelled).Obj()
	item.Annotations = map[string]string{v1alpha1.AnnotationWithdrawnDate: "2027-03-01"}
	if _, stderr, code := clitest.NewShell(t, interceptor.Funcs{}, item).Run("cancel x --yes"); code != 0 || !strings.Contains(stderr, "reopens if the date returns") {
		t.Errorf("exit code %d: %s", code, stderr)
	}
}

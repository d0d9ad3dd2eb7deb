// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestPlannerMayListAndFinishDigests(t *testing.T) {
	env := framework.New(t)
	install(env)
	planner := env.As("system:serviceaccount:" + system + ":workitem-operator-planner")
	sent, replaced := env.Item("sent"), env.Item("replaced")
	listNamespaces := func(ctx context.Context, c client.Client) error { return c.List(ctx, &corev1.NamespaceList{}) }
	env.Eventually("the role and the policies apply", framework.Soon, func() error {
		forged := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"state":"Completed","completion":{"by":"ada"}}}`))
		err := planner.Patch(t.Context(), sent.DeepCopy(), forged, client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), "your own user name") {
			return fmt.Errorf("completing as a user: %w", err)
		}
		return nil
	})
	runAttempts(t, []attempt{
		{"list namespaces", planner, listNamespaces, ""},
		{"complete", planner, patch(sent, `{"spec":{"state":"Completed","completion":{"note":"The digest was sent."}}}`), ""},
		{"cancel", planner, patch(replaced, `{"spec":{"state":"Cancelled"}}`), ""},
	})
}

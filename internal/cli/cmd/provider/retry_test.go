// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestProviderTest_RequestsRetryOnSuccess(t *testing.T) {
	t.Parallel()
	forbid := interceptor.Funcs{Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
		return apierrors.NewForbidden(schema.GroupResource{Group: "workitem.dev", Resource: "notificationproviders"}, "hook", errors.New("no"))
	}}
	item := wrappers.MakeWorkItem("one", "ops").Obj()
	for name, tc := range map[string]struct {
		funcs     interceptor.Funcs
		phase     v1alpha1.OutboxPhase
		script    deliverytest.Script
		message   string
		wantRetry bool
	}{
		"pending notification":    {phase: v1alpha1.OutboxPending, message: "asked the operator to retry the pending notifications for hook (1) now", wantRetry: true},
		"no pending notification": {phase: v1alpha1.OutboxSent},
		"provider still fails":    {phase: v1alpha1.OutboxPending, script: deliverytest.AlwaysStatus(403), message: "did not accept"},
		"patch is forbidden":      {phase: v1alpha1.OutboxPending, funcs: forbid, message: "annotate --overwrite notificationproviders.workitem.dev hook workitem.dev/retry-now=2026-12-01T09:00:00Z"},
		"only dead letters":       {phase: v1alpha1.OutboxDeadLettered, funcs: forbid},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			endpoint := clitest.StartReceiver(t, tc.script)
			s := clitest.NewShell(t, tc.funcs, item, clitest.MakeOutbox("n", item, tc.phase, "", 1), wrappers.MakeProvider("hook", "ops").URL(endpoint.URL()).Obj())
			_, errOut, _ := s.Run("provider test hook" + clitest.LoopbackFlags(t))
			if !strings.Contains(errOut, tc.message) || (tc.message == "" && strings.Contains(errOut, "waits")) {
				t.Errorf("unexpected stderr: %s", errOut)
			}
			provider := &v1alpha1.NotificationProvider{}
			if err := s.Client.Get(t.Context(), client.ObjectKey{Namespace: "ops", Name: "hook"}, provider); err != nil {
				t.Fatal(err)
			}
			if at := provider.Annotations[v1alpha1.AnnotationRetryNow]; (at != "") != tc.wantRetry {
				t.Errorf("unexpected retry-now annotation %q", at)
			}
		})
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const replica = "manager-7d9f_1b2c3d4e-8f0e-4f3b-9a53-0d6f3a1c9e10"

func TestTimeline_ShowsAmbiguousAttemptAndRetry(t *testing.T) {
	t.Parallel()
	s := clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops").Keyed(24 * time.Hour))
	s.RunAttempt(replica, "hook", outcome.NoResponse(outcome.ReasonConnectionLost, "the connection ended\x1b[2J\nbefore the response"), 3*time.Second)
	s.AdvanceTime(time.Minute).RunAttempt(replica, "hook", httpcall.FromStatus(200), 0).Reconcile()
	out, errOut, code := clitest.NewShellFromStage(t, s, interceptor.Funcs{}).Run("timeline renew")
	want := `TIME                   WHAT        NOTIFICATION     SOURCE   DETAIL
2026-12-01T08:00:00Z   Created     -                wi       by kubectl-create
2026-12-01T09:00:00Z   Due         -                wi       the due time passed
2026-12-01T09:00:00Z   Overdue     -                wi       occurrence 1; by workitem-operator
2026-12-01T09:00:00Z   Intent      hook/overdue-1   wi       recorded with the transition; key work-item:5d0c:status:Overdue:1:hook
2026-12-01T09:00:00Z   Outbox      hook/overdue-1   nob      renew-overdue-1-7ae2fe4f stores the key and payload for all attempts
2026-12-01T09:00:00Z   Claimed     hook/overdue-1   lease    by manager-7d9f_1b2c3d4e
2026-12-01T09:00:00Z   Attempt     hook/overdue-1   nob      attempt 1 ended Ambiguous after 3s (ConnectionLost) and may have been delivered: the connection ended[2J before the response; by manager-7d9f_1b2c3d4e
2026-12-01T09:01:03Z   Attempt     hook/overdue-1   nob      attempt 2 ended Accepted (HTTP 200), with the same key and payload as the previous attempt; by manager-7d9f_1b2c3d4e
2026-12-01T09:01:03Z   Sent        hook/overdue-1   nob      after 2 attempts
2026-12-01T09:01:03Z   Guarantee   hook/overdue-1   nob      EffectivelyOnce: hook deduplicates this key until 2026-12-02T09:00:00Z, so a retry creates no duplicate
`
	if code != cmdutil.ExitOK || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s\n%s", code, errOut, cmp.Diff(want, out), out)
	}
}

func TestTimeline_ToleratesForbiddenKinds(t *testing.T) {
	t.Parallel()
	forbidden := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, ok := list.(*v1alpha1.NotificationOutboxList); ok {
			return c.List(ctx, list, opts...)
		}
		return apierrors.NewForbidden(schema.GroupResource{Resource: "things"}, "", nil)
	}}
	s := clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops")).RunAttempt(replica, "hook", httpcall.FromStatus(200), 0)
	out, errOut, code := clitest.NewShellFromStage(t, s, forbidden).Run("timeline renew")
	if !strings.HasPrefix(errOut, "Warning: could not read Events: ") || strings.Count(errOut, "\n") != 1 {
		t.Errorf("unexpected warning %q", errOut)
	}
	for _, want := range []string{"ended Accepted (HTTP 200)", "the holder is unknown: ", "the provider could not be read: "} {
		if !strings.Contains(out, want) || code != cmdutil.ExitOK {
			t.Errorf("%q is missing (%d, %s)\n%s", want, code, errOut, out)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const replica = "manager-7d9f_1b2c3d4e-8f0e-4f3b-9a53-0d6f3a1c9e10"

// overdueItem is a stage on which an item has just become overdue.
func overdueItem(provider *wrappers.Provider) *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").UID("5d0c").Due(now).Notify("hook").Obj()
	return stage.New(now.Add(-time.Hour), item, provider.Obj()).Pass().Wait(time.Hour).Pass()
}

// on returns a shell for the cluster of a stage, at its time.
func on(t *testing.T, s *stage.Stage, funcs interceptor.Funcs) *shell {
	t.Helper()
	objects := []client.Object{s.Item}
	for i := range s.Providers {
		objects = append(objects, &s.Providers[i])
	}
	for i := range s.Outboxes {
		objects = append(objects, &s.Outboxes[i])
	}
	for i := range s.Leases {
		objects = append(objects, &s.Leases[i])
	}
	sh := newShell(t, funcs)
	sh.clock.SetTime(s.Now)
	sh.client = fake.NewClientBuilder().WithScheme(scheme()).WithObjects(objects...).WithStatusSubresource(
		&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{},
	).WithIndex(&corev1.Event{}, "involvedObject.kind", func(obj client.Object) []string {
		return []string{obj.(*corev1.Event).InvolvedObject.Kind}
	}).WithReturnManagedFields().WithInterceptorFuncs(funcs).Build()
	return sh
}

func TestTimeline_TellsALostAcknowledgementOnOneScreen(t *testing.T) {
	t.Parallel()
	s := overdueItem(wrappers.MakeProvider("hook", "ops").Keyed(24 * time.Hour))
	s.Call(replica, "hook", outcome.Unanswered(outcome.ReasonConnectionLost, "the connection ended\x1b[2J\nbefore an answer came"), 3*time.Second)
	s.Wait(time.Minute).Call(replica, "hook", httpcall.FromStatus(200), 0).Pass()
	out, errOut, code := on(t, s, interceptor.Funcs{}).run("timeline renew")
	want := `TIME                   WHAT        NOTIFICATION     SOURCE   DETAIL
2026-12-01T08:00:00Z   Created     -                wi       by kubectl-create
2026-12-01T09:00:00Z   Due         -                wi       the due time passed
2026-12-01T09:00:00Z   Overdue     -                wi       occurrence 1; by workitem-operator
2026-12-01T09:00:00Z   Intent      hook/overdue-1   wi       committed with the transition; key work-item:5d0c:status:Overdue:1:hook
2026-12-01T09:00:00Z   Outbox      hook/overdue-1   nob      renew-overdue-1-7ae2fe4f holds key and body for every attempt
2026-12-01T09:00:00Z   Claimed     hook/overdue-1   lease    by manager-7d9f_1b2c3d4e
2026-12-01T09:00:00Z   Attempt     hook/overdue-1   nob      number 1 ended Ambiguous after 3s (ConnectionLost), so it may have taken effect: the connection ended[2J before an answer came; by manager-7d9f_1b2c3d4e
2026-12-01T09:01:03Z   Attempt     hook/overdue-1   nob      number 2 ended Accepted (HTTP 200), with the same key and the same bytes as before; by manager-7d9f_1b2c3d4e
2026-12-01T09:01:03Z   Sent        hook/overdue-1   nob      after 2 attempts
2026-12-01T09:01:03Z   Guarantee   hook/overdue-1   nob      EffectivelyOnce: hook keeps the key until 2026-12-02T09:00:00Z, so a repeated call has no further effect
`
	if code != exitDone || errOut != "" || out != want {
		t.Errorf("exit code %d, %s\n%s\n%s", code, errOut, cmp.Diff(want, out), out)
	}
}

func TestTimeline_TellsTheRestWhenSomethingMayNotBeRead(t *testing.T) {
	t.Parallel()
	forbidden := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, ok := list.(*v1alpha1.NotificationOutboxList); ok {
			return c.List(ctx, list, opts...)
		}
		return apierrors.NewForbidden(schema.GroupResource{Resource: "things"}, "", nil)
	}}
	s := overdueItem(wrappers.MakeProvider("hook", "ops")).Call(replica, "hook", httpcall.FromStatus(200), 0)
	out, errOut, code := on(t, s, forbidden).run("timeline renew")
	if !strings.HasPrefix(errOut, "Warning: Events are left out: ") || strings.Count(errOut, "\n") != 1 {
		t.Errorf("the warning is %q", errOut)
	}
	for _, want := range []string{"ended Accepted (HTTP 200)", "by whom is not told: ", "the provider is not told: "} {
		if !strings.Contains(out, want) || code != exitDone {
			t.Errorf("%q is missing (%d, %s)\n%s", want, code, errOut, out)
		}
	}
}

func TestExplain_SaysWhyWhatIsNextAndWhatToDo(t *testing.T) {
	t.Parallel()
	sh := on(t, overdueItem(wrappers.MakeProvider("hook", "ops").Suspend()).Dispatch("hook"), interceptor.Funcs{})
	for command, want := range map[string]string{
		"explain workitem/renew": `renew: Overdue
  Why:   The item is overdue for the first time: it was due at 2026-12-01T09:00:00Z, 0s ago.
  Next:  Nothing, until somebody answers.
  Do:    Complete it, or snooze it.
         kubectl workitem -n ops complete renew

hook/overdue-1: ProviderSuspended
  Why:   The NotificationProvider hook is suspended.
  Next:  It is sent as soon as the provider is resumed. The wait does not count towards its deadline.
  Do:    Resume the provider, if its owner agrees.
         kubectl -n ops patch notificationproviders.workitem.dev hook --type=merge -p '{"spec":{"suspend":false}}'
`,
		"explain renew -o yaml": `answers:
- command: kubectl workitem -n ops complete renew
  do: Complete it, or snooze it.
  next: Nothing, until somebody answers.
  state: Overdue
  why: 'The item is overdue for the first time: it was due at 2026-12-01T09:00:00Z,
    0s ago.'
- command: kubectl -n ops patch notificationproviders.workitem.dev hook --type=merge
    -p '{"spec":{"suspend":false}}'
  do: Resume the provider, if its owner agrees.
  next: It is sent as soon as the provider is resumed. The wait does not count towards
    its deadline.
  notification: hook/overdue-1
  state: ProviderSuspended
  why: The NotificationProvider hook is suspended.
name: renew
namespace: ops
`,
	} {
		out, errOut, code := sh.run(command)
		if code != exitDone || errOut != "" || out != want {
			t.Errorf("%s: exit code %d, %s\n%s\n%s", command, code, errOut, cmp.Diff(want, out), out)
		}
	}
}

func TestExplain_LooksAtOtherItemsOnlyWhenThatHelps(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		stage *stage.Stage
		lists int
	}{
		"suspended":          {overdueItem(wrappers.MakeProvider("hook", "ops").Suspend()), 1},
		"nothing in its way": {overdueItem(wrappers.MakeProvider("hook", "ops")), 2},
	} {
		lists := 0
		count := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, ok := list.(*v1alpha1.NotificationOutboxList); ok {
				lists++
			}
			return c.List(ctx, list, opts...)
		}}
		if _, errOut, code := on(t, tc.stage, count).run("explain renew"); code != exitDone || lists != tc.lists {
			t.Errorf("%s: outboxes were listed %d times, want %d (%d, %s)", name, lists, tc.lists, code, errOut)
		}
	}
}

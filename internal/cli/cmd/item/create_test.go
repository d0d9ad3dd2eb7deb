// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func makeNotifyTargets(names ...string) []v1alpha1.NotifyTarget {
	var targets []v1alpha1.NotifyTarget
	for _, name := range names {
		targets = append(targets, v1alpha1.NotifyTarget{ProviderName: name})
	}
	return targets
}

func TestCreate_BuildsSpecFromFlags(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("chat", "ops").Obj(), wrappers.MakeProvider("pager", "ops").Obj(),
		wrappers.MakeProvider("boss", "ops").Obj())
	out, errOut, code := s.Run("create renew-it --due 2027-03-01 9:00 --remind 30d,7d,1d=pager,24h=boss --notify chat,chat --repeat 1d " +
		"--escalate 1d=boss,1h=pager,60m=boss --priority high --assignee ada --description serial --link Runbook=https://a.example/?b=c --link https://a.example/?b=c")
	if want := "workitem.workitem.dev/renew-it created, due 2027-03-01T09:00:00Z\n"; code != cmdutil.ExitOK || out != want || errOut != "" {
		t.Errorf("exit code %d\n%s%s", code, out, errOut)
	}
	want := v1alpha1.WorkItemSpec{
		Title: "Renew it", Description: "serial", Assignee: "ada", Priority: v1alpha1.PriorityHigh,
		DueTime:     clitest.MetaTime(time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)),
		Links:       []v1alpha1.Link{{Title: "Runbook", URL: "https://a.example/?b=c"}, {URL: "https://a.example/?b=c"}},
		Notify:      makeNotifyTargets("chat"),
		Reminders:   []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}, {Before: "1d", Notify: makeNotifyTargets("pager", "boss")}},
		RepeatEvery: "1d",
		Escalations: []v1alpha1.EscalationStep{
			{After: v1alpha1.Duration{Duration: time.Hour}, Notify: makeNotifyTargets("pager", "boss")},
			{After: v1alpha1.Duration{Duration: 24 * time.Hour}, Notify: makeNotifyTargets("boss")},
		},
	}
	if diff := cmp.Diff(want, s.GetItem("renew-it").Spec); diff != "" {
		t.Errorf("unexpected spec (-want +got):\n%s", diff)
	}
}

func TestCreate_ExplainsInvalidInput(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("x", "ops").Title("original").Obj())
	for command, want := range map[string]string{
		"create":                                 "specify exactly one work item name",
		"create y z":                             "specify exactly one work item name",
		"create x --due 1d":                      "x already exists",
		"create y --due soon":                    "use a time such as 17:00",
		"create y --label team":                  "use KEY=VALUE",
		"create y --label team=a/b":              "a valid label must",
		"create y --label workitem.dev/source=a": "is reserved",
		"create y --remind 1d":                   "require a due time",
		"create y --due 7d --remind 1":           "use 1m, 1h, 1d or 1w",
		"create y --due 7d --remind 1d,24h":      "--remind lists 24h twice",
		"create y --due 7d --remind 1d,24h=boss": "--remind lists 24h twice",
		"create y --due 7d --repeat 1.5d":        "use whole numbers",
		"create y --due 7d --escalate boss":      "such as 1h=pager",
		"create y --due 7d --escalate 1h":        "such as 1h=pager",
		"create y --priority urgent":             "must be one of Low, Normal, High, Critical",
		"create y --dry-run=yes":                 "must be client, server or none",
		"create y --dry-run=client -o xml":       "invalid output format",
	} {
		if out, errOut, code := s.Run(command); code == cmdutil.ExitOK || out != "" || !strings.Contains(errOut, want) {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
	}
	if title := s.GetItem("x").Spec.Title; title != "original" {
		t.Errorf("the title of the existing item changed to %q", title)
	}
}

func TestCreate_DryRunCreatesNothing(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{})
	want := `apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: tea
  namespace: ops
spec:
  dueDate: "2026-12-02"
  reminders:
  - before: 1h
  timeZone: UTC
  title: Tea
`
	if out, errOut, code := s.Run("create tea --due tomorrow --remind 1h --dry-run=client -o yaml"); out != want || errOut != "" || code != cmdutil.ExitOK {
		t.Errorf("exit code %d, %s\n%s", code, errOut, cmp.Diff(want, out))
	}
	items := &v1alpha1.WorkItemList{}
	if err := s.Client.List(t.Context(), items); err != nil || len(items.Items) > 0 {
		t.Errorf("%d items were created (%v)", len(items.Items), err)
	}
}

func TestCreate_WarnsAboutMissingProviders(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("team-chat", "ops").Obj())
	for command, want := range map[string]string{
		"create a --due 1d":                    "Note: a has no providers, so no notification is sent when it is due; use --notify to set them\n",
		"create b":                             "Note: b has no due time, so it sends no notifications; use \"reschedule\" to set one\n",
		"create c --due 1d --notify team-chat": "",
		"create d --due 1d --notify team-chta --escalate 1h=pager": "Note: notification provider team-chta does not exist; did you mean team-chat?\n" + "Note: notification provider pager does not exist; create it with \"kubectl workitem provider create\"\n",

		"create e --due 9d --remind 7d --escalate 1h=team-chat": "Note: e has no provider for the reminder 7d; use --notify to set one\n",
	} {
		if _, errOut, code := s.Run(command); errOut != want || code != cmdutil.ExitOK {
			t.Errorf("%s: exit code %d\n%s", command, code, errOut)
		}
	}
}

func TestCreate_ChecksProvidersInOtherNamespaces(t *testing.T) {
	t.Parallel()
	share := func(name, tier string) *v1alpha1.NotificationProvider {
		p := wrappers.MakeProvider(name, "platform").Obj()
		p.Spec.SharedWith = &v1alpha1.Sharing{
			NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"tier": v1alpha1.LabelValue(tier)}},
		}
		return p
	}
	denyList := interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if (&client.ListOptions{}).ApplyOptions(opts).Namespace == "closed" {
			return apierrors.NewForbidden(schema.GroupResource{Resource: "notificationproviders"}, "", errors.New("denied"))
		}
		return c.List(ctx, list, opts...)
	}}
	const notShared = " is not shared with namespace ops; its spec.sharedWith must match the labels of the namespace\n"
	providers := []client.Object{
		share("pager", "product"), share("chat", "internal"), wrappers.MakeProvider("private", "platform").Obj(),
		wrappers.MakeProvider("mail", "ops").Obj(),
	}
	namespace := &corev1.Namespace{Name: "ops", Labels: map[string]string{"tier": "product"}}
	for _, tc := range []struct {
		name, want          string
		isNamespaceReadable bool
	}{
		{"platform/pager", "", true},
		{"ops/mail", "", true},
		{"closed/pager", "", true},
		{"platform/pagr", "Note: notification provider platform/pagr does not exist; did you mean platform/pager?\n", true},
		{"plat4m/pager", "Note: notification provider plat4m/pager does not exist; check the namespace and the name\n", true},
		{"pager", "Note: notification provider pager does not exist; did you mean platform/pager?\n", true},
		{"chat", "Note: notification provider chat does not exist; create it with \"kubectl workitem provider create\"\n", true},
		{"ops/mial", "Note: notification provider ops/mial does not exist; did you mean ops/mail?\n", true},
		{"platform/chat", "Note: notification provider platform/chat" + notShared, true},
		{"platform/chat", "", false},
		{"platform/private", "Note: notification provider platform/private" + notShared, false},
	} {
		objects := slices.Clone(providers)
		if tc.isNamespaceReadable {
			objects = append(objects, namespace)
		}
		_, errOut, code := clitest.NewShell(t, denyList, objects...).Run("create a --due 1d --notify " + tc.name)
		if errOut != tc.want || code != cmdutil.ExitOK {
			t.Errorf("%+v: exit code %d\n%s", tc, code, errOut)
		}
	}
}

func TestCreate_AcceptsLabelsAndDueTimesThatHavePassed(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeProvider("chat", "ops").Obj())
	for _, tc := range []struct{ name, due, wantDue, wantNote string }{
		{"a", "now", "2026-12-01T09:00:00Z", ""},
		{"b", "2020-01-01", "2020-01-01T09:00:00Z", "Note: 2020-01-01T09:00:00Z is in the past, so b is overdue immediately\n"},
	} {
		out, errOut, code := s.Run("create " + tc.name + " --notify chat --label team=sre,tier=1 --label a.example/b= --due " + tc.due)
		if code != cmdutil.ExitOK || !strings.Contains(out, "created, due "+tc.wantDue) || errOut != tc.wantNote {
			t.Fatalf("--due %s: exit code %d\n%s%s", tc.due, code, out, errOut)
		}
		if diff := cmp.Diff(map[string]string{"team": "sre", "tier": "1", "a.example/b": ""}, s.GetItem(tc.name).Labels); diff != "" {
			t.Errorf("unexpected labels (-want +got):\n%s", diff)
		}
	}
}

func TestCreate_NotesAMissingDueTime(t *testing.T) {
	t.Parallel()
	for flags, want := range map[string]bool{"": true, "--dry-run=client": true, "--due 1d": false} {
		_, errOut, _ := clitest.NewShell(t, interceptor.Funcs{}).Run("create a " + flags)
		if strings.Contains(errOut, "Note: a has no due time") != want {
			t.Errorf("%q: want a note: %t, got %q", flags, want, errOut)
		}
	}
}

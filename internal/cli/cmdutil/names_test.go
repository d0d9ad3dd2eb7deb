// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestCompleteNames_OmitsNamesAlreadyGiven(t *testing.T) {
	t.Parallel()
	s := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("a", "ops").Obj(), wrappers.MakeWorkItem("b", "ops").Obj(),
		wrappers.MakeWorkItem("c", "elsewhere").Obj(), wrappers.MakeProvider("hook", "ops").Obj(), wrappers.MakeProvider("pager", "platform").Obj())
	f := cmdutil.NewFactory(genericiooptions.NewTestIOStreamsDiscard())
	f.NewClient = func(*cmdutil.Factory) (client.WithWatch, error) { return s.Client, nil }
	*f.ConfigFlags.Namespace = "ops"
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	for _, c := range []struct {
		kind       string
		limit      int
		args       []string
		toComplete string
		want       string
	}{
		{v1alpha1.KindWorkItem, 0, nil, "", "a b"},
		{v1alpha1.KindWorkItem, 0, []string{"a"}, "", "b"},
		{v1alpha1.KindWorkItem, 0, nil, "b", "b"},
		{v1alpha1.KindWorkItem, 1, []string{"a"}, "", ""},
		{v1alpha1.KindNotificationOutbox, 0, nil, "", ""},
		{v1alpha1.KindNotificationProvider, 0, nil, "", "hook"},
		{v1alpha1.KindNotificationProvider, 0, nil, "platform/", "platform/pager"},
		{v1alpha1.KindNotificationProvider, 0, nil, "platform/x", ""},
	} {
		got, _ := cmdutil.CompleteNames(f, c.kind, c.limit)(cmd, c.args, c.toComplete)
		slices.Sort(got)
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestParseName_AcceptsKindPrefix(t *testing.T) {
	t.Parallel()
	for arg, want := range map[string]string{
		"x": "x", "workitem/x": "x", "workitem.workitem.dev/x": "x", "notificationoutbox.workitem.dev/x": "", "workitem/": "",
	} {
		if got, err := cmdutil.ParseName(v1alpha1.KindWorkItem, arg); got != want || (err == nil) != (want != "") {
			t.Errorf("%s: got %q and %v", arg, got, err)
		}
	}
}

func TestNewGroup_RejectsUnknownCommand(t *testing.T) {
	t.Parallel()
	group := cmdutil.NewGroup("outbox", "Decide on notifications", &cobra.Command{Use: "list", Run: func(*cobra.Command, []string) {}})
	group.SilenceErrors, group.SilenceUsage = true, true
	group.SetOut(&strings.Builder{})
	for args, valid := range map[string]bool{"": true, "list": true, "lisp": false} {
		group.SetArgs(strings.Fields(args))
		if err := group.Execute(); (err == nil) != valid {
			t.Errorf("%q: got %v", args, err)
		}
	}
}

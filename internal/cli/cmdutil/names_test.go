// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestCompleteNames_OmitsNamesAlreadyGiven(t *testing.T) {
	t.Parallel()
	f := newFactoryFor(t, func(w http.ResponseWriter, req *http.Request) {
		if !strings.Contains(req.Header.Get("Accept"), "as=Table") || req.FormValue("includeObject") != "None" {
			t.Errorf("got a request for %s as %s, want a table without objects", req.URL, req.Header.Get("Accept"))
		}
		rows := map[string]string{
			"ops/workitems":                  `{"cells": ["a", "Open"]}, {"cells": ["b", null]}`,
			"elsewhere/workitems":            `{"cells": ["c", "Open"]}`,
			"ops/notificationproviders":      `{"cells": ["hook"]}`,
			"platform/notificationproviders": `{"cells": ["pager"]}`,
		}
		fmt.Fprintf(w, `{"rows": [%s]}`, rows[strings.TrimPrefix(req.URL.Path, "/apis/workitem.dev/v1alpha1/namespaces/")])
	})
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

func TestCompleteNames_GivesUpOnAServerThatHangs(t *testing.T) {
	t.Parallel()
	f := newFactoryFor(t, func(_ http.ResponseWriter, req *http.Request) { <-req.Context().Done() })
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	if got, directive := cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0)(cmd, nil, ""); directive != cobra.ShellCompDirectiveError {
		t.Errorf("got %q and the directive %d, want an error", got, directive)
	}
}

// newFactoryFor returns a Factory for the namespace ops of a mock API server.
func newFactoryFor(t *testing.T, handler http.HandlerFunc) *cmdutil.Factory {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	f := cmdutil.NewFactory(genericiooptions.NewTestIOStreamsDiscard())
	*f.ConfigFlags.KubeConfig = kubeconfig
	*f.ConfigFlags.APIServer = server.URL
	*f.ConfigFlags.Namespace = "ops"
	return f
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

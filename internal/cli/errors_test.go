// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestExitCode_MatchesErrorKind(t *testing.T) {
	t.Parallel()
	deny := interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if obj.GetName() == "denied" {
			return apierrors.NewForbidden(clitest.WorkItemResource, "denied", errors.New(
				`User "ann" cannot patch resource "workitems" in API group "workitem.dev" in the namespace "ops"`))
		}
		return c.Patch(ctx, obj, patch, opts...)
	}}
	for command, want := range map[string]int{
		"complete fine":                cmdutil.ExitOK,
		"complete fine missing":        cmdutil.ExitNotFound,
		"complete missing":             cmdutil.ExitNotFound,
		"complete denied":              cmdutil.ExitDenied,
		"complete denied missing fine": cmdutil.ExitFailed,
		"complete":                     cmdutil.ExitUsage,
		"complete nob/fine":            cmdutil.ExitUsage,
		"complete fine -o xml":         cmdutil.ExitUsage,
		"finish fine":                  cmdutil.ExitUsage,
		"complete fine --unknown":      cmdutil.ExitUsage,
		"snooze":                       cmdutil.ExitUsage,
		"snooze fine":                  cmdutil.ExitUsage,
		"snooze fine --for 0s":         cmdutil.ExitUsage,
		"cancel fine":                  cmdutil.ExitUsage, // No terminal to prompt on.
		"list -l a=(":                  cmdutil.ExitUsage,
		"list fine":                    cmdutil.ExitOK,
		"list missing":                 cmdutil.ExitNotFound,
		"create fine":                  cmdutil.ExitFailed,
		"delete fine":                  cmdutil.ExitUsage,
	} {
		s := clitest.NewShell(t, deny, wrappers.MakeWorkItem("fine", "ops").Obj(), wrappers.MakeWorkItem("denied", "ops").Obj())
		out, errOut, code := s.Run(command)
		if code != want {
			t.Errorf("%s: exit code %d, want %d\n%s%s", command, code, want, out, errOut)
		}
		if usage := strings.Contains(errOut, "--help'"); usage != (want == cmdutil.ExitUsage) {
			t.Errorf("%s: unexpected stderr:\n%s", command, errOut)
		}
	}
}

func TestHints_NameTheItemThatTheUserMeant(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"-n team delete x":                         "kubectl delete workitems.workitem.dev x --namespace=team\n",
		"rm workitem x -n team --force":            `"cancel x --namespace=team"`,
		"--context prod edit -o yaml wi/x -n team": "kubectl edit workitems.workitem.dev x --context=prod --namespace=team\n",
		"delete --token secret --namespace=team":   "kubectl delete workitems.workitem.dev NAME --namespace=team\n",
	} {
		var errOut strings.Builder
		code := cli.Run(t.Context(), strings.Fields(command), genericiooptions.IOStreams{Out: io.Discard, ErrOut: &errOut})
		if code != cmdutil.ExitUsage || !strings.Contains(errOut.String(), want) {
			t.Errorf("%s: got exit code %d and %q, want a usage error with %q", command, code, errOut.String(), want)
		}
	}
}

func TestCreate_NamesTheNamespaceOfAnExistingItem(t *testing.T) {
	t.Parallel()
	_, errOut, _ := clitest.NewShell(t, interceptor.Funcs{}, wrappers.MakeWorkItem("renew", "ops").Obj()).Run("create renew")
	if want := "kubectl workitem -n ops explain renew"; !strings.Contains(errOut, want) {
		t.Errorf("got %q, want it to contain %q", errOut, want)
	}
}

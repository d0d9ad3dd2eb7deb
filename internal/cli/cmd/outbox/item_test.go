// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestReplay_SelectsTheNotificationsOfAWorkItem(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]struct {
		replayed, errOut string
		code             int
	}{
		"one":               {replayed: "d-dead-longer"},
		"workitem/one":      {replayed: "d-dead-longer"},
		"workitem one":      {replayed: "d-dead-longer"},
		"one e-held":        {replayed: "d-dead-longer e-held"},
		"one d-dead-longer": {replayed: "d-dead-longer"},
		"other --yes":       {replayed: "c-dead e-held"},
		"c-dead":            {replayed: "c-dead"},
		"other":             {errOut: "use --yes", code: cmdutil.ExitUsage},
		"wi/c-dead":         {errOut: "work item c-dead has no notification that is Held, DeadLettered or waiting", code: cmdutil.ExitFailed},
		"workitem/misspelt": {errOut: `"misspelt" not found`, code: cmdutil.ExitNotFound},
	} {
		objects := append(clitest.SampleOutboxes(), wrappers.MakeWorkItem("c-dead", "ops").Obj())
		out, errOut, code := clitest.NewShell(t, clitest.FakeOperator(nil), objects...).Run("outbox replay " + args)
		var wantOut strings.Builder
		for name := range strings.FieldsSeq(want.replayed) {
			wantOut.WriteString("notificationoutbox.workitem.dev/" + name + " replayed and sent\n")
		}
		if out != wantOut.String() || !strings.Contains(errOut, want.errOut) || code != want.code {
			t.Errorf("%s: got %d %q %q, want %+v", args, code, out, errOut, want)
		}
	}
}

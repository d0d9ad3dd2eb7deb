// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestTeamBoardRejectsInvalidFlags(t *testing.T) {
	t.Parallel()
	const command = "team-board --url https://board.invalid --oidc-issuer https://login.invalid --oidc-client-id board --secret-dir . "
	for flag, want := range map[string]string{
		"--acknowledge-for=0":     "whole minutes",
		"--acknowledge-for=-1h":   "cannot be negative",
		"--acknowledge-for=90s":   "whole minutes",
		"--metrics-bind-address=": "0 to disable",
		"--metrics-cert-dir=tls":  "requires --metrics-secure",
	} {
		_, message, code := clitest.NewShell(t, interceptor.Funcs{}).Run(command + flag)
		if code != 2 || !strings.Contains(message, want) {
			t.Errorf("%s: got the exit code %d and %q, want 2 and %q", flag, code, message, want)
		}
	}
}

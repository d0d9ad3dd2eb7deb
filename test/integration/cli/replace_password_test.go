// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestReplaceRefusesAPasswordThatItWouldIgnore(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	const create = "kubectl workitem provider create email mail --from a@x.test --to b@x.test "
	const replace = create + "--replace --host new.test"
	const describe = `echo $(kubectl get notificationproviders mail -o jsonpath={.spec.email.host}) ` +
		`$(kubectl get secret mail -o go-template='{{base64decode .data.password}}')`
	term.expect("echo old | "+create+"--host old.test --user work", 0)
	term.expect("echo new > password", 0)

	for _, line := range []string{"echo new | " + replace, replace + " < password", replace + " --dry-run=server < password"} {
		term.expect(line, cmdutil.ExitUsage, "--user work", "</dev/null")
	}
	term.expect("echo next-line | { "+replace+"; cat; }", 0, "next-line")
	term.expect(describe, 0, "old.test old")

	term.expect("echo new | "+replace+" </dev/null", 0, "keeps its password")
	term.expect(describe, 0, "new.test old")
	term.expect("echo new | "+replace+" --user work", 0)
	term.expect(describe, 0, "new.test new")
}

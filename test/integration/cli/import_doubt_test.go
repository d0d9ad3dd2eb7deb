// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestImportCompletesTheDeadlineThatWasMeant(t *testing.T) {
	t.Parallel()
	const (
		start   = `printf 'Title,Due,Status,Resolved\n`
		command = `\n' | kubectl workitem import - --import-name list --strict --yes`
		task    = `Task,2020-12-22,Done,2020-12-21\n`
	)
	term := openTerminal(t)
	term.StartManager()
	for _, rows := range []string{`Task,2020-12-15,,\nDomain,2020-01-10,,`, task + "Domain,2090-01-10,,"} {
		term.expect(start+rows+command, 0)
		term.awaitObserved("task")
		term.awaitObserved("domain")
	}
	term.expect("kubectl workitem export --from 2020-12-01 --to 2020-12-31 -o json", 0, `"outcome": "CompletedOnTime"`)

	done := start + task + "Domain,2090-01-10,done," + command
	term.expect(done, 1, "domain updated", "row 3 is in doubt")
	if phase := term.awaitObserved("domain").Status.Phase; phase == v1alpha1.PhaseCompleted {
		t.Errorf("got the phase %s, want the new date to stay open", phase)
	}
	term.expect("kubectl workitem complete domain", 0)
	if phase := term.awaitObserved("domain").Status.Phase; phase != v1alpha1.PhaseCompleted {
		t.Errorf("got the phase %s, want Completed after the command that the warning names", phase)
	}
	term.expect(done, 0, "2 unchanged")
}

func TestImportKeepsTheItemOfARenumberedRow(t *testing.T) {
	t.Parallel()
	const command = `\n' | kubectl workitem import - --import-name list --notify hook --yes`
	const tidied = `printf 'ID,Title,Due\n1,VAT,2020-12-30` + command
	term := openTerminal(t)
	term.Provider("hook", nil)
	term.StartManager()
	term.expect(`printf 'ID,Title,Due\n1,Audit,2090-01-20\n2,VAT,2020-12-30`+command, 0)
	term.AwaitReported("vat", v1alpha1.NotificationSent, 1)

	term.expect(tidied, 0, "0 to create", "Notifications sent immediately: 0")
	term.expect(tidied, 0, "0 to create, 0 to update, 1 unchanged")
}

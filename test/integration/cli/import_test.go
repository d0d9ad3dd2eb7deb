// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestImportAgainKeepsUserActions(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	save := func(rows string) {
		if err := os.WriteFile(filepath.Join(term.dir, "expiries.csv"), []byte("Name,Expires,Owner,Cost\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	term.Provider("team-chat", nil)
	save("VPN certificate,2090-03-01,ada,\nDomain example.com,2090-06-15,ada,12\nSupport contract,2020-01-31,bob,900\n")
	term.expect("kubectl workitem import expiries.csv --dry-run=server", 0, "3 to create")
	term.record("cat expiries.csv")
	term.record("kubectl workitem import expiries.csv --notify team-chat --remind 30d,7d --yes")
	if got := term.awaitObserved("support-contract").Status.Notifications; len(got) != 1 {
		t.Errorf("the preview announced one notification, got %+v", got)
	}
	term.expect("kubectl workitem complete support-contract && kubectl workitem assign vpn-certificate --to eve", 0)
	save("Support contract,2020-01-31,bob,900\nVPN certificate,2091-03-01,ada,\nDomain example.com,2090-06-15,ada,12\n")
	term.record("kubectl workitem import expiries.csv --yes")
	term.checkGolden("import")
	if spec := term.GetItem("vpn-certificate").Spec; spec.Assignee != "eve" || spec.DueDate != "2091-03-01" || len(spec.Reminders) != 2 {
		t.Errorf("want the new date with the user's assignee and the reminders, got %+v", spec)
	}
	if item := term.GetItem("support-contract"); deadline.Wanted(item) != v1alpha1.StateCompleted {
		t.Errorf("the completion was lost: %+v", item.Spec)
	}
	term.expect("TZ=America/New_York kubectl workitem import expiries.csv", 0, "0 to update, 3 unchanged")
	term.expect(`printf 'Name,Expires,Status\nDomain example.com,2090-06-15,done\n' | kubectl workitem import - --import-name expiries --column status=Status --yes`, 0,
		`state "Active" -> "Completed"`, "still active: vpn-certificate")
}

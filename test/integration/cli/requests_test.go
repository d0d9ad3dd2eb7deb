// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// recordRequests sends the subsequent commands through a proxy, and returns a function that counts their requests.
func (term *terminal) recordRequests() (count func(verb, resource string) int) {
	term.T.Helper()
	api := term.Proxy("plugin")
	if err := api.SetTarget(framework.Config()); err != nil {
		term.T.Fatal(err)
	}
	term.login(api.Config())
	mark := api.Wire.Mark()
	return func(verb, resource string) int { return len(api.Wire.Since(mark, wire.Is(verb, resource))) }
}

func TestImportWritesTwiceOnlyForAnAction(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	count := term.recordRequests()
	term.expect(`printf 'title,due,status\nAudit,2090-01-01,\nRent,2020-01-01,done\n' > list.csv`, 0)
	term.expect("kubectl workitem import list.csv --yes", 0, "2 to create")
	term.expect("kubectl workitem import list.csv --yes", 0, "2 unchanged")
	term.expect("sed s/2090/2091/ list.csv | kubectl workitem import - --import-name list --yes", 0, "1 to update")
	for verb, want := range map[string]int{"create": 2, "patch": 2, "get": 0} {
		if got := count(verb, "workitems"); got != want {
			t.Errorf("got %d requests to %s an item, want %d", got, verb, want)
		}
	}
	term.expectOwner("audit", "title", "kubectl-workitem")
	term.expectOwner("audit", "dueDate", "kubectl-workitem")
	term.expectOwner("rent", "title", "kubectl-workitem")
	term.expectOwner("rent", "state", "workitem-cli")
}

func TestImportOfOneMoreRowListsTheItemsOnce(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.expect(`(echo title,due,status; seq 10 | sed 's/.*/Audit &,2090-01-01/') > list.csv`, 0)
	term.expect("kubectl workitem import list.csv --yes", 0, "10 to create")
	count := term.recordRequests()
	term.expect("echo Rent,2090-06-01,cancelled >> list.csv && kubectl workitem import list.csv --yes", 0, "1 to create")
	if gets, lists := count("get", "workitems"), count("list", "workitems"); gets != 1 || lists != 1 {
		t.Errorf("got %d gets and %d lists of items, want one of each", gets, lists)
	}
	term.expectOwner("rent", "title", "kubectl-workitem")
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"slices"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// A user who may not patch stops after the first write, as a crash would.
func TestInterruptedImportKeepsItsCompletionAndIsRepaired(t *testing.T) {
	t.Parallel()
	const (
		command  = "kubectl workitem import list.csv --notify pager --yes"
		manifest = `apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: audit}
spec: {title: Audit, dueDate: "2020-01-01"}`
	)
	term := openTerminal(t)
	pager := term.Provider("pager", nil)
	term.StartManager()
	term.Token("creator")
	term.Allow("creator", rbacv1.PolicyRule{
		APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"workitems"}, Verbs: []string{"get", "list", "create"},
	})
	term.login(term.Account(term.Namespace, "creator"))
	term.expect(`printf 'title,due,status\nAudit,2020-01-01,done\n' > list.csv`, 0)
	term.expect(command, 0, "audit created", "run the command again")
	term.awaitObserved("audit")
	syncWithFlux(term, manifest)
	if item := term.awaitObserved("audit"); item.Generation != 1 || item.Status.Phase != v1alpha1.PhaseCompleted {
		t.Fatalf("got generation %d in phase %s, want an item that was always completed", item.Generation, item.Status.Phase)
	}

	term.login(framework.Config())
	term.expect(command+" --dry-run=server", 0)
	term.expectOwner("audit", "notify", "workitem-import")
	term.expect(command, 0, "audit unchanged")
	syncWithFlux(term, manifest)
	if item := term.awaitObserved("audit"); item.Status.Phase != v1alpha1.PhaseCompleted || len(item.Spec.Notify) > 0 {
		t.Errorf("want a completed item without providers, got %+v", item.Spec)
	}
	if calls := pager.Calls(); len(calls) > 0 {
		t.Errorf("the pager got %d requests, want none", len(calls))
	}
}

func TestImportUpdatesTheItemsOfAnEarlierPlugin(t *testing.T) {
	t.Parallel()
	const command = " | kubectl workitem import - --import-name list --yes"
	term := openTerminal(t)
	term.expect(`printf 'title,due,notes,owner,status\nAudit,2090-01-01,Old,ada,\n'`+command, 0)
	term.mergeFieldManagers("workitems")
	term.expect(`printf 'title,due,notes,owner,status\nAudit,2090-01-01,,bob,done\n'`+command, 0)
	if got := term.GetItem("audit").Spec.Description; got != "" {
		t.Errorf("got the description %q, want none for an emptied cell", got)
	}
	term.expectOwner("audit", "assignee", "kubectl-workitem")
	term.expectOwner("audit", "state", "workitem-cli")
	term.expectOwner("audit", "completion", "workitem-cli")
	term.expectOwner("audit", "title", "workitem-cli")
}

// An overdue row gets several status writes, which conflict with the import's second request.
func TestImportSetsFieldManagersWhileTheOperatorWrites(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("pager", nil)
	term.StartManager()
	term.expect(`(echo title,due; seq 16 | sed 's/.*/Audit &,2020-01-01/') > list.csv`, 0)
	term.expect("kubectl workitem import list.csv --notify pager --yes", 0, "16 to create")
	for _, item := range term.Items() {
		term.AwaitReported(item.Name, v1alpha1.NotificationSent, 1)
		term.expectOwner(item.Name, "notify", "kubectl-workitem")
		term.expectOwner(item.Name, "state", "kubectl-workitem")
	}
}

func (term *terminal) expectOwner(item, field, want string) {
	term.T.Helper()
	if got := snapshot.ListOwners(term.GetItem(item), "spec", field); !slices.Equal(got, []string{want}) {
		term.T.Errorf("spec.%s of %s has the field managers %q, want only %s", field, item, got, want)
	}
}

func TestImportSkipsTheRowsThatASyncHasTakenOver(t *testing.T) {
	t.Parallel()
	const manifest = "---\n{apiVersion: workitem.dev/v1alpha1, kind: WorkItem, metadata: {name: %s}, spec: {title: %s, dueDate: '%s'}}\n"
	const command = "kubectl workitem import list.csv --cancel-missing --yes"
	term := openTerminal(t)
	term.expect(`printf 'id,title,due\nA-1,Audit,2090-01-01\nA-2,Rent,2090-02-01\n' > list.csv`, 0)
	term.expect(command, 0, "2 to create")
	syncWithFlux(term, fmt.Sprintf(manifest, "a-1", "Audit", "2090-01-01"))
	syncWithFlux(term, fmt.Sprintf(manifest, "a-1", "Audit", "2091-01-01"))
	before := term.GetItem("a-1")
	term.expect(command, 0, "0 to create, 0 to update, 1 unchanged", "Note: row 2: skipped", "Warning: row 2: the manifest has another date")
	if after := term.GetItem("a-1"); after.ResourceVersion != before.ResourceVersion || len(term.Items()) != 2 {
		t.Errorf("want no new item and no change, got %+v", term.Items())
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
)

func TestAssign(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	term.Item("renew-ingress-certificate", func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	})
	term.Item("rotate-database-password", func(item *v1alpha1.WorkItem) {
		metav1.SetMetaDataLabel(&item.ObjectMeta, "team", "sre")
	})
	before := term.awaitObserved("renew-ingress-certificate")
	term.record("kubectl workitem assign renew-ingress-certificate --to bob --dry-run=server")
	term.record("kubectl workitem assign renew-ingress-certificate --to bob")
	term.record("kubectl workitem assign -l team=sre --to sre-oncall")
	term.record("kubectl workitem assign rotate-database-password --unassign")
	term.record("kubectl workitem assign rotate-database-password")
	term.checkGolden("assign")
	item := term.GetItem(before.Name)
	if item.Spec.Assignee != "bob" || item.Spec.Acknowledgement != nil || item.Generation != before.Generation+1 {
		t.Errorf("want one write that assigns the item and removes the acknowledgement, got %+v", item)
	}
	const manifest = `{"apiVersion":"workitem.dev/v1alpha1","kind":"WorkItem","metadata":{"name":"git"},` +
		`"spec":{"title":"Git","assignee":"ada"}}`
	flux.Kustomization{Client: term.Client, TargetNamespace: term.Namespace}.Sync(t, manifest)
	term.Item("manual", func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" })
	term.expect("kubectl workitem assign git --to bob", 1, "gets its assignee from Flux", "in Git")
	term.expect("kubectl workitem assign git --to ada", 0, "unchanged")
	term.expect("kubectl workitem assign --from ada --to bob", 0, "manual assigned to bob", "git in namespace "+term.Namespace+" was skipped")
	if got := term.GetItem("git").Spec.Assignee; got != "ada" {
		t.Errorf("got the assignee %q, want the one from Git", got)
	}
}

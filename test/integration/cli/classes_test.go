// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func TestManifestWithADueDateTakesOverAnImportedDay(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.expect(`printf 'id,title,due\nb1,Firewall support,2090-03-05\n' > list.csv`, 0)
	term.expect("kubectl workitem import list.csv --notify chat --time-zone Asia/Tokyo --yes", 0, "b1 created")
	term.expect("kubectl workitem create b2 --due 2090-03-05 --notify chat --time-zone Asia/Tokyo", 0, "b2 created")
	for _, name := range []string{"b1", "b2"} {
		term.expect(fmt.Sprintf(`printf '%%s\n' 'apiVersion: workitem.dev/v1alpha1' 'kind: WorkItem' 'metadata: {name: %s}' \
			'spec: {title: Firewall support, dueDate: 2090-03-05, timeZone: Asia/Tokyo, notify: [{providerName: chat}]}' |
			kubectl apply --server-side --force-conflicts --field-manager=kustomize-controller -f -`, name), 0, "serverside-applied")
	}
}

func TestEmptyListsSurviveThePlugin(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.expect(`set -e
		printf 'id,title,due\ntax,Tax,2090-03-05\n' | kubectl workitem import - --import-name list --no-notify --yes
		kubectl patch workitem tax --type merge -p '{"spec": {"reminders": [], "escalations": []}}'
		printf 'id,title,due\ntax,Tax,2090-04-05\n' | kubectl workitem import - --import-name list --yes
		kubectl workitem assign tax --to bob
		kubectl workitem complete tax`, 0)
	term.expect("kubectl get workitem tax -o jsonpath={.spec.notify}{.spec.reminders}{.spec.escalations}", 0, "[][][]")
	term.expect("kubectl workitem list -o yaml", 0, "notify: []")
}

func TestItemsOfThePluginInheritAndAnEditIsPreviewed(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Provider("pager", nil)
	name := term.Namespace // A class is cluster-scoped.
	writeClass := func(providers string) {
		term.expect(fmt.Sprintf(`printf '%%s\n' 'apiVersion: workitem.dev/v1alpha1' 'kind: WorkItemClass' 'metadata: {name: %s}' \
			'spec: {notify: [%s]}' >class.yaml`, name, providers), 0)
	}
	writeClass("{providerName: pager}")
	term.expect("kubectl apply -f class.yaml", 0)
	term.expect("kubectl annotate namespace "+name+" workitem.dev/time-zone=Asia/Tokyo workitem.dev/class="+name, 0)
	term.StartManager()
	term.expect(`printf 'title,due\nAudit,2020-01-01\n' > list.csv`, 0)
	term.expect("kubectl workitem import list.csv --yes", 0, "Time zone: Asia/Tokyo", "sent immediately: 1 (1 Overdue)")
	if item := term.AwaitReported("audit", v1alpha1.NotificationSent, 1); item.Spec.TimeZone != "" || item.Spec.Notify != nil {
		t.Errorf("got %+v, want no inherited value in the spec", item.Spec)
	}
	term.expect("kubectl workitem import list.csv --yes", 0, "1 unchanged")

	const preview = "kubectl get workitems -o yaml | kubectl workitem validate -f - -f class.yaml " +
		"--strict --known-provider pager,chat --preview"
	term.expect(preview, 0, "send no notifications")
	writeClass("{providerName: pager}, {providerName: chat}")
	term.expect(preview, 0, "chat (when applied)")

	term.Token("creator")
	term.Allow("creator", rbacv1.PolicyRule{
		APIGroups: []string{v1alpha1.GroupName}, Resources: []string{"workitems"}, Verbs: []string{"list", "create"},
	})
	term.login(term.Account(term.Namespace, "creator"))
	term.expect("kubectl workitem create tax --due 2090-03-05", 0, "due 2090-03-05T09:00:00+09:00")
}

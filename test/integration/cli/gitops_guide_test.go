// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// pluginCommands creates the objects of testdata/gitops.yaml, and acts on them. The second import completes one row,
// cancels another and adds the pager.
const pluginCommands = `set -e
kubectl workitem provider create email mail --host 127.0.0.1:MAIL_PORT --tls None --from work@example.com \
  --to ops@example.com,leaver@example.com
kubectl workitem provider create email mail --host 127.0.0.1:MAIL_PORT --tls None --from work@example.com \
  --to ops@example.com,leaver@example.com --assignee-domains example.com --replace
kubectl workitem provider create webhook pager --url PAGER_URL
echo PAGER_URL | kubectl workitem provider create webhook paused
kubectl workitem create overdue --due 2020-01-01 --notify mail,pager --assignee ada@example.com
kubectl workitem create upcoming --due NEXT_WEEK --remind 30d=pager
kubectl workitem create renewed --due 2020-01-01 --notify mail --renew 99y
printf '%s\n' title,due,status Open,2020-01-01, Done,2020-01-01,done Dropped,2020-01-01,cancelled Later,2020-01-01, \
  Missing,2020-01-01, > list.csv
kubectl workitem import list.csv --notify mail --repeat 1d --yes
printf '%s\n' title,due,status Open,2020-01-01, Done,2020-01-01,done Dropped,2020-01-01,cancelled Later,2020-01-01,done > list.csv
kubectl workitem import list.csv --notify mail,pager --cancel-missing --yes
kubectl workitem complete renewed
kubectl workitem assign acknowledged --to bob
kubectl workitem ack acknowledged
kubectl workitem provider suspend paused`

// removedLine matches the lines of testdata/gitops.yaml that the second commit removes.
var removedLine = regexp.MustCompile(`(?m)^.*# Removed\.\n`)

// syncFunc applies manifests.yaml, whose content it also gets.
type syncFunc func(term *terminal, manifests string)

func syncWithFlux(term *terminal, manifests string) {
	term.T.Helper()
	flux.Kustomization{Client: term.Client, TargetNamespace: term.Namespace}.Sync(term.T, manifests)
}

func syncWithHelm(flags string) syncFunc {
	return func(term *terminal, _ string) {
		term.T.Helper()
		root, err := controlplane.ModuleRoot()
		term.Await("finding the module", err)
		helm, err := exec.LookPath(filepath.Join(root, "bin", "helm"))
		if err != nil {
			prerequisite.SkipOrFailf(term.T, "bin/helm is missing; run make test-tools")
		}
		term.expect(fmt.Sprintf(`set -e
			mkdir -p chart/templates
			echo '{apiVersion: v2, name: deadlines, version: 1.0.0}' > chart/Chart.yaml
			cp manifests.yaml chart/templates
			%q upgrade --install deadlines ./chart --take-ownership %s`, helm, flags), 0)
	}
}

// syncLikeArgoCD runs kubectl, whose code Argo CD uses to apply.
func syncLikeArgoCD(flags string) syncFunc {
	return func(term *terminal, _ string) {
		term.T.Helper()
		term.expect("kubectl apply -f manifests.yaml --field-manager=argocd-controller "+flags, 0)
	}
}

func syncWithKubectl(term *terminal, _ string) {
	term.T.Helper()
	term.expect("kubectl apply --server-side -f manifests.yaml", 0)
}

// transferScript returns the quoted path of the guide's script.
func transferScript(t *testing.T) string {
	t.Helper()
	requireJQ(t)
	root, err := controlplane.ModuleRoot()
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%q", filepath.Join(root, "hack", "transfer-ownership.sh"))
}

func TestTransferFailsIfItCannotFindTheObjects(t *testing.T) {
	t.Parallel()
	script := transferScript(t)
	term, other := openTerminal(t), openTerminal(t)
	term.expect("kubectl workitem create here --due 2099-01-01", 0)
	other.expect("kubectl workitem create there --due 2099-01-01", 0)
	const write = `printf -- '---\napiVersion: workitem.dev/v1alpha1\nkind: WorkItem\nmetadata: {name: %s}\n' `
	term.expect(write+"there >there.yaml; "+write+"here there >both.yaml; touch empty.yaml", 0)

	term.expect(script+" '' there.yaml", 2, "usage:")
	term.expect(script+" helm missing.yaml", 1, "cannot read")
	term.expect(script+" helm empty.yaml", 1, "error:")
	term.expect(script+" helm there.yaml ''", 1, `"there" not found`, "pass their namespace")
	term.expect(script+" helm there.yaml typo", 1, "pass their namespace")
	term.expect(script+" helm both.yaml", 1, `"there" not found`, "pass their namespace")
	term.expect(script+" helm both.yaml "+other.Namespace, 0, `"here" not found`, "there patched")
	term.expect(script+" helm there.yaml "+other.Namespace, 0, "Nothing to transfer")
}

func TestGitDecidesAfterAMoveFromThePlugin(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		sync syncFunc
		// transferTo is the guide's manager, or empty if the guide requires no transfer.
		transferTo string
		// earlierSync is set if an earlier plugin created the objects. It syncs both commits before the transfer.
		earlierSync syncFunc
	}{
		"flux":               {sync: syncWithFlux},
		"flux repair":        {sync: syncWithFlux, transferTo: flux.FieldManager, earlierSync: syncWithFlux},
		"helm":               {sync: syncWithHelm(""), transferTo: "helm"},
		"helm repair":        {sync: syncWithHelm(""), transferTo: "helm", earlierSync: syncWithHelm("--force-conflicts")},
		"helm client-side":   {sync: syncWithHelm("--server-side=false")},
		"argocd":             {sync: syncLikeArgoCD("--server-side --force-conflicts"), transferTo: "argocd-controller"},
		"kubectl":            {sync: syncWithKubectl, transferTo: "kubectl"},
		"argocd client-side": {sync: syncLikeArgoCD("")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := newMoveToGit(t)
			m.createWithPlugin()
			before := m.Items()
			first := m.readManifests()
			second := removedLine.ReplaceAllString(first, "")

			commits := []string{first, second}
			m.commit(first)
			if tc.earlierSync != nil {
				m.mergeFieldManagers("-f manifests.yaml")
				m.syncAll(tc.earlierSync, commits)
				commits = []string{second}
			}
			if tc.transferTo != "" {
				m.transferOwnership(tc.transferTo)
			}
			m.syncAll(tc.sync, commits)

			m.checkActionsKept(before)
			m.checkDefinitionsRemoved()
			m.expect("kubectl workitem import list.csv --notify mail,pager", 0, "0 to create, 0 to update")
			m.checkNotifications()
		})
	}
}

// moveToGit follows docs/guides/moving-to-git.md. No manager runs during the move,
// so the receivers get only what the last commit causes.
type moveToGit struct {
	*terminal

	mail  *channels.MailServer
	pager *deliverytest.Endpoint
}

func newMoveToGit(t *testing.T) *moveToGit {
	t.Helper()
	mail, err := channels.StartMailServer(t.Context(), channels.NoTLS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(mail.Close)
	term := openTerminal(t)
	term.placeholders["MAIL_PORT"] = fmt.Sprint(mail.Port())
	term.placeholders["PAGER_URL"] = term.Gateway.URL("/pager")
	term.placeholders["ENCODED_URL"] = base64.StdEncoding.EncodeToString([]byte(term.Gateway.URL("/pager")))
	term.placeholders["NEXT_WEEK"] = time.Now().UTC().AddDate(0, 0, 7).Format(time.RFC3339)
	return &moveToGit{terminal: term, mail: mail, pager: term.Endpoint("pager", deliverytest.None, nil)}
}

func (m *moveToGit) createWithPlugin() {
	m.T.Helper()
	// An acknowledgement refers to the item's status.
	manager := m.StartManager()
	m.expect("kubectl workitem create acknowledged --due 2020-01-01 --assignee ada", 0)
	m.awaitObserved("acknowledged")
	manager.Stop()
	m.expect(pluginCommands, 0)
}

func (m *moveToGit) readManifests() string {
	m.T.Helper()
	content, err := os.ReadFile("testdata/gitops.yaml")
	m.Await("reading the manifests", err)
	manifests := string(content)
	for name, value := range m.placeholders {
		manifests = strings.ReplaceAll(manifests, name, value)
	}
	return manifests
}

func (m *moveToGit) commit(manifests string) {
	m.T.Helper()
	m.Await("writing the manifests", os.WriteFile(filepath.Join(m.dir, "manifests.yaml"), []byte(manifests), 0o600))
}

func (m *moveToGit) syncAll(sync syncFunc, commits []string) {
	m.T.Helper()
	for _, manifests := range commits {
		m.commit(manifests)
		sync(m.terminal, manifests)
	}
}

// transferOwnership runs the guide's commands twice, as a user does after a conflict.
func (m *moveToGit) transferOwnership(manager string) {
	m.T.Helper()
	_, section, _ := strings.Cut(readDocsPage(m.T, "guides/moving-to-git.md"), "## Transferring field ownership\n")
	commands := shellBlock.FindStringSubmatch(section)[1]
	commands = strings.Replace(commands, "hack/transfer-ownership.sh helm", transferScript(m.T)+" "+manager, 1)
	// A chart can also have objects that do not exist yet.
	const addNewObject = `printf '\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: new}\n' | cat manifests.yaml - >all.yaml` + "\n"
	commands = strings.Replace(commands, "manifests.yaml", "all.yaml", 1)
	m.expect("set -e\n"+addNewObject+commands+commands, 0, "patched")
}

// mergeFieldManagers leaves objects as the plugin of release 4 did, which wrote everything as workitem-cli.
func (term *terminal) mergeFieldManagers(objects string) {
	term.T.Helper()
	requireJQ(term.T)
	term.expect("kubectl get "+objects+` -o json --show-managed-fields | jq '
		def plugin: .manager == "kubectl-workitem" or .manager == "workitem-cli";
		.items[].metadata.managedFields |= map(select(plugin | not)) +
			[(reduce (.[] | select(plugin)) as $entry ({}; . * $entry)) + {manager: "workitem-cli"}]' | kubectl replace -f -`, 0)
}

func requireJQ(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("jq"); err != nil {
		prerequisite.SkipOrFailf(t, "jq is missing; run make test-tools")
	}
}

func (m *moveToGit) checkActionsKept(before []v1alpha1.WorkItem) {
	m.T.Helper()
	selectActions := func(s v1alpha1.WorkItemSpec) []any {
		return []any{s.State, s.Completion, s.Rescheduled, s.Acknowledgement, s.Assignee, s.LastAction}
	}
	for _, item := range before {
		if diff := cmp.Diff(selectActions(item.Spec), selectActions(m.GetItem(item.Name).Spec)); diff != "" {
			m.T.Errorf("the syncs changed the user actions of %s (-want +got):\n%s", item.Name, diff)
		}
	}
	m.expect("kubectl get notificationprovider paused -o jsonpath={.spec.suspend}", 0, "true")
}

// checkDefinitionsRemoved checks the removals that no receiver would notice yet.
func (m *moveToGit) checkDefinitionsRemoved() {
	m.T.Helper()
	for _, item := range m.Items() {
		if len(item.Spec.Notify) > 1 || item.Spec.RepeatEvery != "" {
			m.T.Errorf("%s notifies %v every %q, want no pager and no repeat", item.Name, item.Spec.Notify, item.Spec.RepeatEvery)
		}
	}
	secret := &corev1.Secret{}
	m.Await("reading the Secret", m.Client.Get(m.T.Context(), client.ObjectKey{Namespace: m.Namespace, Name: "paused"}, secret))
	if _, ok := secret.Data["url"]; ok {
		m.T.Error("the Secret still has the key url, want it removed")
	}
}

func (m *moveToGit) checkNotifications() {
	m.T.Helper()
	m.StartManager()
	for _, item := range m.Items() {
		recorded := m.awaitObserved(item.Name).Status.Notifications
		m.AwaitReported(item.Name, v1alpha1.NotificationSent, len(recorded))
	}
	for _, call := range m.pager.Calls() {
		m.T.Errorf("want no request to the removed pager, got %s", call.Body)
	}
	recipients := slices.DeleteFunc(m.mail.Commands(), func(command string) bool { return !strings.HasPrefix(command, "RCPT") })
	want := []string{"RCPT TO:<ops@example.com>", "RCPT TO:<ops@example.com>"}
	if !slices.Equal(recipients, want) {
		m.T.Errorf("the mail server got %q, want %q for the items open and overdue", recipients, want)
	}
}

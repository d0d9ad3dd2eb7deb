// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package restore

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/flux"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	allKinds = "notificationproviders,workitemsources,workitemschedules,workitems"
	// formerRestore is the procedure that the guide had at release 3.
	formerRestore = `reset='{"metadata": {"uid": null, "resourceVersion": null, "ownerReferences": null,
  "annotations": {"kubectl.kubernetes.io/last-applied-configuration": null}}}'
kubectl patch --local -f providers.yaml --type=merge -p "$reset" -o json > providers.json
kubectl patch --local -f items.yaml --type=merge -p "$reset" -o json > items.json
kubectl create --field-manager=workitem-restore -f providers.json -f items.json
kubectl replace --field-manager=workitem-restore --subresource=status -f items.json`
)

// managers has the field manager of each tool that uses server-side apply.
var managers = map[string]string{"flux": flux.FieldManager, "helm": "helm", "server": "kubectl"}

var tools = []string{"flux", "helm", "server", "client"}

// renderManifests returns one object of each kind and an item for user actions. The second commit removes a field from
// each, and moves a due time.
func renderManifests(tool string, isSecondCommit bool) string {
	suspend, pager, description := "suspend: true,", ", {providerName: pager}", "description: Removed later,"
	finished := `state: Completed, dueTime: "2020-01-01T00:00:00Z"`
	if isSecondCommit {
		suspend, pager, description, finished = "", "", "", `dueTime: "2099-01-01T00:00:00Z"`
	}
	notify := "notify: [{providerName: hook}" + pager + "]"
	object := func(kind, name, spec string) string {
		scope := "namespace: " + namespace + ", "
		if kind == v1alpha1.KindWorkItemSource {
			scope = ""
		}
		return fmt.Sprintf("---\napiVersion: workitem.dev/v1alpha1\nkind: %s\nmetadata: {%sname: %s, labels: {tool: %s}}\nspec: {%s}\n",
			kind, scope, name, tool, spec)
	}
	return object(v1alpha1.KindNotificationProvider, tool, suspend+` type: Webhook, webhook: {url: "http://127.0.0.1:1"}`) +
		object(v1alpha1.KindWorkItemSource, tool,
			`resource: {version: v1, resource: configmaps}, dueTimeExpression: "object.metadata.?annotations.due", template: {spec: {`+notify+"}}") +
		object(v1alpha1.KindWorkItemSchedule, tool, suspend+` schedule: "`+lastDueTime.Format("4 15 * * *")+`", template: {spec: {title: Review}}`) +
		object(v1alpha1.KindWorkItem, tool, "title: Renew, "+finished+", "+notify) +
		object(v1alpha1.KindWorkItem, tool+"-done", description+` title: Renew, dueTime: "2020-01-01T00:00:00Z", notify: [{providerName: hook}]`)
}

func (c *cluster) writeFile(name, content string) {
	c.T.Helper()
	path := filepath.Join(c.dir, name)
	c.Await("creating the directory", os.MkdirAll(filepath.Dir(path), 0o750))
	c.Await("writing "+name, os.WriteFile(path, []byte(content), 0o600))
}

func (c *cluster) syncAll(isSecondCommit bool) {
	c.T.Helper()
	flux.Kustomization{Client: c.Client}.Sync(c.T, renderManifests("flux", isSecondCommit))
	c.writeFile("chart/Chart.yaml", "{apiVersion: v2, name: deadlines, version: 1.0.0}")
	c.writeFile("chart/templates/all.yaml", renderManifests("helm", isSecondCommit))
	c.writeFile("server.yaml", renderManifests("server", isSecondCommit))
	c.writeFile("client.yaml", renderManifests("client", isSecondCommit))
	c.run(`HOME=$PWD "$HELM" -n ops upgrade --install deadlines ./chart
		kubectl apply --server-side -f server.yaml
		kubectl apply -f client.yaml`)
}

func (c *cluster) repairOwnership() {
	c.T.Helper()
	name, _, _ := strings.Cut(c.readCommands("Repair for server-side apply"), " ")
	script, err := filepath.Abs(filepath.Join(root, name))
	c.Await("locating the script", err)
	for tool, manager := range managers {
		c.run(fmt.Sprintf("%q %s tool=%s", script, manager, tool))
	}
	c.writeFile("old/client.yaml", renderManifests("client", false))
	c.follow("Repair for client-side apply")
}

func (c *cluster) checkSecondCommit(tool string) {
	c.T.Helper()
	var (
		provider v1alpha1.NotificationProvider
		source   v1alpha1.WorkItemSource
		schedule v1alpha1.WorkItemSchedule
	)
	for obj, scope := range map[client.Object]string{&provider: namespace, &source: "", &schedule: namespace} {
		c.Await("reading an object", c.Client.Get(c.T.Context(), client.ObjectKey{Namespace: scope, Name: tool}, obj))
	}
	if provider.Spec.Suspend || schedule.Spec.Suspend || len(source.Spec.Template.Spec.Notify) != 1 {
		c.T.Errorf("%s did not remove a field: %+v\n%+v\n%+v", tool, provider.Spec, schedule.Spec, source.Spec)
	}
	if item := c.GetItem(tool); !deadline.Of(item).IsActive() || item.Spec.DueTime.Year() != 2099 || len(item.Spec.Notify) != 1 {
		c.T.Errorf("%s did not apply the second commit: %+v", tool, item.Spec)
	}
	if done := c.GetItem(tool + "-done"); deadline.Of(done).IsActive() || done.Spec.Completion == nil || done.Spec.Description != "" {
		c.T.Errorf("%s undid the completion, or kept the description: %+v", tool, done.Spec)
	}
}

// With the current commands, only the planner is stopped.
func TestSyncsAfterARestoreRemoveFieldsAndKeepUserActions(t *testing.T) {
	if _, err := exec.LookPath("jq"); err != nil || os.Getenv("HELM") == "" {
		prerequisite.SkipOrFailf(t, "the test needs jq and $HELM; install jq and run make test-restore")
	}
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "dist"), os.DirFS(root+"/dist")); err != nil {
		t.Fatal(err)
	}
	c := newCluster(framework.NewPlane(t).New(t), dir)
	createRoutingKey(c)
	receivers := createProviders(c)
	c.follow("Stop the planner")
	c.syncProcesses()
	backup := c.readCommands("Back up with kubectl")
	formerBackup, restore := strings.ReplaceAll(backup, " --show-managed-fields", ""), c.readCommands("Restore with kubectl")

	for _, procedure := range []struct{ name, backup, restore string }{
		{"the guide", backup, restore},
		{"a former backup", formerBackup, restore},
		{"the former guide", formerBackup, formerRestore},
	} {
		t.Log("following", procedure.name)
		c.syncAll(false)
		completeAsUser(c)
		sent := receivers.listWebhookEvents()
		c.run(strings.ReplaceAll(procedure.backup, " -A ", " -A -l tool "))
		if procedure.restore == formerRestore {
			c.follow("Stop the operator")
			c.syncProcesses()
		}
		c.run("kubectl delete " + allKinds + " -A -l tool --wait=false\n" + procedure.restore)
		if procedure.backup == formerBackup {
			// Flux may have synced already, which leaves the removed fields behind.
			flux.Kustomization{Client: c.Client}.Sync(t, renderManifests("flux", procedure.restore == formerRestore))
			c.repairOwnership()
		}
		c.run("kubectl -n workitem-system scale deployment/workitem-operator --replicas=2")
		c.syncProcesses()

		c.syncAll(true)
		awaitIdle(c, "")
		for _, tool := range tools {
			c.checkSecondCommit(tool)
		}
		if got := receivers.listWebhookEvents(); !slices.Equal(got, sent) {
			t.Errorf("the webhooks received %v, want %v", got, sent)
		}
		c.run(`HOME=$PWD "$HELM" -n ops uninstall deadlines; kubectl delete ` + allKinds + " -A -l tool --wait=false")
	}
}

// completeAsUser completes the items for user actions once they have notified.
func completeAsUser(c *cluster) {
	c.T.Helper()
	awaitIdle(c, "")
	for _, tool := range tools {
		item := c.GetItem(tool + "-done")
		patch := client.MergeFromWithOptions(item.DeepCopy(), client.MergeFromWithOptimisticLock{})
		wrappers.Complete(deadline.Author{Time: time.Now()})(item)
		c.Await("completing an item", c.Client.Patch(c.T.Context(), item, patch, client.FieldOwner("workitem-cli")))
	}
	awaitIdle(c, "")
}

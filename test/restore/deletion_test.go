// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package restore

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestDeletionResolvesIncidentsWithEveryCascadePolicy deletes items while the operator is stopped, so the garbage
// collector removes their outboxes first.
func TestDeletionResolvesIncidentsWithEveryCascadePolicy(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "dist"), os.DirFS(root+"/dist")); err != nil {
		t.Fatal(err)
	}
	c := newCluster(framework.NewPlane(t).New(t), dir)
	createRoutingKey(c)
	receivers := createProviders(c)
	c.syncProcesses()
	policies := []string{"background", "foreground", "orphan"}
	for _, policy := range policies {
		c.Item(policy, wrappers.Notify("pager"))
		c.AwaitReported(policy, v1alpha1.NotificationSent, 1)
	}
	for name, process := range c.processes {
		process.Kill()
		delete(c.processes, name)
	}

	c.ChangeProvider("pager", wrappers.Timeout(5*time.Second)) // A resolve waits this long, plus the lease duration.
	c.ChangeProvider("pager", wrappers.LeaseDuration(framework.MinLease))
	for _, policy := range policies {
		c.run("kubectl -n ops delete workitem " + policy + " --wait=false --cascade=" + policy)
	}
	c.Eventually("only the deletion resolves and the orphan remain", framework.Later, func() error {
		if items, outboxes := len(c.Items()), len(c.Outboxes()); items > 0 || outboxes != len(policies)+1 {
			return fmt.Errorf("there are %d items and %d outboxes", items, outboxes)
		}
		return nil
	})
	c.syncProcesses()
	c.Eventually("the incidents are resolved", framework.Later, func() error { return receivers.checkIncidents(len(policies), 0) })
}

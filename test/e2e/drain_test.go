// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// TestNodeDrained drains a node that runs manager pods. On a single-node cluster, the PodDisruptionBudget allows one eviction,
// and the rest once the node is uncordoned.
func TestNodeDrained(t *testing.T) {
	w := newWorld(t, 3, 0)
	stop := w.startLoad(loadRate())
	w.endpoint.await(loadRate())
	before, err := listManagerPods(t)
	if err != nil {
		t.Fatal(err)
	}
	known := map[types.UID]bool{}
	for i := range before {
		known[before[i].UID] = true
	}
	name := before[0].Spec.NodeName
	t.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if _, err := runCommand(ctx, "", os.Getenv("KUBECTL"), "uncordon", name); err != nil {
			t.Error(err)
		}
	})
	drained := make(chan error, 1)
	go func() {
		_, err := runCommand(t.Context(), "", os.Getenv("KUBECTL"), "drain", name, "--pod-selector="+selector, "--delete-emptydir-data", "--timeout=180s")
		drained <- err
	}()
	w.Eventually("an evicted pod is replaced", framework.Later, func() error {
		pods, err := listManagerPods(t)
		for i := range pods {
			if !known[pods[i].UID] {
				return nil
			}
		}
		return errors.Join(errors.New("no new pod"), err)
	})
	w.endpoint.await(len(w.endpoint.ledger().Calls) + 2*loadRate())
	kubectl(t, "", "uncordon", name)
	w.Await("the drain completes", <-drained)
	awaitRollout(t, 3)
	stop()
	w.finish(fmt.Sprintf("node drained under %d items/s", loadRate()))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package e2e proves the installation in a real cluster, with kubelet, scheduler, garbage
// collector and Services. `make test-e2e` runs it; WORKITEM_TEST_FULL=1 adds what takes
// minutes. Each test brings the installation into the state that it needs, so any of them
// can be run alone.
package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/invariants"
)

// system is the namespace that the manager is installed in, and manager the name of its
// Deployment.
const (
	system  = "workitem-system"
	manager = "workitem-operator"
)

// cluster is what all tests share.
var cluster struct {
	config *rest.Config
	kube   kubernetes.Interface
	fleet  *fleet
	// root is the repository.
	root string
}

func TestMain(m *testing.M) {
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "running the tests:", err)
		code = 1
	}
	os.Exit(code) //nolint:forbidigo // TestMain is the main of the test binary.
}

func run(m *testing.M) (int, error) {
	ctrl.SetLogger(logr.Discard())
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		return 0, fmt.Errorf("make test-e2e names a cluster in KUBECONFIG: %w", err)
	}
	config.QPS = -1
	cluster.config = config
	if cluster.kube, err = kubernetes.NewForConfig(config); err != nil {
		return 0, err
	}
	if cluster.root, err = filepath.Abs(filepath.Join("..", "..")); err != nil {
		return 0, err
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	if cluster.fleet, err = watchFleet(ctx, cluster.kube); err != nil {
		return 0, err
	}
	code := m.Run()
	if all, longest := cluster.fleet.slowDurations(); all > 0 {
		fmt.Fprintf(os.Stdout, "The API server was too slow or away for %.0f s, for %.0f s at once; pauses may come from that.\n", all.Seconds(), longest.Seconds())
	}
	results.print(os.Stdout)
	return code, nil
}

// recorder records every object from the first installation on.
var recorder = sync.OnceValues(func() (*invariants.Recorder, error) {
	ctx, stop := framework.CleanupContext()
	defer stop()
	return invariants.Watch(ctx, cluster.config)
})

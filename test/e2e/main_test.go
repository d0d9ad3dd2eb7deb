// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package e2e tests the installation in a real cluster, with a kubelet, scheduler, garbage collector and Services. Run it with
// `make test-e2e`; `make test-e2e-full` adds the slow tests. Each test sets up the installation it needs, so it can run on its
// own.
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

// fullTarget also runs the slow tests.
const fullTarget = "make test-e2e-full"

// cluster holds the state shared by all tests.
var cluster struct {
	config *rest.Config
	kube   kubernetes.Interface
	fleet  *fleet
	// root is the repository root.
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
		return 0, fmt.Errorf("loading KUBECONFIG (set by make test-e2e): %w", err)
	}
	config.QPS = -1
	cluster.config = config
	cluster.kube, err = kubernetes.NewForConfig(config)
	if err != nil {
		return 0, err
	}
	cluster.root, err = filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		return 0, err
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	cluster.fleet, err = watchFleet(ctx, cluster.kube)
	if err != nil {
		return 0, err
	}
	code := m.Run()
	if all, longest := cluster.fleet.slowDurations(); all > 0 {
		fmt.Fprintf(os.Stdout, "The API server was slow or down for %.0f s (longest period: %.0f s), which may explain pauses.\n", all.Seconds(), longest.Seconds())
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

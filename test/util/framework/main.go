// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/controlplane"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const (
	// startTimeout is the API server's startup timeout. It allows for a busy machine.
	startTimeout = 15 * time.Minute
	// parallelTests is the default for -parallel. Tests spend most of their time waiting.
	parallelTests = "6"
)

// suite is the state shared by the tests of a package.
type suite struct {
	plane *launch.Plane
	root  string
	dir   string
	// common receives the log lines that cannot be attributed to a manager.
	common *Journal
	// buildManager and buildPlugin return the path of a binary, which the first call builds.
	buildManager, buildPlugin func() (string, error)

	mu    sync.Mutex
	atEnd []func()
}

var shared *suite

// Main runs the tests of a package against one API server and returns the exit code. Call it from TestMain.
func Main(m *testing.M) int {
	code, err := runSuite(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "running the tests:", err)
		return 1
	}
	return code
}

func runSuite(m *testing.M) (code int, err error) {
	flag.Parse()
	if err := setDefaultParallelism(); err != nil {
		return 0, err
	}
	if err := LimitChildProcesses(); err != nil {
		return 0, err
	}
	s := &suite{common: NewJournal()}
	s.buildManager = s.newBuilder("manager")
	s.buildPlugin = s.newBuilder("kubectl-workitem")
	logger := logr.New(logSink{journal: s.common, name: "shared"})
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	if err := metrics.Register(crmetrics.Registry); err != nil {
		return 0, fmt.Errorf("registering metrics: %w", err)
	}
	s.root, err = controlplane.ModuleRoot()
	if err != nil {
		return 0, err
	}
	s.dir, err = os.MkdirTemp("", "workitem-operator-test-*")
	if err != nil {
		return 0, fmt.Errorf("creating a directory for the tests: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(s.dir)) }()
	ctx, stop := context.WithTimeout(context.Background(), startTimeout)
	defer stop()
	s.plane, err = launch.StartPlane(ctx, launch.PlaneOptions{
		Source: s.root, Kubeconfig: filepath.Join(s.dir, "kubeconfig"),
		Logf: func(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) },
	})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, s.plane.Stop()) }()
	shared = s
	defer func() {
		for _, end := range s.atEnd {
			end()
		}
	}()
	return m.Run(), nil
}

func (s *suite) newBuilder(command string) func() (string, error) {
	return sync.OnceValues(func() (string, error) {
		binary := filepath.Join(s.dir, command)
		return binary, launch.BuildCached(context.Background(), s.root, command, binary)
	})
}

// BuildPlugin returns the path of the kubectl plugin, which is built once for the tests of a package.
func BuildPlugin(t *testing.T) string {
	t.Helper()
	binary, err := shared.buildPlugin()
	if err != nil {
		t.Fatal(err)
	}
	return binary
}

// Config returns an administrator's client configuration for the package's API server.
func Config() *rest.Config { return shared.plane.Config() }

// AtEnd registers a function to run after the package's tests and before the API server stops. Use it to close watches,
// which would block the shutdown.
func AtEnd(end func()) {
	shared.mu.Lock()
	defer shared.mu.Unlock()
	shared.atEnd = append(shared.atEnd, end)
}

// LimitChildProcesses gives half the cores to each Go program that this process starts. The API servers, their etcds and the tests
// compete for the same cores. On two of them, a server with one thread needs a quarter less CPU time for the same requests.
func LimitChildProcesses() error {
	if IsFullRun() {
		return nil // A slow suite runs alone, and may load a single API server.
	}
	return os.Setenv("GOMAXPROCS", strconv.Itoa(max(1, runtime.GOMAXPROCS(0)/2)))
}

// setDefaultParallelism runs more tests in parallel than there are CPUs, unless -parallel is set.
func setDefaultParallelism() error {
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "test.parallel" })
	if given {
		return nil
	}
	if err := flag.Set("test.parallel", parallelTests); err != nil {
		return fmt.Errorf("setting -parallel: %w", err)
	}
	return nil
}

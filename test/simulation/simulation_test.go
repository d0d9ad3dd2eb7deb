// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"flag"
	"go/build"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// sampleSize is enough to exercise every check.
const sampleSize = 200

var (
	firstSeed = flag.Uint64("seed", 1, "the seed of the first sequence")
	sequences = flag.Uint64("sequences", sampleSize, "the number of sequences, which have consecutive seeds")
)

func TestMain(m *testing.M) {
	logf.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	debug.SetGCPercent(800) // The heap is tiny, so the default spends much of the time collecting it.
	m.Run()
}

func TestRandomActionsKeepTheGuarantees(t *testing.T) {
	t.Parallel()
	exercised, failures := map[oracle.Check]int{}, map[string][]uint64{}
	for seed := *firstSeed; seed < *firstSeed+*sequences; seed++ {
		plan := generatePlan(seed)
		r := runPlan(t, plan)
		for check, n := range r.Exercised {
			exercised[check] += n
		}
		failure := r.describeFailure()
		if failure == "" {
			continue
		}
		failures[failure] = append(failures[failure], seed)
		if len(failures[failure]) == 1 {
			t.Errorf("Seed %d fails: %s\nTo reproduce: go test ./test/simulation -seed %d -sequences 1\n%s",
				seed, failure, seed, shrinkPlan(t, plan, r).formatTrace())
		}
	}
	for failure, seeds := range failures {
		t.Errorf("%d sequences fail, starting with the seeds %v: %s", len(seeds), seeds[:min(len(seeds), 10)], failure)
	}
	for _, check := range oracle.Checks {
		t.Logf("%8d  %s", exercised[check], check)
		if exercised[check] == 0 && *sequences >= sampleSize {
			t.Errorf("No sequence exercised the check: %s", check)
		}
	}
}

func TestSeedReproducesItsRun(t *testing.T) {
	t.Parallel()
	for seed := *firstSeed; seed <= *firstSeed+*sequences/20; seed++ {
		first, second := runPlan(t, generatePlan(seed)).formatTrace(), runPlan(t, generatePlan(seed)).formatTrace()
		if first != second {
			t.Fatalf("Seed %d gave two different runs:\n%s\n%s", seed, first, second)
		}
	}
}

func TestOracleImportsOnlyTheStandardLibrary(t *testing.T) {
	t.Parallel()
	pkg, err := build.ImportDir("oracle", 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range pkg.Imports {
		if root, _, _ := strings.Cut(path, "/"); strings.Contains(root, ".") {
			t.Errorf("The oracle imports %s, so it could share a mistake with the operator", path)
		}
	}
}

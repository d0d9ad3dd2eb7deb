// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var (
	record = flag.Bool("record", false, "write the points of the undisturbed runs to testdata/points.txt")
	sample = flag.String("sample", "1/1", "run only a part of the worlds: n/m is the n-th of m parts")
)

const (
	// atOnce is how many worlds go on at once, unless -test.parallel says otherwise: they
	// wait most of the time.
	defaultParallelism = "40"
	// garbage is how much the heap may grow between two collections, in percent, of the
	// tests and of the API server: memory is cheaper here than time.
	gcPercent = 400
)

func TestMain(m *testing.M) {
	os.Exit(run(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

func run(m *testing.M) int {
	flag.Parse()
	parallel := false
	flag.Visit(func(f *flag.Flag) { parallel = parallel || f.Name == "test.parallel" })
	if !parallel {
		if err := flag.Set("test.parallel", defaultParallelism); err != nil {
			fmt.Fprintln(os.Stderr, "setting -test.parallel:", err)
			return 1
		}
	}
	debug.SetGCPercent(gcPercent)
	if err := os.Setenv("GOGC", fmt.Sprint(gcPercent)); err != nil { // For the API server and etcd.
		fmt.Fprintln(os.Stderr, "setting GOGC:", err)
		return 1
	}
	code := framework.MainSlow(m, "make test-faults")
	total.print(os.Stdout)
	return code
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var (
	record  = flag.Bool("record", false, "write the points of the baseline runs to testdata/points.txt")
	sample  = flag.String("sample", "1/1", "run only one shard of the worlds: n/m is shard n of m")
	reduced = flag.Bool("reduced", false, "inject each fault at an API request in only one idempotency dialect")
)

const (
	// defaultParallelism is the default for -test.parallel. It is high because worlds spend most of their time waiting.
	defaultParallelism = "40"
	// gcPercent is the GOGC of the tests and the API server. It trades memory for time.
	gcPercent = 400
	// memoryLimit is the GOMEMLIMIT of each of the three processes, which would otherwise outgrow a small machine at that GOGC.
	memoryLimit = 1792 << 20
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
	debug.SetMemoryLimit(memoryLimit)
	for name, value := range map[string]int{"GOGC": gcPercent, "GOMEMLIMIT": memoryLimit} { // For the API server and etcd.
		if err := os.Setenv(name, strconv.Itoa(value)); err != nil {
			fmt.Fprintf(os.Stderr, "setting %s: %v\n", name, err)
			return 1
		}
	}
	code := framework.MainSlow(m, "make test-faults")
	total.print(os.Stdout)
	return code
}

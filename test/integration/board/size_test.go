// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

var seededItems = flag.Int("items", 300, "how many items TestManyItemsWithHistories stores")

// memoryLimitMiB is the limit of the shipped Deployment.
const memoryLimitMiB = 512

// With -items 10000, this test logs the figures of test/bench/README.md.
func TestManyItemsWithHistories(t *testing.T) {
	s := newSite(t)
	s.seedTeams(*seededItems)
	t.Setenv("GOMEMLIMIT", fmt.Sprint(memoryLimitMiB*9/10, "MiB")) // In a container, the board sets this limit itself.

	var board *launch.Board
	// measure runs a step, checks the replica's memory, and returns the number of its reads and access reviews.
	measure := func(name string, step func()) (reads, reviews int) {
		mark := s.api.Wire.Mark()
		start := time.Now()
		step()
		took := time.Since(start).Round(time.Millisecond)
		signOutChecks := len(s.api.Wire.Since(mark, wire.Is("get", "configmaps")))
		reads = len(s.api.Wire.Since(mark, wire.AnyRead)) - min(signOutChecks, 1) // Each request checks its session.
		reviews = len(s.api.Wire.Since(mark, wire.Is("create", "subjectaccessreviews")))
		peak := readPeakMiB(t, board)
		t.Logf("%s: %s, %d reads, %d access reviews, peak so far %d MiB", name, took, reads, reviews, peak)
		if peak > memoryLimitMiB {
			t.Errorf("%s: the replica has used %d MiB, want at most %d", name, peak, memoryLimitMiB)
		}
		return reads, reviews
	}
	expectPagedList := func(name string, step func()) {
		const pageSize = 250
		mark := s.api.Wire.Mark()
		measure(name, step)
		if pages := len(s.api.Wire.Since(mark, wire.Is("list", "workitems"))); pages*pageSize < *seededItems {
			t.Errorf("%s: got %d items in %d pages, want at most %d per page", name, *seededItems, pages, pageSize)
		}
	}

	expectPagedList("start", func() { _, board = s.start(map[string]idp.Account{}) })
	v := s.newVisitor("viewer")
	v.expect(s.url+"/login?next=/missing", nil, http.StatusNotFound, "")
	for _, path := range []string{"/", "/", "/months", "/?search=contract-7"} {
		reads, reviews := measure(path, func() { v.fetchAndDiscard(s.url + path) })
		if reads > 0 || reviews >= *seededItems {
			t.Errorf("%s: got %d reads and %d access reviews, want no read, and no review per item", path, reads, reviews)
		}
	}
	last := *seededItems - 1
	v.expect(fmt.Sprint(s.url, "/?search=contract-", last), nil, http.StatusOK, fmt.Sprint("Review supplier contract ", last))

	expectPagedList("relist", func() {
		s.Await("the first watch", s.api.Wire.WaitFor(s.Within(startTimeout), 1, wire.Is("watch", "workitems")))
		s.Await("the relist", s.api.ExpireWatches(s.Within(startTimeout), "workitems"))
	})
	for _, path := range []string{"/report.csv?phase=All", "/report.xlsx?phase=All", "/report.html?phase=All", "/calendar.ics?phase=All"} {
		if reads, _ := measure(path, func() { v.fetchAndDiscard(s.url + path) }); reads >= *seededItems {
			t.Errorf("%s: got %d reads, want no read per item", path, reads)
		}
	}
}

// fetchAndDiscard reads a response that may be too large to search.
func (v visitor) fetchAndDiscard(address string) {
	v.t.Helper()
	resp, err := v.Get(address)
	if err != nil {
		v.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	size, err := io.Copy(io.Discard, resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		v.t.Errorf("%s: got %s and %v after %d bytes, want 200", address, resp.Status, err, size)
	}
}

// readPeakMiB returns the most resident memory that a replica has had, or 0 on a system without /proc.
func readPeakMiB(t *testing.T, board *launch.Board) int {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", board.Process.Pid))
	if err != nil {
		return 0
	}
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kib int
	if _, err := fmt.Sscan(rest, &kib); err != nil {
		t.Fatalf("reading the peak memory: %v", err)
	}
	return kib / 1024
}

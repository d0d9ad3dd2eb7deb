// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"bufio"
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/faults/points"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// pointsFile is where the points of all scenarios are listed.
var pointsFile = filepath.Join("testdata", "points.txt")

// pointNames are the names of the points of each scenario, sorted.
type pointNames map[string][]string

// readPoints parses pointsFile, in which each scenario name is followed by its indented points.
func readPoints() (pointNames, error) {
	raw, err := os.ReadFile(pointsFile)
	if os.IsNotExist(err) {
		return pointNames{}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the points: %w", err)
	}
	out, scenario := pointNames{}, ""
	lines := bufio.NewScanner(bytes.NewReader(raw))
	for lines.Scan() {
		line := lines.Text()
		switch {
		case line == "" || strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, "  "):
			out[scenario] = append(out[scenario], strings.TrimSpace(line))
		default:
			scenario = line
		}
	}
	return out, lines.Err()
}

func (p pointNames) write() error {
	var out strings.Builder
	out.WriteString("# The points of each scenario. make test-faults PROOF_FLAGS=-record writes this file.\n")
	for _, scenario := range slices.Sorted(maps.Keys(p)) {
		fmt.Fprintf(&out, "\n%s\n", scenario)
		for _, name := range p[scenario] {
			fmt.Fprintf(&out, "  %s\n", name)
		}
	}
	if err := os.WriteFile(pointsFile, []byte(out.String()), 0o600); err != nil {
		return fmt.Errorf("writing the points: %w", err)
	}
	return nil
}

// recording collects the points of baseline runs.
type recording struct {
	mu  sync.Mutex
	got pointNames
}

func (r *recording) add(scenario string, names []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := append(slices.Clone(r.got[scenario]), names...)
	slices.Sort(all)
	r.got[scenario] = slices.Compact(all)
}

var (
	repeated         = regexp.MustCompile(`\.[0-9]+$`)
	conditionalWrite = regexp.MustCompile(`^(update|delete)\.`)
	deliveryRequest  = regexp.MustCompile(`^call\.|^\w+\.(leases|notificationoutboxes)`)
)

// isPoint reports whether a manager's request is a point of the scenario. The first list and watch are points if the
// scenario includes startup. The first renewal is a point if the call is deliberately slow; elsewhere a renewal only
// indicates a slow machine.
func (s *scenario) isPoint(name string) bool {
	first := !repeated.MatchString(name)
	switch verb, _, _ := strings.Cut(name, "."); {
	case verb == "list" || verb == "watch":
		return s.includesStartup && first
	case s.isDeliveryOnly && !deliveryRequest.MatchString(name):
		return false
	case strings.HasPrefix(name, "get.secrets"):
		// A scenario that includes startup always reads the Secret three times. More reads only indicate a slow
		// machine.
		return first || (s.includesStartup && (name == "get.secrets.2" || name == "get.secrets.3"))
	case strings.HasPrefix(name, "update.leases.") && strings.Contains(name, ".renew"):
		return s.includesRenewal && first
	}
	return true
}

// points returns the fault points among a manager's actions, sorted.
func (s *scenario) points(names []string) []string {
	var out []string
	for _, name := range names {
		if s.isPoint(name) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func (s *scenario) isOptional(point string) bool { return slices.Contains(s.optional, point) }

// requiredPoints returns the points that are not optional.
func (s *scenario) requiredPoints(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), s.isOptional)
}

// unlistedPoints returns the reached points that are not listed, except for those that depend on timing in every scenario:
//   - One read of each outbox. The dispatcher confirms a first attempt with it if it has seen no recent outbox event.
//   - The repetition of a listed write that has a precondition. It follows a conflict, or a reconcile from a stale cache.
func unlistedPoints(reached, listed []string) []string {
	var unlisted []string
	confirmed := map[string]bool{}
	for _, name := range reached {
		request := repeated.ReplaceAllString(name, "")
		switch {
		case slices.Contains(listed, name):
		case conditionalWrite.MatchString(request) && slices.Contains(listed, request):
		case strings.HasPrefix(request, "get.notificationoutboxes.") && !confirmed[request]:
			confirmed[request] = true
		default:
			unlisted = append(unlisted, name)
		}
	}
	return unlisted
}

// supportedDialects returns the dialects of the scenario's provider.
func (s *scenario) supportedDialects() []deliverytest.Dialect {
	if s.dialects != nil {
		return s.dialects
	}
	return dialects
}

// faultsAt returns the faults to inject at a point of the scenario.
func (s *scenario) faultsAt(point string) []points.Fault {
	if s.leaderElection {
		return []points.Fault{points.Outage}
	}
	return faultsAt(point)
}

func faultsAt(point string) []points.Fault {
	errors := []points.Fault{points.Conflict, points.ServerError, points.GatewayTimeout, points.TooManyRequests}
	crash := []points.Fault{points.CrashBefore, points.CrashAfter}
	verb, rest, _ := strings.Cut(point, ".")
	switch {
	case verb == "call":
		return slices.Concat(crash, []points.Fault{points.CrashLate}, errors, []points.Fault{points.Reset, points.ResponseLost})
	case verb == "get" || verb == "list" || verb == "watch" || strings.HasPrefix(rest, "events."):
		return slices.Concat(crash, errors, []points.Fault{points.ResponseLost})
	case verb == "create":
		return slices.Concat(crash, []points.Fault{points.CrashLate}, errors, []points.Fault{points.ResponseLost, points.TimedOut})
	}
	return slices.Concat(crash, []points.Fault{points.CrashLate}, errors, []points.Fault{points.ResponseLost, points.TimedOut, points.Raced})
}

func TestUnlistedPoints(t *testing.T) {
	t.Parallel()
	listed := []string{"call.a", "create.leases.a", "delete.notificationoutboxes.a", "update.workitems-status.Overdue"}
	timing := []string{"delete.notificationoutboxes.a.2", "update.workitems-status.Overdue.2", "get.notificationoutboxes.a"}
	want := []string{"call.a.2", "create.leases.a.2", "delete.notificationoutboxes.b", "get.notificationoutboxes.a.2"}
	if got := unlistedPoints(slices.Concat(listed, timing, want), listed); !slices.Equal(got, want) {
		t.Errorf("the unlisted points are %q, want %q", got, want)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// spawnChildren is a shell script prefix that starts two processes and prints their PIDs. One has its own process
// group, like an API server.
const spawnChildren = `set -m; sleep 600 & echo $!; set +m; sleep 600 & echo $!; `

func TestCommandLeavesNoChildProcesses(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		ends string
		code int
		// stop cancels the command once its children are running. Otherwise it times out or exits.
		stop    bool
		timeout time.Duration
		cause   error
	}{
		"the command exits":          {"exit 3", 3, false, time.Minute, nil},
		"the command times out":      {"wait", -1, false, 2 * time.Second, context.DeadlineExceeded},
		"the command is interrupted": {"wait", -1, true, time.Minute, context.Canceled},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			dir := t.TempDir()
			if c.stop {
				go func() {
					defer cancel()
					waitFor(ctx, filepath.Join(dir, "ready"))
				}()
			}
			out, _, code, err := command{dir: dir, env: os.Environ(), timeout: c.timeout}.run(ctx, "sh", "-c", spawnChildren+"touch ready; "+c.ends)
			if code != c.code || !errors.Is(err, c.cause) {
				t.Errorf("got exit status %d and %v", code, err)
			}
			children := strings.Fields(out)
			if len(children) != 2 {
				t.Fatalf("output = %q, want two PIDs", out)
			}
			for _, pid := range children {
				if state := stateOf(pid); state != "" && state != "Z" {
					t.Errorf("process %s is left behind in state %s", pid, state)
				}
			}
		})
	}
}

// waitFor waits until a file exists.
func waitFor(ctx context.Context, path string) {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for {
		if _, err := os.Stat(path); err == nil {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// stateOf returns the state of a process, or "" if it does not exist.
func stateOf(pid string) string {
	data, err := os.ReadFile(fmt.Sprintf("/proc/%s/stat", pid))
	if err != nil {
		return ""
	}
	return strings.Fields(string(data[strings.LastIndex(string(data), ")")+1:]))[0]
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// profiler collects profiles during bursts and relists. A nil profiler does nothing.
type profiler struct {
	dir  string
	runs int
}

// burstProfileLength is the duration of the profiles of a burst.
const burstProfileLength = 8 * time.Second

// begin schedules CPU and allocation profiles of a manager, and a CPU profile of the API server, for the given time.
func (p *profiler) begin(ctx context.Context, f *fixture, m *manager, at time.Time, length time.Duration) {
	if p == nil {
		return
	}
	p.runs++
	run := p.runs
	seconds := max(1, int(length.Seconds()))
	write := func(process string, text []byte, err error) {
		if err == nil {
			err = os.WriteFile(filepath.Join(p.dir, fmt.Sprintf("%s-%d.pprof", process, run)), text, 0o600)
		}
		if err != nil {
			f.logf("Failed to profile the %s: %v", process, err)
		}
	}
	for name, what := range map[string]string{"manager": "profile", "manager-allocations": "allocs"} {
		go func() {
			time.Sleep(time.Until(at))
			text, err := get(ctx, fmt.Sprintf("http://%s/debug/pprof/%s?seconds=%d", m.profile, what, seconds))
			write(name, text, err)
		}()
	}
	go func() {
		time.Sleep(time.Until(at))
		text, err := f.discovery.RESTClient().Get().AbsPath("/debug/pprof/profile").Param("seconds", strconv.Itoa(seconds)).DoRaw(ctx)
		write("server", text, err)
	}()
}

// writeHeap writes a heap profile of a manager.
func (p *profiler) writeHeap(ctx context.Context, f *fixture, m *manager) {
	if p == nil {
		return
	}
	p.runs++
	text, err := get(ctx, "http://"+m.profile+"/debug/pprof/heap")
	if err == nil {
		err = os.WriteFile(filepath.Join(p.dir, fmt.Sprintf("manager-heap-%d.pprof", p.runs)), text, 0o600)
	}
	if err != nil {
		f.logf("Failed to profile the manager: %v", err)
	}
}

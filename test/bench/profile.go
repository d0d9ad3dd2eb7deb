// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// profiler collects profiles during bursts. A nil profiler does nothing.
type profiler struct {
	dir  string
	runs int
}

// profileSeconds is the duration of each profile.
const profileSeconds = 8

// begin schedules CPU and allocation profiles of the first manager, and a CPU profile of the API server, for the given time.
func (p *profiler) begin(ctx context.Context, f *fixture, managers []*manager, at time.Time) {
	if p == nil {
		return
	}
	p.runs++
	write := func(process string, text []byte, err error) {
		if err == nil {
			err = os.WriteFile(filepath.Join(p.dir, fmt.Sprintf("%s-%d.pprof", process, p.runs)), text, 0o600)
		}
		if err != nil {
			f.logf("Failed to profile the %s: %v", process, err)
		}
	}
	for name, what := range map[string]string{"manager": "profile", "manager-allocations": "allocs"} {
		go func() {
			time.Sleep(time.Until(at))
			text, err := get(ctx, fmt.Sprintf("http://%s/debug/pprof/%s?seconds=%d", managers[0].profile, what, profileSeconds))
			write(name, text, err)
		}()
	}
	go func() {
		time.Sleep(time.Until(at))
		text, err := f.discovery.RESTClient().Get().AbsPath("/debug/pprof/profile").Param("seconds", fmt.Sprint(profileSeconds)).DoRaw(ctx)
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

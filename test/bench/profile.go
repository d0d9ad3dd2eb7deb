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

// profiler takes profiles while bursts are delivered; nil takes none.
type profiler struct {
	dir  string
	runs int
}

// profiled is how many seconds of a burst a profile covers.
const profileSeconds = 8

// begin profiles the first manager, with its allocations, and the API server from a time on.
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
			f.logf("No profile of the %s: %v", process, err)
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

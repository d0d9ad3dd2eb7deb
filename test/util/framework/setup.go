// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import "sync"

// SharedSetup runs a costly setup once for all tests of a package. With sync.Once, a setup that fails its test would count as
// done, and the other tests would fail without its error.
type SharedSetup struct {
	mu     sync.Mutex
	isDone bool
}

// Do calls setup, unless an earlier call has finished it.
func (s *SharedSetup) Do(setup func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isDone {
		return
	}
	setup()
	s.isDone = true
}

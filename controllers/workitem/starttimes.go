// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// startTimes remembers, for each item, since when this replica has seen a state of named things, such as a missing provider.
// The zero value is ready to use.
type startTimes struct {
	mu sync.Mutex
	// byItem has the times by name. Its values are never modified.
	byItem map[types.NamespacedName]map[string]time.Time
}

func (s *startTimes) get(item types.NamespacedName) map[string]time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byItem[item]
}

func (s *startTimes) set(item types.NamespacedName, starts map[string]time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(starts) == 0 {
		delete(s.byItem, item)
		return
	}
	if s.byItem == nil {
		s.byItem = map[types.NamespacedName]map[string]time.Time{}
	}
	s.byItem[item] = starts
}

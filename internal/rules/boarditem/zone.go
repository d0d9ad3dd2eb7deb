// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// FindTeamZone returns the time zone that most of a team's items have, or fallback if none has one. The zones of renewals and
// imports count only if no item has or inherits timeZone, because a stored one may be the board's zone instead of the team's.
func FindTeamZone(items []*v1alpha1.WorkItem, fallback *time.Location) *time.Location {
	explicit := map[string]int{}
	implied := map[string]int{}
	for _, item := range items {
		explicit[item.Settings().TimeZone]++
		if zone := deadline.Zone(item, time.Local); zone != time.Local {
			implied[zone.String()]++
		}
	}
	return cmp.Or(findMostUsedZone(explicit), findMostUsedZone(implied), fallback)
}

// findMostUsedZone returns nil if no name is that of a time zone.
func findMostUsedZone(counts map[string]int) *time.Location {
	mostUsedFirst := func(a, b string) int { return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(counts), mostUsedFirst) {
		if zone, isKnown := v1alpha1.LoadZone(name); isKnown {
			return zone
		}
	}
	return nil
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagram

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/internal/cli/timeline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// What happens in one second happens in this order. Most times are kept in whole seconds.
const (
	held = iota
	called
	over
)

// point is something that has a place of its own.
type point struct {
	second int64
	what   int
}

func pointOf(at time.Time, what int) point { return point{at.Unix(), what} }

func (p point) compare(other point) int {
	return cmp.Or(cmp.Compare(p.second, other.second), cmp.Compare(p.what, other.what))
}

// scale has the place of each point, in percent of the width. A longer time takes more room, but much less than in
// proportion: seconds and days have to be seen in one drawing.
type scale map[point]float64

const (
	// left and right are where a drawing begins and ends: a mark has to fit in there.
	left, right = 3.0, 97.0
	// roomForGap is how far two calls are apart if the time between them can be written there.
	roomForGap = 12.0
	// least is the length of the shortest scale: one call that was answered at once does not fill the width.
	least = 8.0
)

func (m *draftsman) scale(strips []*strip) scale {
	var points []point
	for _, s := range strips {
		for _, h := range s.holds {
			points = append(points, pointOf(h.from, held))
		}
		for _, f := range s.calls {
			points = append(points, pointOf(f.Time.Time, called))
		}
		if len(s.holds) == 0 {
			continue // Nobody was called.
		}
		if len(s.calls) == 0 || s.calls[len(s.calls)-1].Attempt.Outcome == "" {
			s.ended = m.Now // It is still held.
		}
		points = append(points, pointOf(s.ended, over))
	}
	slices.SortFunc(points, point.compare)
	points = slices.Compact(points)
	sums, total := make([]float64, len(points)), 0.0
	for i := 1; i < len(points); i++ {
		total += 1 + math.Log2(1+float64(points[i].second-points[i-1].second))/2
		sums[i] = total
	}
	out := scale{}
	for i, p := range points {
		out[p] = left + (right-left)*sums[i]/max(total, least)
	}
	return out
}

func (s scale) at(t time.Time, what int) float64 { return s[pointOf(t, what)] }

// gap is the time between two calls, if it has room.
func (s scale) gap(before, after *timeline.Fact) []ui.Gap {
	from, to := s.at(before.Time.Time, called), s.at(after.Time.Time, called)
	if to-from < roomForGap {
		return nil
	}
	return []ui.Gap{{X: percent((from + to) / 2), Length: duration.HumanDuration(after.Time.Sub(before.Time.Time))}}
}

func percent(x float64) string { return strconv.FormatFloat(x, 'f', 2, 64) + "%" }

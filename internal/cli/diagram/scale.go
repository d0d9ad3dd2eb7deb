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
	stageClaimed = iota
	stageAttempted
	stageFinished
)

// point is something that has a place of its own.
type point struct {
	second int64
	stage  int
}

func newPoint(at time.Time, stage int) point { return point{at.Unix(), stage} }

func (p point) compare(other point) int {
	return cmp.Or(cmp.Compare(p.second, other.second), cmp.Compare(p.stage, other.stage))
}

// scale has the place of each point, in percent of the width. A longer time takes more room, but much less than in
// proportion: seconds and days have to be seen in one drawing.
type scale map[point]float64

const (
	// leftEdge and right are where a drawing begins and ends: a mark has to fit in there.
	leftEdge, rightEdge = 3.0, 97.0
	// minGapWidth is how far two calls are apart if the time between them can be written there.
	minGapWidth = 12.0
	// minScaleLength is the length of the shortest scale: one call that was answered at once does not fill the width.
	minScaleLength = 8.0
)

func (m *builder) buildScale(strips []*strip) scale {
	var points []point
	for _, s := range strips {
		for _, h := range s.holds {
			points = append(points, newPoint(h.from, stageClaimed))
		}
		for _, f := range s.attempts {
			points = append(points, newPoint(f.Time.Time, stageAttempted))
		}
		if len(s.holds) == 0 {
			continue // Nobody was called.
		}
		if len(s.attempts) == 0 || s.attempts[len(s.attempts)-1].Attempt.Outcome == "" {
			s.end = m.Now // It is still held.
		}
		points = append(points, newPoint(s.end, stageFinished))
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
		out[p] = leftEdge + (rightEdge-leftEdge)*sums[i]/max(total, minScaleLength)
	}
	return out
}

func (s scale) position(t time.Time, stage int) float64 { return s[newPoint(t, stage)] }

// buildGap is the time between two calls, if it has room.
func (s scale) buildGap(before, after *timeline.Fact) []ui.Gap {
	from, to := s.position(before.Time.Time, stageAttempted), s.position(after.Time.Time, stageAttempted)
	if to-from < minGapWidth {
		return nil
	}
	return []ui.Gap{{X: formatPercent((from + to) / 2), Length: duration.HumanDuration(after.Time.Sub(before.Time.Time))}}
}

func formatPercent(x float64) string { return strconv.FormatFloat(x, 'f', 2, 64) + "%" }

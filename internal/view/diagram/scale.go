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

	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
)

// Stages order the points within one second, since most timestamps have no finer resolution.
const (
	stageClaimed = iota
	stageAttempted
	stageFinished
)

// point is a distinct position on the time axis.
type point struct {
	second int64
	stage  int
}

func newPoint(at time.Time, stage int) point { return point{at.Unix(), stage} }

func (p point) compare(other point) int {
	return cmp.Or(cmp.Compare(p.second, other.second), cmp.Compare(p.stage, other.stage))
}

// scale maps each point to its position, in percent of the width. Distances grow logarithmically with time, so that
// seconds and days are visible in the same diagram.
type scale map[point]float64

const (
	// leftEdge and rightEdge leave room for a mark at either end.
	leftEdge, rightEdge = 3.0, 97.0
	// minGapWidth is the minimum distance between two attempts for a duration label to fit.
	minGapWidth = 12.0
	// minScaleLength keeps a single fast attempt from filling the whole width.
	minScaleLength = 8.0
)

func (m *builder) buildScale(strips []*strip) scale {
	var points []point
	for _, s := range strips {
		for _, h := range s.claims {
			points = append(points, newPoint(h.from, stageClaimed))
		}
		for _, f := range s.attempts {
			points = append(points, newPoint(f.Time.Time, stageAttempted))
		}
		if len(s.claims) == 0 {
			continue // The notification was never claimed.
		}
		if len(s.attempts) == 0 || s.attempts[len(s.attempts)-1].Attempt.Outcome == "" {
			s.end = m.Now // The claim is still held.
		}
		points = append(points, newPoint(s.end, stageFinished))
	}
	slices.SortFunc(points, point.compare)
	points = slices.Compact(points)
	sums := make([]float64, len(points))
	total := 0.0
	for i := 1; i < len(points); i++ {
		seconds := float64(points[i].second - points[i-1].second)
		total += 1 + math.Log2(1+seconds)/2
		sums[i] = total
	}
	out := scale{}
	for i, p := range points {
		out[p] = leftEdge + (rightEdge-leftEdge)*sums[i]/max(total, minScaleLength)
	}
	return out
}

func (s scale) position(t time.Time, stage int) float64 { return s[newPoint(t, stage)] }

// buildGap returns the label for the time between two attempts, or nil if it does not fit.
func (s scale) buildGap(before, after *timeline.Fact) []Gap {
	from := s.position(before.Time.Time, stageAttempted)
	to := s.position(after.Time.Time, stageAttempted)
	if to-from < minGapWidth {
		return nil
	}
	return []Gap{{X: formatPercent((from + to) / 2), Duration: duration.HumanDuration(after.Time.Sub(before.Time.Time))}}
}

func formatPercent(x float64) string { return strconv.FormatFloat(x, 'f', 2, 64) + "%" }

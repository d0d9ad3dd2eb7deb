// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"math"
	"testing"
	"time"
)

// A heap that is swept once per period must show no growth, whatever the length and starting phase of the run. A real leak must
// still be detected.
func TestTrendIgnoresPeriodicSweeps(t *testing.T) {
	const swing = 2500.0 // KiB, roughly the size of the cached Events in a soak run.
	for _, leak := range []float64{0, 83} {
		for _, minutes := range []float64{17, 20, 62} {
			for phase := 0.0; phase < 1; phase += 0.1 {
				var samples []sample
				for at := 0.0; at < minutes; at += sampleEvery.Minutes() {
					_, tooth := math.Modf(at/eventSweepInterval.Minutes() + phase)
					samples = append(samples, sample{
						at:     time.Unix(0, 0).Add(time.Duration(at * float64(time.Minute))),
						values: map[string]float64{"heap": 18000 + swing*tooth + leak*at},
					})
				}
				if _, slope := trend(movingAverage(samples, eventSweepInterval), "heap"); math.Abs(slope-leak) > 5 {
					t.Errorf("%.0f minutes starting at %.0f %% of a period: got growth of %.0f KiB/min, want %.0f", minutes, 100*phase, slope, leak)
				}
			}
		}
	}
}

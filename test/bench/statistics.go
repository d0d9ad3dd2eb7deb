// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"math"
	"slices"
)

// median returns the median, or NaN if there are no values.
func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	if len(sorted) == 0 {
		return math.NaN()
	}
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// quantile returns the nearest-rank quantile, or NaN if there are no values.
func quantile(values []float64, part float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	if len(sorted) == 0 {
		return math.NaN()
	}
	return sorted[max(int(math.Ceil(part*float64(len(sorted)))), 1)-1]
}

// interval is a confidence interval.
type interval struct {
	Low  float64 `json:"low"`
	High float64 `json:"high"`
}

// medianInterval returns an interval that contains the true median with a confidence of at least 95%, or nil if there are
// fewer than six values. It assumes no distribution: the number of values below the true median is binomial.
func medianInterval(values []float64) *interval {
	const maxTail = 0.025
	sorted := slices.Sorted(slices.Values(values))
	n := len(sorted)
	var narrowest *interval
	// exactly and atMost are the probabilities that exactly and at most k values are below the true median.
	exactly := math.Pow(0.5, float64(n))
	atMost := exactly
	for k := 0; atMost <= maxTail && k < n/2; k++ {
		narrowest = &interval{Low: sorted[k], High: sorted[n-1-k]}
		exactly *= float64(n-k) / float64(k+1)
		atMost += exactly
	}
	return narrowest
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import "time"

// limitRate is how many calls a second a limited path takes.
const limitRate = 5

// The paths that take limitRate calls a second, and answer any further one with 429 and
// "Retry-After: 1". They count as receivers do.
const (
	// pathWindow counts anew with each second of its clock.
	pathWindow = "/limited-by-window"
	// pathSliding takes no more in any second, whenever that begins.
	pathSliding = "/limited-by-sliding-window"
	// pathBucket takes a token for each call, gets them evenly, and holds limitRate of them.
	pathBucket = "/limited-by-bucket"
)

// limit is what a limited path remembers.
type limiter struct {
	// full tells whether a call is one too many, by the times of those that were taken.
	isFull func(accepted []time.Time, now time.Time) bool
	// taken are the times of the calls that were taken, and keys theirs.
	accepted []time.Time
	keys     []string
	rejected int
}

// newLimits are the limited paths of a receiver.
func newLimiters() map[string]*limiter {
	return map[string]*limiter{pathWindow: {isFull: isWindowFull}, pathSliding: {isFull: isSlidingWindowFull}, pathBucket: {isFull: newTokenBucket()}}
}

// take tells whether a call with a key is taken.
func (l *limiter) allow(key string, now time.Time) bool {
	if l.isFull(l.accepted, now) {
		l.rejected++
		return false
	}
	l.accepted, l.keys = append(l.accepted, now), append(l.keys, key)
	return true
}

func isWindowFull(accepted []time.Time, now time.Time) bool {
	return len(accepted) >= limitRate && accepted[len(accepted)-limitRate].Unix() == now.Unix()
}

func isSlidingWindowFull(accepted []time.Time, now time.Time) bool {
	return len(accepted) >= limitRate && now.Sub(accepted[len(accepted)-limitRate]) < time.Second
}

func newTokenBucket() func([]time.Time, time.Time) bool {
	tokens, last := float64(limitRate), time.Time{}
	return func(_ []time.Time, now time.Time) bool {
		tokens = min(limitRate, tokens+now.Sub(last).Seconds()*limitRate)
		last = now
		if tokens < 1 {
			return true
		}
		tokens--
		return false
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import "time"

// limitRate is the number of requests per second that a rate-limited path accepts.
const limitRate = 5

// These paths accept limitRate requests per second and reject the rest with 429 and "Retry-After: 1". Each uses an algorithm
// that real receivers use.
const (
	// pathWindow uses a fixed one-second window.
	pathWindow = "/limited-by-window"
	// pathSliding uses a sliding one-second window.
	pathSliding = "/limited-by-sliding-window"
	// pathBucket uses a token bucket with a burst of limitRate.
	pathBucket = "/limited-by-bucket"
)

// limiter holds the state of a rate-limited path.
type limiter struct {
	// isFull reports whether another request would exceed the limit, given the times of the accepted ones.
	isFull func(accepted []time.Time, now time.Time) bool
	// accepted and keys hold the times and idempotency keys of the accepted requests.
	accepted []time.Time
	keys     []string
	rejected int
}

// newLimiters returns a receiver's limiters by path.
func newLimiters() map[string]*limiter {
	return map[string]*limiter{pathWindow: {isFull: isWindowFull}, pathSliding: {isFull: isSlidingWindowFull}, pathBucket: {isFull: newTokenBucket()}}
}

// allow records a request and reports whether it is within the limit.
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

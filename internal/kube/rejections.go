// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// maxMessageBytes is the length to which the API server's message is truncated.
const maxMessageBytes = 800

// Refusal records that the API server rejected a request, and when to retry it. The zero value means no rejection.
type Refusal struct {
	// Words is the API server's message.
	Words string
	// Until is the earliest time to retry.
	Until time.Time
}

// NewRefusal returns a Refusal with the truncated message of err.
func NewRefusal(err error, until time.Time) Refusal {
	message := err.Error()
	if len(message) > maxMessageBytes {
		message = strings.ToValidUTF8(message[:maxMessageBytes], "") + "…"
	}
	return Refusal{Words: message, Until: until}
}

// Stands reports whether it is too early to retry.
func (r Refusal) Stands(now time.Time) bool { return now.Before(r.Until) }

// Refusals tracks requests that the API server rejected. The operator stores the rejection message in a status. The
// message may differ on every attempt, and each status change would trigger another attempt. To avoid that loop, the
// request is not retried and the message is kept until the rejection expires. The zero value is ready to use and safe
// for concurrent use.
type Refusals struct {
	mu    sync.Mutex
	byKey map[types.NamespacedName]Refusal
}

// Note records a rejection that expires at until, and returns the message to store.
func (r *Refusals) Note(key types.NamespacedName, err error, until time.Time) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byKey == nil {
		r.byKey = map[types.NamespacedName]Refusal{}
	}
	for other, known := range r.byKey {
		if until.Sub(known.Until) > time.Hour { // Never retried, so the object has been deleted.
			delete(r.byKey, other)
		}
	}
	refusal := NewRefusal(err, until)
	r.byKey[key] = refusal
	return refusal.Words
}

// Standing returns the message and expiry time of the rejection for key. active is false if there is none or it has
// expired.
func (r *Refusals) Standing(key types.NamespacedName, now time.Time) (message string, until time.Time, active bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known, ok := r.byKey[key]
	if ok && !known.Stands(now) {
		delete(r.byKey, key)
		return "", time.Time{}, false
	}
	return known.Words, known.Until, ok
}

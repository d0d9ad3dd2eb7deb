// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// maxMessageBytes is how many bytes of the API server's message are kept.
const maxMessageBytes = 800

// Refusal says that the API server refused a request, and when to try it again. Its zero value
// refuses nothing.
type Refusal struct {
	// Words is the API server's message.
	Words string
	// Until is when the request may be tried again.
	Until time.Time
}

// NewRefusal returns a refusal with the message of an error.
func NewRefusal(err error, until time.Time) Refusal {
	message := err.Error()
	if len(message) > maxMessageBytes {
		message = strings.ToValidUTF8(message[:maxMessageBytes], "") + "…"
	}
	return Refusal{Words: message, Until: until}
}

// Stands tells whether it is too early to try the request again.
func (r Refusal) Stands(now time.Time) bool { return now.Before(r.Until) }

// Refusals remembers which requests the API server refused. The operator stores the API
// server's message in a status. That message may be different each time, each difference would
// be a change, and each change would cause the next try. So the request is not repeated, and
// the message stays, until the refusal ends. Its zero value is ready to use; it is safe for
// concurrent use.
type Refusals struct {
	mu    sync.Mutex
	byKey map[types.NamespacedName]Refusal
}

// Note remembers a refusal until a time, and returns the message to store.
func (r *Refusals) Note(key types.NamespacedName, err error, until time.Time) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byKey == nil {
		r.byKey = map[types.NamespacedName]Refusal{}
	}
	for other, known := range r.byKey {
		if until.Sub(known.Until) > time.Hour { // It was not asked for again, so the object is gone.
			delete(r.byKey, other)
		}
	}
	refusal := NewRefusal(err, until)
	r.byKey[key] = refusal
	return refusal.Words
}

// Standing returns the message of a refusal and the time at which it ends. stands is false if
// there is none.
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

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"
	"strings"

	"golang.org/x/time/rate"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
)

// maxNoteBytes is the longest note of an Event, in bytes. The API server refuses an Event with a
// longer one.
const maxNoteBytes = 1024

const (
	// normalEventRate is how many Normal Events one Recorder writes per second in the long run,
	// and normalEventBurst how many in a burst. To the API server, an Event costs as much as the
	// write that it is about, and it says nothing that is not in the status.
	normalEventRate  = 5
	normalEventBurst = 50
)

// Recorder records Events. It shortens notes that are too long.
type Recorder struct {
	// Events takes the Events.
	Events events.EventRecorder
	// Limiter limits the rate of Normal Events; those above it are dropped. Warnings are never
	// dropped. nil means no limit.
	Limiter *rate.Limiter
}

// NewRecorder returns a Recorder that limits the rate of Normal Events.
func NewRecorder(recorder events.EventRecorder) Recorder {
	return Recorder{Events: recorder, Limiter: rate.NewLimiter(normalEventRate, normalEventBurst)}
}

// Eventf records an Event; see events.EventRecorder.
func (r Recorder) Eventf(regarding, related runtime.Object, eventtype, reason, action, note string, args ...any) {
	if eventtype == corev1.EventTypeNormal && r.Limiter != nil && !r.Limiter.Allow() {
		return
	}
	text := fmt.Sprintf(note, args...)
	if len(text) > maxNoteBytes {
		text = strings.ToValidUTF8(text[:maxNoteBytes-len("…")], "") + "…"
	}
	r.Events.Eventf(regarding, related, eventtype, reason, action, "%s", text)
}

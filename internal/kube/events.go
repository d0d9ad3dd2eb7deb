// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"

	"golang.org/x/time/rate"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// maxNoteBytes is the API server's size limit for the note of an Event.
const maxNoteBytes = 1024

const (
	// normalEventRate (per second) and normalEventBurst limit the Normal Events of one Recorder. An Event costs the API
	// server as much as the write it describes, and only repeats what the status shows.
	normalEventRate  = 5
	normalEventBurst = 50
)

// Recorder records Events and truncates notes that are too long.
type Recorder struct {
	// Events is the underlying recorder.
	Events events.EventRecorder
	// Limiter rate-limits Normal Events; excess ones are dropped. Warnings are never dropped. Nil means no limit.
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
	text := apiutil.ShortenBytes(fmt.Sprintf(note, args...), maxNoteBytes)
	r.Events.Eventf(regarding, related, eventtype, reason, action, "%s", text)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"sync"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/types"
)

// Event reasons and actions that do not come from a condition.
const (
	reasonDateGone       = "DateGone"
	reasonItemAdopted    = "ItemAdopted"
	reasonItemFailed     = "WorkItemFailed"
	reasonSourceNotFound = "SourceNotFound"
	actionCancel         = "Cancel"
	actionReconcile      = "Reconcile"
)

const (
	// warningInterval is the default lifetime of an Event.
	warningInterval = time.Hour
	// One configuration error can fail thousands of objects. Warnings above this rate are postponed.
	warningsPerSecond = 5
	warningBurst      = 300
	warningPostponed  = time.Minute
)

// warnings limits the Warning Events about objects: one when a problem appears or changes, and another whenever
// that one expires.
type warnings struct {
	limiter *rate.Limiter

	mu   sync.Mutex
	last map[types.NamespacedName]warning
}

type warning struct {
	message string
	expiry  time.Time
}

func newWarnings() *warnings {
	return &warnings{limiter: rate.NewLimiter(warningsPerSecond, warningBurst), last: map[types.NamespacedName]warning{}}
}

// shouldEmit reports whether a Warning for a request is due now, and when to check again.
func (w *warnings) shouldEmit(request types.NamespacedName, message string, now time.Time) (isDue bool, recheck time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if last := w.last[request]; last.message == message && now.Before(last.expiry) {
		return false, last.expiry.Sub(now)
	}
	if !w.limiter.AllowN(now, 1) {
		return false, warningPostponed
	}
	w.last[request] = warning{message: message, expiry: now.Add(warningInterval)}
	return true, warningInterval
}

func (w *warnings) forgetRequest(request types.NamespacedName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.last, request)
}

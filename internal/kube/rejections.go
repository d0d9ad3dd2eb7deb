// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"errors"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
)

// maxMessageBytes is the length to which the API server's message is truncated.
const maxMessageBytes = 800

// Rejection records that the API server rejected a request, and when to retry it. The zero value means no rejection.
type Rejection struct {
	// Message is the API server's message.
	Message string
	// Until is the earliest time to retry.
	Until time.Time
}

// NewRejection returns a Rejection with the truncated message of err.
func NewRejection(err error, until time.Time) Rejection {
	message := err.Error()
	if len(message) > maxMessageBytes {
		message = strings.ToValidUTF8(message[:maxMessageBytes], "") + "…"
	}
	return Rejection{Message: message, Until: until}
}

// IsActive reports whether it is too early to retry.
func (r Rejection) IsActive(now time.Time) bool { return now.Before(r.Until) }

// Rejections tracks requests that the API server rejected. The operator stores the rejection message in a status. The
// message may differ on every attempt, and each status change would trigger another attempt. To avoid that loop, the
// request is not retried and the message is kept until the rejection expires. The zero value is ready to use and safe
// for concurrent use.
type Rejections struct {
	mu    sync.Mutex
	byKey map[types.NamespacedName]Rejection
}

// Record records a rejection that expires at until, and returns the message to store.
func (r *Rejections) Record(key types.NamespacedName, err error, until time.Time) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byKey == nil {
		r.byKey = map[types.NamespacedName]Rejection{}
	}
	maps.DeleteFunc(r.byKey, func(_ types.NamespacedName, known Rejection) bool {
		return until.Sub(known.Until) > time.Hour // Never retried, so the object has been deleted.
	})
	rejection := NewRejection(err, until)
	r.byKey[key] = rejection
	return rejection.Message
}

// Lookup returns the message and expiry time of the rejection for key. active is false if there is none or it has
// expired.
func (r *Rejections) Lookup(key types.NamespacedName, now time.Time) (message string, until time.Time, active bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known, ok := r.byKey[key]
	if ok && !known.IsActive(now) {
		delete(r.byKey, key)
		return "", time.Time{}, false
	}
	return known.Message, known.Until, ok
}

// IsPermanentRejection reports whether the API server rejected a request for a reason that persists until the cluster changes, such
// as a quota, an admission policy, RBAC or a terminating namespace. Retrying such a request immediately does not help.
func IsPermanentRejection(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return false
	}
	code := status.Status().Code
	switch code {
	case http.StatusUnauthorized, http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return false
	case http.StatusNotFound:
		return !IsUnserved(err)
	}
	return code >= http.StatusBadRequest && code < http.StatusInternalServerError
}

// IsRejection reports whether a request certainly had no effect, for a reason that users need to see: a permanent rejection,
// or a server error from admission.
func IsRejection(err error) bool {
	if IsPermanentRejection(err) {
		return true
	}
	if !apierrors.IsInternalError(err) {
		return false
	}
	return conditions.IsWebhookFailure(err.Error()) || conditions.IsPolicyDenial(err.Error())
}

// IsQuotaExceeded reports whether a ResourceQuota has rejected a creation. Quotas, RBAC and admission share their status code.
func IsQuotaExceeded(err error) bool { return strings.Contains(err.Error(), "exceeded quota") }

// webhookRetry is short because a webhook often fails only while its pods restart.
const webhookRetry = 5 * time.Second

// ChooseRetryDelay returns how long to wait after an error for which IsRejection is true.
func ChooseRetryDelay(err error, ifPermanent time.Duration) time.Duration {
	if IsPermanentRejection(err) {
		return ifPermanent
	}
	return webhookRetry
}

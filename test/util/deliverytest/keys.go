// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import (
	"crypto/sha256"
	"net/http"
	"strings"

	"github.com/dunglas/httpsfv"
)

// entry is the stored state of one idempotency key.
type entry struct {
	fingerprint [sha256.Size]byte
	finished    bool
	status      int
	body        string
}

// keyStore holds an endpoint's idempotency keys. It is guarded by the endpoint's mutex.
type keyStore struct {
	dialect Dialect
	entries map[string]*entry
}

// admission is the key store's decision on a request: execute it, or respond with status and body without running the
// script.
type admission struct {
	execute  bool
	replayed bool
	status   int
	body     string
}

// admit looks up the request's key and reserves it if the request is to be executed.
func (s *keyStore) admit(call *Call) admission {
	if s.dialect == None {
		return admission{execute: true}
	}
	key, ok := s.keyOf(call)
	if !ok {
		return admission{status: http.StatusBadRequest, body: "an idempotency key is required"}
	}
	fingerprint := sha256.Sum256(call.Body)
	known := s.entries[key]
	if known == nil {
		s.entries[key] = &entry{fingerprint: fingerprint}
		return admission{execute: true}
	}
	// Check for a payload mismatch before reporting "in progress". Otherwise the client would wait for a request that
	// is not its own.
	if conflict := s.conflictStatus(); conflict != 0 && known.fingerprint != fingerprint {
		return admission{status: conflict, body: "the idempotency key was used with another payload"}
	}
	if !known.finished {
		return admission{status: http.StatusConflict, body: "a call with this idempotency key is in progress"}
	}
	return admission{replayed: true, status: known.status, body: known.body}
}

// recordResult records the result of an executed request.
func (s *keyStore) recordResult(call *Call, response Response) {
	key, ok := s.keyOf(call)
	known := s.entries[key]
	if !ok || known == nil {
		return
	}
	status := response.status()
	switch {
	case s.dialect == Raw && status != 0 && wasExecuted(response):
		known.finished, known.status, known.body = true, status, response.Body
	case response.hasEffect() && isSuccess(status):
		known.finished, known.status, known.body = true, status, response.Body
	case response.hasEffect():
		// The side effect happened even though the response was lost or was an error, so store a success.
		known.finished, known.status = true, http.StatusOK
	default:
		delete(s.entries, key)
	}
}

// abandon releases the key of a request that ended without a side effect or a response.
func (s *keyStore) abandon(call *Call) {
	if key, ok := s.keyOf(call); ok && s.dialect != None {
		delete(s.entries, key)
	}
}

// keyOf returns the request's key if it is present in the format that the dialect requires.
func (s *keyStore) keyOf(call *Call) (string, bool) {
	switch s.dialect {
	case IETF:
		return unquote(call.WireKey)
	case Raw:
		return call.WireKey, call.WireKey != ""
	case SilentReplay:
		return call.Key, call.Key != ""
	case None:
	}
	return "", false
}

// conflictStatus returns the status for a key that is reused with a different payload, or 0 if the dialect does not
// compare payloads.
func (s *keyStore) conflictStatus() int {
	switch s.dialect {
	case IETF:
		return http.StatusUnprocessableEntity
	case Raw:
		return http.StatusBadRequest
	case SilentReplay, None:
	}
	return 0
}

// wasExecuted reports whether a Raw server started executing the request. A 4xx or 503 without a side effect means
// that it did not.
func wasExecuted(response Response) bool {
	if response.Effect {
		return true
	}
	status := response.status()
	isClientError := status >= 400 && status <= 499
	return !isClientError && status != http.StatusServiceUnavailable
}

// unquote parses a structured-field string (RFC 9651 section 3.3.3).
func unquote(wire string) (string, bool) {
	item, err := httpsfv.UnmarshalItem([]string{wire})
	if err != nil {
		return "", false
	}
	key, ok := item.Value.(string)
	return key, ok && key != ""
}

// extractKey returns the idempotency key from whichever header the client used.
func extractKey(header http.Header) string {
	if id := header.Get("Webhook-Id"); id != "" {
		return id
	}
	return strings.Trim(header.Get("Idempotency-Key"), `"`)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
)

// A provider's Secrets are polled only while a notification waits for its next attempt.
func TestRetrying(t *testing.T) {
	t.Parallel()
	p, provider := providerstate.NewStore(), hook().Signed("s", "whsec").Obj()
	p.AddRetry(provider)
	p.AddRetry(provider)
	if len(p.Changes()) != 1 {
		t.Errorf("the provider reconciler is told %d times, want once", len(p.Changes()))
	}
	p.EndRetry(provider.UID)
	if !p.HasRetries(provider.UID) {
		t.Error("one still waits")
	}
	p.EndRetry(provider.UID)
	p.EndRetry(provider.UID)
	if p.HasRetries(provider.UID) {
		t.Error("none waits any more")
	}
}

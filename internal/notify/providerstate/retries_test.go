// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providerstate_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// A provider's Secrets are polled only while an outbox waits for its next attempt.
func TestRetrying(t *testing.T) {
	t.Parallel()
	store := providerstate.NewStore()
	provider, other := wrappers.MakeProvider("one", "ops").Obj(), wrappers.MakeProvider("other", "ops").Obj()
	first, second := types.NamespacedName{Namespace: "ops", Name: "first"}, types.NamespacedName{Namespace: "ops", Name: "second"}
	store.SetRetrying(first, provider)
	store.SetRetrying(first, provider)
	store.SetRetrying(second, provider)
	if n := len(store.Changes()); n != 1 {
		t.Errorf("the provider was enqueued %d times, want once", n)
	}
	store.SetRetrying(first, nil)
	if !store.HasRetries(provider.UID) || store.HasRetries(other.UID) {
		t.Error("want retries only at the provider of the second outbox")
	}
	store.SetRetrying(second, other)
	if store.HasRetries(provider.UID) || !store.HasRetries(other.UID) {
		t.Error("want retries only at the outbox's new provider")
	}
	store.SetRetrying(second, nil)
	if store.HasRetries(other.UID) {
		t.Error("want no retries after the last outbox stopped waiting")
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
)

func TestParseResolveAcceptsOnlyAResolve(t *testing.T) {
	t.Parallel()
	const resolve = `{"event_action":"resolve","dedup_key":"k"}` // Stored outboxes have these bytes.
	for body, want := range map[string]string{
		resolve: "k",
		`{"event_action":"trigger","dedup_key":"k"}`:                   "",
		`{"event_action":"resolve","dedup_key":"k","routing_key":"x"}`: "",
		"not JSON": "",
	} {
		if got := provider.ParseResolve(outboxWith(v1alpha1.Payload{Format: v1alpha1.ProviderPagerDuty, Body: body})); got != want {
			t.Errorf("%s resolves %q, want %q", body, got, want)
		}
	}
	if got := provider.ParseResolve(outboxWith(v1alpha1.Payload{Format: v1alpha1.ProviderWebhook, Body: resolve})); got != "" {
		t.Errorf("a webhook payload resolves %q", got)
	}
}

func outboxWith(payload v1alpha1.Payload) *v1alpha1.NotificationOutbox {
	return &v1alpha1.NotificationOutbox{Spec: v1alpha1.NotificationOutboxSpec{Payload: payload}}
}

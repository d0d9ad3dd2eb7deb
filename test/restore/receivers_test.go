// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package restore

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// receivers are the services that both clusters notify.
type receivers struct {
	// webhooks holds the receivers of the providers hook and paused.
	webhooks []*deliverytest.Endpoint
	pager    *deliverytest.Endpoint
}

// createProviders creates the webhooks hook and paused, of which the second is suspended, and the PagerDuty service pager.
func createProviders(c *cluster) receivers {
	c.T.Helper()
	accepted := deliverytest.Response{Status: http.StatusAccepted, Body: `{"status":"success"}`}
	c.Create(c.NewProvider("pager", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderPagerDuty, nil
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{
			RoutingKeyFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "pager", Key: "key"}},
			URL:            c.Gateway.URL("/pager"),
		}
	}))
	return receivers{
		webhooks: []*deliverytest.Endpoint{c.Provider("hook", nil), c.Provider("paused", nil, wrappers.Suspended)},
		pager:    c.Endpoint("pager", deliverytest.None, deliverytest.Always(accepted)),
	}
}

func createRoutingKey(c *cluster) {
	c.T.Helper()
	c.Create(&corev1.Secret{
		Namespace: namespace, Name: "pager", StringData: map[string]string{"key": "r0uting"},
	})
}

// listWebhookEvents returns the item and the type of each event that the webhooks received, sorted.
func (r receivers) listWebhookEvents() []string {
	var events []string
	for _, endpoint := range r.webhooks {
		for _, call := range endpoint.Calls() {
			var event struct {
				Subject string `json:"subject"`
				Type    string `json:"type"`
			}
			_ = json.Unmarshal(call.Body, &event) // An invalid body shows as an unexpected event.
			events = append(events, event.Subject+" "+event.Type)
		}
	}
	slices.Sort(events)
	return events
}

// checkIncidents returns an error unless PagerDuty received this many triggers and has this many open incidents.
func (r receivers) checkIncidents(wantTriggers, wantOpen int) error {
	triggers, open := 0, map[string]bool{}
	for _, call := range r.pager.Calls() {
		var event struct {
			Action string `json:"event_action"`
			Key    string `json:"dedup_key"`
		}
		if err := json.Unmarshal(call.Body, &event); err != nil {
			return fmt.Errorf("decoding an event: %w", err)
		}
		switch event.Action {
		case "trigger":
			triggers++
			open[event.Key] = true
		case "resolve":
			delete(open, event.Key)
		}
	}
	if triggers != wantTriggers || len(open) != wantOpen {
		return fmt.Errorf("got %d triggers and the open incidents %v, want %d and %d",
			triggers, slices.Sorted(maps.Keys(open)), wantTriggers, wantOpen)
	}
	return nil
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestFormatSelectsMediaType(t *testing.T) {
	t.Parallel()
	endpoint := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint("/hook", deliverytest.None, nil)
	p := wrappers.MakeProvider("hook", "ops").Obj()
	p.Spec.Webhook.URL = endpoint.URL()
	network := delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)}
	for format, want := range map[v1alpha1.WebhookFormat]string{
		"":                         "application/cloudevents+json; charset=utf-8",
		v1alpha1.FormatCloudEvents: "application/cloudevents+json; charset=utf-8",
		v1alpha1.FormatJSON:        "application/json",
	} {
		p.Spec.Webhook.Format = format
		sender, err := webhook.Type{}.Open(p, nil, network)
		if err != nil {
			t.Fatal(err)
		}
		sender.Send(t.Context(), newMessage())
		sender.Close()
		calls := endpoint.Calls()
		if got := calls[len(calls)-1].Header.Get("Content-Type"); got != want {
			t.Errorf("format %q: %q, want %q", format, got, want)
		}
	}
}

// A stored media type would keep a corrected format from applying to a pending notification.
func TestNoEventStoresItsMediaType(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("hook", "ops").Obj()
	for _, eventType := range []string{
		message.TypeOverdue, message.TypeEscalated, message.TypeReminder, message.TypeRepeated, message.TypeAcknowledged, message.TypeCleared,
	} {
		if _, contentType := (webhook.Type{}).Render(p, message.Event{Type: eventType}); contentType != "" {
			t.Errorf("%s is stored as %q, want no media type", eventType, contentType)
		}
	}
}

func TestBodyIsEventWithinSizeLimit(t *testing.T) {
	t.Parallel()
	event := message.Event{Data: message.Data{Title: "Renew", Description: "It expires."}}
	if got, contentType := (webhook.Type{}).Render(nil, event); got != event.JSON() || contentType != "" {
		t.Errorf("got %q %s, want %s", contentType, got, event.JSON())
	}
	event.Data.Description = strings.Repeat("\u2028", 4096)
	if got, _ := (webhook.Type{}).Render(nil, event); len(got) > 20000 || len(got) < 20000-16 {
		t.Errorf("%d bytes, want just under 20000", len(got))
	}
}

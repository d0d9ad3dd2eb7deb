// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
)

func TestKeyIsSentInTheURL(t *testing.T) {
	t.Parallel()
	const (
		key  = "work-item:u:status:Overdue:1:platform/pager"
		uuid = "50cf7ca4-cd87-5393-9da9-88438c4a4cf7" // From Python's uuid.uuid5(uuid.NAMESPACE_URL, key).
	)
	for name, tc := range map[string]struct {
		cfg          webhook.Config
		url, wantURL string
	}{
		"query":              {webhook.Config{KeyParameter: "id"}, "/a", "/a?id=work-item%3Au%3Astatus%3AOverdue%3A1%3Aplatform%2Fpager"},
		"other parameters":   {webhook.Config{KeyParameter: "id", Dialect: webhook.UUID}, "/a?z=%3d&b", "/a?z=%3d&b&id=" + uuid},
		"fixed value":        {webhook.Config{KeyParameter: "id", Dialect: webhook.UUID}, "/a?id=1&idx=2", "/a?idx=2&id=" + uuid},
		"path":               {webhook.Config{HasKeyInPath: true}, "/a%2Fb?q=1", "/a%2Fb/work-item:u:status:Overdue:1:platform%2Fpager?q=1"},
		"trailing slash":     {webhook.Config{HasKeyInPath: true, Dialect: webhook.UUID}, "/a/", "/a/" + uuid},
		"empty path":         {webhook.Config{HasKeyInPath: true, Dialect: webhook.UUID}, "", "/" + uuid},
		"only in the header": {webhook.Config{Dialect: webhook.UUID}, "/a//b?&", "/a//b?&"},
	} {
		tc.cfg.URL = "https://example.com" + tc.url
		sender := newSender(t, tc.cfg)
		for range 2 { // The first request must not change the sender's URL.
			got, err := sender.Preview(delivery.Message{Key: key, Body: []byte("{}")})
			if want := "POST https://example.com" + tc.wantURL + " HTTP/1.1\n"; err != nil || !strings.HasPrefix(got, want) {
				t.Errorf("%s: got %q, %v, want it to start with %q", name, got, err, want)
			}
			if strings.Contains(got, "Idempotency-Key: "+uuid) != (tc.cfg.Dialect == webhook.UUID) || !strings.Contains(got, "Webhook-Id: "+key) {
				t.Errorf("%s: the headers are wrong in %q", name, got)
			}
		}
	}
}

func TestSecretURLIsRedactedAroundTheKey(t *testing.T) {
	t.Parallel()
	sender := newSender(t, webhook.Config{URL: "https://example.com/s3c?t=t0k&id=1", URLIsSecret: true, KeyParameter: "id", HasKeyInPath: true})
	got, err := sender.Preview(delivery.Message{Key: "key", Body: []byte("{}")})
	if err != nil || strings.Contains(got, "s3c") || strings.Contains(got, "t0k") || !strings.Contains(got, "id=key") {
		t.Errorf("got %q, %v", got, err)
	}
}

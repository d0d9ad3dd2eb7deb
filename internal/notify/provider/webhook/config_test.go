// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
)

func newSigningKey(bytes int) string {
	return "whsec_" + base64.StdEncoding.EncodeToString([]byte(strings.Repeat("k", bytes)))
}

func TestParseSigningKeys(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		value string
		want  []string // nil: an error
	}{
		"one":                    {key1, []string{key1}},
		"one in a file":          {"\n " + key1 + "\r\n", []string{key1}},
		"two":                    {key1 + " " + key2, []string{key1, key2}},
		"two lines":              {key1 + "\n" + key2 + "\n", []string{key1, key2}},
		"the shortest":           {newSigningKey(24), []string{newSigningKey(24)}},
		"the longest":            {newSigningKey(64), []string{newSigningKey(64)}},
		"too short":              {newSigningKey(23), nil},
		"too long":               {newSigningKey(65), nil},
		"none":                   {"", nil},
		"blank":                  {" \n", nil},
		"three":                  {key1 + " " + key2 + " " + key1, nil},
		"no prefix":              {strings.TrimPrefix(key1, "whsec_"), nil},
		"another prefix":         {strings.Replace(key1, "whsec_", "whsk_", 1), nil},
		"the prefix alone":       {"whsec_", nil},
		"not base64":             {"whsec_hunter22!hunter22!hunter22!hunter22", nil},
		"missing base64 padding": {strings.TrimRight(key2, "="), nil},
		"the second is wrong":    {key1 + " hunter22", nil},
		"separated by a comma":   {key1 + "," + key2, nil},
	}
	for name, tc := range cases {
		got, err := webhook.ParseSigningKeys(tc.value)
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		if (err != nil) != (tc.want == nil) {
			t.Errorf("%s: error %v", name, err)
		}
		if err == nil {
			continue
		}
		for field := range strings.FieldsSeq(tc.value) {
			if field != "whsec_" && strings.Contains(err.Error(), field) {
				t.Errorf("%s: the error leaks the value: %v", name, err)
			}
		}
	}
}

func FuzzParseSigningKeys(f *testing.F) {
	f.Add(key1)
	f.Add(key1 + "\n" + key2)
	f.Add("whsec_ whsec_a")
	f.Fuzz(func(t *testing.T, value string) {
		keys, err := webhook.ParseSigningKeys(value)
		if (err == nil) != (len(keys) == 1 || len(keys) == 2) {
			t.Fatalf("%d keys and error %v", len(keys), err)
		}
		if err != nil {
			return
		}
		if _, err := webhook.New(webhook.Config{URL: "https://example.com/", SigningKeys: keys}); err != nil {
			t.Errorf("keys were parsed, but cannot be used: %v", err)
		}
	})
}

func TestNewRejectsInvalidConfig(t *testing.T) {
	t.Parallel()
	const hidden = "hunter22"
	header := func(name, value string) webhook.Config {
		return webhook.Config{URL: "https://example.com/", Headers: []webhook.Header{{Name: name, Value: value, Secret: true}}}
	}
	cases := map[string]struct {
		cfg     webhook.Config
		wantErr string
	}{
		"no URL":                       {webhook.Config{}, "URL"},
		"a relative URL":               {webhook.Config{URL: "/hunter22"}, "must be http or https"},
		"another scheme":               {webhook.Config{URL: "file:///hunter22"}, "must be http or https"},
		"no host":                      {webhook.Config{URL: "https:///hunter22"}, "no host"},
		"only a port":                  {webhook.Config{URL: "https://:443/hunter22"}, "no host"},
		"opaque":                       {webhook.Config{URL: "https:hunter22"}, "no host"},
		"a broken escape":              {webhook.Config{URL: "https://example.com/%zzhunter22"}, "cannot be parsed"},
		"a broken port":                {webhook.Config{URL: "https://example.com:hunter22/"}, "cannot be parsed"},
		"a port out of range":          {webhook.Config{URL: "https://example.com:65536/hunter22"}, "port"},
		"unescaped # in the password":  {webhook.Config{URL: "https://user:hunter22#@example.com/"}, "cannot be parsed"},
		"a control character":          {webhook.Config{URL: "https://example.com/\x00hunter22"}, "cannot be parsed"},
		"unknown dialect":              {webhook.Config{URL: "https://example.com/", Dialect: "Other"}, `"Other"`},
		"a bundle without a CA":        {webhook.Config{URL: "https://example.com/", CABundle: []byte(hidden)}, "CA bundle"},
		"invalid signing key":          {webhook.Config{URL: "https://example.com/", SigningKeys: []string{hidden}}, "signing key"},
		"three signing keys":           {webhook.Config{URL: "https://example.com/", SigningKeys: []string{key1, key2, key1}}, "signing keys"},
		"two keys in one":              {webhook.Config{URL: "https://example.com/", SigningKeys: []string{key1, key1 + " " + key2}}, "signing keys"},
		"a broken user agent":          {webhook.Config{URL: "https://example.com/", Network: delivery.Network{UserAgent: "a\nhunter22"}}, "user agent"},
		"a broken content type":        {webhook.Config{URL: "https://example.com/", ContentType: "a\nhunter22"}, "content type"},
		"reserved Idempotency-Key":     {header("idempotency-key", hidden), "Idempotency-Key"},
		"reserved X-Idempotency-Key":   {header("X-IDEMPOTENCY-KEY", hidden), "X-Idempotency-Key"},
		"reserved Webhook-Id":          {header("webhook-id", hidden), "Webhook-Id"},
		"reserved Webhook-Timestamp":   {header("Webhook-Timestamp", hidden), "Webhook-Timestamp"},
		"reserved Webhook-Signature":   {header("webhook-signature", hidden), "Webhook-Signature"},
		"reserved Content-Type":        {header("content-type", hidden), "Content-Type"},
		"reserved Content-Encoding":    {header("Content-Encoding", hidden), "Content-Encoding"},
		"reserved Content-Length":      {header("Content-Length", "1"), "Content-Length"},
		"reserved Host":                {header("host", hidden), "Host"},
		"reserved Proxy-Authorization": {header("Proxy-Authorization", hidden), "Proxy-Authorization"},
		"reserved Connection":          {header("Connection", "close"), "Connection"},
		"reserved Transfer-Encoding":   {header("transfer-encoding", "chunked"), "Transfer-Encoding"},
		"reserved Upgrade":             {header("Upgrade", "websocket"), "Upgrade"},
		"reserved Expect":              {header("Expect", "100-continue"), "Expect"},
		"reserved Trailer":             {header("Trailer", "X-A"), "Trailer"},
		"no header name":               {header("", hidden), `""`},
		"a broken header name":         {header("X Team", hidden), `"X Team"`},
		"a pseudo-header":              {header(":authority", hidden), `":authority"`},
		"a broken header value":        {header("X-Team", "a\r\nX-Other: hunter22"), "X-Team"},
		"credentials given twice":      {webhook.Config{URL: "https://user:hunter22@example.com/", Headers: []webhook.Header{{Name: "Authorization", Value: "Bearer hunter22"}}}, "Authorization"},
		"OAuth2 and a password":        {webhook.Config{URL: "https://user:hunter22@example.com/", OAuth2: &oauth.Config{}}, "cannot be combined"},
		"two Authorization headers":    {webhook.Config{URL: "https://example.com/", Headers: []webhook.Header{{Name: "Authorization", Value: "a"}, {Name: "authorization", Value: hidden}}}, "Authorization"},
	}
	for name, tc := range cases {
		tc.cfg.URLIsSecret = true
		sender, err := webhook.New(tc.cfg)
		if err == nil || sender != nil {
			t.Errorf("%s: accepted", name)
			continue
		}
		if !strings.Contains(err.Error(), tc.wantErr) {
			t.Errorf("%s: the error does not contain %q: %v", name, tc.wantErr, err)
		}
		if strings.Contains(err.Error(), hidden) || strings.Contains(err.Error(), "example.com") {
			t.Errorf("%s: the error leaks a secret or the host: %v", name, err)
		}
	}
}

func TestNewAcceptsValidConfig(t *testing.T) {
	t.Parallel()
	for _, url := range []string{
		"https://example.com", "HTTPS://EXAMPLE.COM/a", " https://example.com/a\n", "http://svc.ns.svc.cluster.local:8080/hook?a=b#c",
		"https://[2001:db8::1]:8443/", "https://bücher.example/", "https://user:pass@example.com/",
	} {
		if _, err := webhook.New(webhook.Config{URL: url}); err != nil {
			t.Errorf("%q: %v", url, err)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package options_test

import (
	"strings"
	"testing"
)

func TestProxyFlags(t *testing.T) {
	t.Parallel()
	o, err := parseFlags("--provider-proxy=http://team:hunter%3222@proxy.example.com:3128", "--provider-no-proxy=.corp.example.com,10.0.0.0/8")
	if err != nil {
		t.Fatal(err)
	}
	if o.Proxy.URL != "http://team:hunter%3222@proxy.example.com:3128" || o.Proxy.Exceptions != ".corp.example.com,10.0.0.0/8" {
		t.Errorf("got %+v", o.Proxy)
	}
	if o.Proxy.Parsed == nil {
		t.Error("the parsed proxy is not set")
	}
	for wantErr, args := range map[string][]string{
		"--provider-proxy: the proxy URL must use http://":     {"--provider-proxy=socks5://team:hunter2222@proxy.example.com"},
		"--provider-proxy: the proxy URL cannot be parsed":     {"--provider-proxy=http://team:hunter2222%@proxy.example.com"},
		"--provider-no-proxy requires --provider-proxy":        {"--provider-no-proxy=.corp.example.com"},
		"--provider-proxy: the proxy URL must use http:// and": {"--provider-proxy=proxy.example.com:3128"},
	} {
		_, err := parseFlags(args...)
		if err == nil || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("%v: %v, want %q", args, err, wantErr)
		}
		if err != nil && strings.Contains(err.Error(), "hunter2222") {
			t.Errorf("%v leaks the password", err)
		}
	}
}

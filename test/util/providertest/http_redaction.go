// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

const (
	credential = "cr3dential+of/THE=provider" // A fake one, which the tests search for.
	urlToken   = "T0KEN-1n-the-path"
)

// checkText fails the test if a result's message is unprintable or contains a secret.
func checkText(t *testing.T, what string, got outcome.Result, secrets ...string) {
	t.Helper()
	checkResult(t, what, got, got)
	if !utf8.ValidString(got.Message) || strings.ContainsFunc(got.Message, unicode.IsControl) {
		t.Errorf("%s: unprintable message: %q", what, got.Message)
	}
	text := strings.ToLower(got.Reason + " " + got.Message)
	for _, secret := range secrets {
		for _, form := range []string{
			secret, url.QueryEscape(secret), url.PathEscape(secret),
			base64.StdEncoding.EncodeToString([]byte(secret)), base64.URLEncoding.EncodeToString([]byte(secret)),
		} {
			if strings.Contains(text, strings.ToLower(form)) {
				t.Errorf("%s: %q leaks a secret", what, got.Message)
			}
		}
	}
}

func (s suite) testLongResponse(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	for name, body := range map[string]string{
		"text":     strings.Repeat("no! ", 1<<18),
		"controls": strings.Repeat("\x00\x1b[31m\r\n", 1<<16),
		"UTF-8":    "x" + strings.Repeat("🎉", 1<<14),
		"binary":   strings.Repeat("\xff\xfe\x80", 1<<16),
	} {
		for _, status := range []int{200, 400, 500} {
			endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.Always(deliverytest.Response{Status: status, Body: body}))
			got := s.newSender(t, server, endpoint).Send(timeoutContext(t), newMessage("long"))
			checkResult(t, name, got, s.HTTP.expectedResult(status, body))
			checkText(t, name, got)
		}
	}
}

// testEndlessResponse cancels the context after the server has sent the headers. The client may not have received them
// yet, so the result can be Accepted or Ambiguous.
func (s suite) testEndlessResponse(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	endpoint := server.Endpoint("/hook", deliverytest.None, deliverytest.Always(deliverytest.Response{Body: "and", HoldBody: make(chan struct{})}))
	sender := s.newSender(t, server, endpoint)
	ctx, cancel := context.WithCancel(timeoutContext(t))
	result := make(chan outcome.Result, 1)
	go func() { result <- sender.Send(ctx, newMessage("endless")) }()
	hasResponded := func(calls []deliverytest.Call) bool { return len(calls) == 1 && calls[0].Status != 0 }
	if err := endpoint.WaitFor(timeoutContext(t), hasResponded); err != nil {
		t.Fatal(err)
	}
	cancel()
	if got := <-result; got.Class != outcome.Accepted && got.Class != outcome.Ambiguous {
		t.Errorf("got %+v", got)
	}
}

// buildEchoBodies returns response bodies that echo parts of the request, as real receivers do.
func buildEchoBodies(call deliverytest.Call, self string) map[string]string {
	authorization := call.Header.Get("Authorization")
	inJSON, _ := json.Marshal(map[string]any{"headers": call.Header, "url": self})
	return map[string]string{
		"header":         "bad token " + authorization,
		"headers":        fmt.Sprint(call.Header),
		"JSON":           string(inJSON),
		"PHP-style JSON": strings.ReplaceAll(string(inJSON), "/", `\/`),
		"URL":            "no route for POST " + self,
		"body":           string(call.Body),
		"path":           call.Path + "?" + call.Query,
		"query":          url.QueryEscape(self) + " " + url.QueryEscape(authorization),
		"base64":         base64.StdEncoding.EncodeToString([]byte(authorization + " " + self)),
		"late":           strings.Repeat("x", 1000) + authorization + self,
		"split":          strings.Join(strings.Split(authorization+self, ""), "\x00"),
	}
}

func (s suite) testSecretsInResponses(t *testing.T) {
	t.Parallel()
	server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
	path := "/services/" + urlToken
	self := server.URL() + path + "?key=" + url.QueryEscape(urlToken)
	endpoint := server.Endpoint(path, deliverytest.None, nil)
	sender := s.New(t, Target{URL: self, URLIsSecret: true, Credential: credential})
	for name := range buildEchoBodies(deliverytest.Call{}, "") {
		for _, status := range []int{200, 302, 400, 401, 500, 503} {
			endpoint.SetScript(func(call deliverytest.Call) deliverytest.Response {
				text := buildEchoBodies(call, self)[name]
				header := http.Header{"Location": {self}, "Retry-After": {call.Header.Get("Authorization")}, "X-Echo": {self}}
				return deliverytest.Response{Status: status, Body: text, Header: header}
			})
			got := sender.Send(timeoutContext(t), newMessage("secret"))
			checkResult(t, name, got, s.HTTP.expectedResult(status, "an echo"))
			checkText(t, name, got, credential, urlToken, self, strings.TrimPrefix(server.URL(), "http://"))
		}
	}
	if s.HTTP.Credential == nil {
		return
	}
	for _, call := range endpoint.Calls() {
		if place := s.HTTP.Credential(call); !strings.Contains(place, credential) {
			t.Errorf("the credential is not sent: %q", place)
		}
	}
}

func (s suite) testSecretsInErrors(t *testing.T) {
	t.Parallel()
	closed, server := closedURL(t), deliverytest.StartServer(t, deliverytest.ServerOptions{TLS: true})
	dropped := server.Endpoint("/"+urlToken, deliverytest.None, deliverytest.Always(deliverytest.Response{Drop: true}))
	for name, target := range map[string]Target{
		"refused":     {URL: closed + "/" + urlToken},
		"not trusted": {URL: dropped.URL()},
		"not TLS":     {URL: strings.Replace(dropped.URL(), "https:", "http:", 1)},
		"dropped":     {URL: dropped.URL(), CABundle: server.CABundle()},
	} {
		target.URLIsSecret, target.Credential = true, credential
		got := s.New(t, target).Send(timeoutContext(t), newMessage("secret"))
		if got.Class == outcome.Accepted {
			t.Errorf("%s: accepted", name)
		}
		parsed, err := url.Parse(target.URL)
		if err != nil {
			t.Fatal(err)
		}
		checkText(t, name, got, credential, urlToken, target.URL, parsed.Host)
	}
	ctx, cancel := context.WithCancelCause(timeoutContext(t))
	cancel(fmt.Errorf("while calling %s: %w", dropped.URL(), context.Canceled))
	got := s.New(t, Target{URL: dropped.URL(), URLIsSecret: true}).Send(ctx, newMessage("secret"))
	checkText(t, "secret in the cancellation cause", got, urlToken, dropped.URL())
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// requestPage gets a page, or posts a form to it, and returns the status and body. The status is 0 if there is no
// response.
func requestPage(t *testing.T, at string, form url.Values) (status int, text string) {
	t.Helper()
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(t.Context(), method, at, strings.NewReader(form.Encode()))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return 0, err.Error()
	}
	return resp.StatusCode, string(body)
}

// extractSeal returns the value of the form's hidden seal field.
func extractSeal(t *testing.T, page string) string {
	t.Helper()
	found := regexp.MustCompile(`name="seal" value="([^"]+)"`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no form:\n%s", page)
	}
	return found[1]
}

// Whatever fails between the click and the write, the action is written once or the page does not report success.
// Resubmitting the form to another replica does not write it twice.
func TestActionIsWrittenOnceDespiteFailures(t *testing.T) {
	t.Parallel()
	inject := func(fault wire.Fault) func(*framework.Manager, wire.Match) {
		return func(m *framework.Manager, match wire.Match) { m.Wire.Inject(match, 1, fault) }
	}
	for name, fail := range map[string]func(*framework.Manager, wire.Match){
		"the API server cannot be reached": inject(wire.Unreachable()),
		"the response is lost":             inject(wire.DropResponse()),
		"500 response":                     inject(wire.FailWith(http.StatusInternalServerError)),
		"504 response after processing":    inject(wire.ReplaceResponse(http.StatusGatewayTimeout)),
		"crash before the request":         func(m *framework.Manager, match wire.Match) { m.CrashBefore(match) },
		"crash after the request":          func(m *framework.Manager, match wire.Match) { m.CrashAfter(match) },
	} {
		for _, verb := range []string{"get", "patch"} {
			t.Run(verb+": "+name, func(t *testing.T) {
				t.Parallel()
				env := framework.New(t)
				item := env.Item("approve")
				first, second := env.NewActionPage(), env.NewActionPage()
				keys, err := first.ReadKeys()
				if err != nil {
					t.Fatal(err)
				}
				path := "/a/" + signedlink.Grant{
					Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "pager", Since: time.Now(),
				}.Token(keys)
				m := env.StartManager(framework.Run(options.Answers), framework.WithActionPage(first))
				env.StartManager(framework.Run(options.Answers), framework.WithActionPage(second))
				var page string
				for _, at := range []*framework.ActionPage{first, second} {
					env.Eventually("the page opens", framework.Soon, func() error {
						status, text := requestPage(t, at.URL+path, nil)
						page = text
						if status != http.StatusOK {
							return fmt.Errorf("%d: %s", status, text)
						}
						return nil
					})
				}
				form := url.Values{"seal": {extractSeal(t, page)}, "answer": {"done"}, "name": {"Ada"}}
				fail(m, wire.Is(verb, "workitems"))
				status, text := requestPage(t, first.URL+path, form)
				if isSuccessShown := strings.Contains(text, "Marked as done."); isSuccessShown != (status == http.StatusOK) || isSuccessShown && env.GetItem("approve").Spec.Completion == nil ||
					!isSuccessShown && !m.Crashed() {
					t.Errorf("the page has the status %d:\n%s", status, text)
				}

				if status, text := requestPage(t, second.URL+path, form); status != http.StatusOK || !strings.Contains(text, "Marked as done.") {
					t.Errorf("a retry on another replica has the status %d:\n%s", status, text)
				}
				if now := env.GetItem("approve"); now.Generation != item.Generation+1 || now.Spec.Completion == nil || now.Spec.Completion.Note != "Ada" {
					t.Errorf("the generation went from %d to %d, with %+v", item.Generation, now.Generation, now.Spec.Completion)
				}
			})
		}
	}
}

// A receiver that deduplicates by key compares the body of each attempt. This one also echoes the request, and the
// operator stores that response where other users can read it.
func TestEveryAttemptHasTheSameLink(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	page := env.NewActionPage()
	receiver := env.Provider("ops", func(call deliverytest.Call) deliverytest.Response {
		if call.Nth < 3 {
			return deliverytest.Response{Status: http.StatusTooEarly, Body: string(call.Body)}
		}
		return deliverytest.Response{}
	}, wrappers.Retry(time.Hour, 2*time.Second, 3*time.Second), func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.AnswerURL = v1alpha1.AnswerURLInclude })
	env.StartManager(framework.Run(options.WorkItem, options.Dispatcher, options.Answers), framework.WithActionPage(page))
	env.Item("approve", wrappers.Notify("ops"))
	env.AwaitCalls(receiver, 1)
	tomorrow := filepath.Join(page.Keys, time.Now().UTC().AddDate(0, 0, 1).Format(time.DateOnly))
	if err := os.WriteFile(tomorrow, []byte(strings.Repeat("n", 32)), 0o600); err != nil {
		t.Fatal(err)
	}
	env.AwaitReported("approve", v1alpha1.NotificationSent, 1)
	calls := receiver.Calls()
	for _, call := range calls {
		if string(call.Body) != string(calls[0].Body) || len(calls) != 3 {
			t.Errorf("%d requests, and one has the body\n%s\nwant\n%s", len(calls), call.Body, calls[0].Body)
		}
	}
	var event struct{ Data struct{ AnswerURL string } }
	if err := json.Unmarshal(calls[0].Body, &event); err != nil {
		t.Fatal(err)
	}
	if status, text := requestPage(t, event.Data.AnswerURL, nil); status != http.StatusOK {
		t.Errorf("the link gives %d:\n%s", status, text)
	}
	signature := event.Data.AnswerURL[len(event.Data.AnswerURL)-24:]
	if state := env.State(); strings.Contains(state, signature) || !strings.Contains(state, "[REDACTED]") {
		t.Error("the signature of the link is in an object, or no response was stored")
	}
}

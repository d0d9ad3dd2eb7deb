// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const day = 24 * time.Hour

// visitor uses one link on an answer page whose clock can be ahead of the controller's.
type visitor struct {
	t   *testing.T
	url string
	// clock is the clock of the page.
	clock *clocktesting.FakeClock
}

// newVisitor serves the page for the link in an item's first notification.
func newVisitor(t *testing.T, env *framework.Env, item *v1alpha1.WorkItem) visitor {
	t.Helper()
	grant, ok := signedlink.GrantForIntent(item, &item.Status.Notifications[0])
	if !ok {
		t.Fatal("the notification has no transition time")
	}
	keys, clock := signedlink.Keys{{Secret: []byte(strings.Repeat("k", 32))}}, clocktesting.NewFakeClock(time.Now())
	page := answers.Server{
		Keys: func() (signedlink.Keys, error) { return keys, nil }, Reader: env.Client, Writer: env.Client, Clock: clock,
	}
	server := httptest.NewServer(page.Handler())
	t.Cleanup(server.Close)
	return visitor{t: t, url: server.URL + "/a/" + grant.Token(keys), clock: clock}
}

// request opens the link or posts a form to it, checks the response and returns the page.
func (v visitor) request(form url.Values, wantStatus int, want string) string {
	v.t.Helper()
	status, page := requestPage(v.t, v.url, form)
	if status != wantStatus || !strings.Contains(page, want) {
		_, content, _ := strings.Cut(page, "<main")
		v.t.Fatalf("got %d, want %d with %q:\n%s", status, wantStatus, want, content)
	}
	return page
}

// press opens the link and presses a button.
func (v visitor) press(button string, wantStatus int, want string) string {
	v.t.Helper()
	return v.request(fillForm(v.request(nil, http.StatusOK, `value="`+button+`"`), button), wantStatus, want)
}

// fillForm returns what a browser submits when the user presses a button on a page.
func fillForm(page, button string) url.Values {
	form := url.Values{"answer": {button}}
	for _, field := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		form.Set(field[1], field[2])
	}
	return form
}

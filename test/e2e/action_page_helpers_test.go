// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// actionPageName is the name shared by all of the answer page's resources.
const actionPageName = "workitem-operator-answers"

// linkKeys sign the links.
var linkKeys = signedlink.Keys{{Secret: []byte(rand.Text() + rand.Text())}}

// withActionLinks makes a provider include action links in its messages.
func withActionLinks(p *v1alpha1.NotificationProvider) {
	p.Spec.Webhook.AnswerURL = v1alpha1.AnswerURLInclude
}

// deployWithActionPage deploys two manager replicas with the overlay from docs/guides/answer-links.md.
func deployWithActionPage(t *testing.T) {
	t.Helper()
	deployWithComponent(t, "answers", "answer-links.md", func() { createLinkKeys(t) })
}

// createLinkKeys creates the Secret that holds the link signing keys.
func createLinkKeys(t *testing.T) {
	t.Helper()
	kubectl(t, "", "--namespace", system, "delete", "secret", actionPageName, "--ignore-not-found")
	kubectl(t, "", "--namespace", system, "create", "secret", "generic", actionPageName, "--from-literal=key="+string(linkKeys[0].Secret))
}

// actionLinkPath returns the path of the link in an item's first notification.
func (w *world) actionLinkPath(item string) string {
	w.T.Helper()
	key := w.OutboxOf(item, provider).Spec.IdempotencyKey
	w.AwaitReported(item, v1alpha1.NotificationSent, 1)
	for _, call := range w.endpoint.ledger().Calls {
		if call.Key != key {
			continue
		}
		var event struct{ Data struct{ AnswerURL string } }
		if err := json.Unmarshal(call.Body, &event); err != nil {
			w.T.Fatal(err)
		}
		link, err := url.Parse(event.Data.AnswerURL)
		if err != nil || link.Host != "workitems.example.com" {
			w.T.Fatalf("the message has the link %q: %v", event.Data.AnswerURL, err)
		}
		return link.Path
	}
	w.T.Fatalf("no notification received for %s", item)
	return ""
}

// visit opens a link, or submits its form, through the receiver pod, which proxies to the page's Service. The status is 0 if
// there is no response.
func (w *world) visit(link string, form url.Values) (status int, page string) {
	browser, err := rest.HTTPClientFor(cluster.config)
	if err != nil {
		return 0, err.Error()
	}
	at := cluster.kube.CoreV1().RESTClient().Get().Namespace(receivers).Resource("services").
		Name("http:receiver:admin").SubResource("proxy").Suffix(link).URL().String()
	var resp *http.Response
	if form == nil {
		resp, err = browser.Get(at)
	} else {
		resp, err = browser.PostForm(at, form)
	}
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

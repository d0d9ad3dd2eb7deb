// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/mail"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createMailProvider creates an e-mail provider with its own SMTP server.
func createMailProvider(env *framework.Env) *channels.MailServer {
	env.T.Helper()
	server, err := channels.StartMailServer(env.T.Context(), channels.StartTLS)
	if err != nil {
		env.T.Fatal(err)
	}
	env.T.Cleanup(server.Close)
	at, err := url.Parse(server.Target().URL)
	if err != nil {
		env.T.Fatal(err)
	}
	port, err := strconv.Atoi(at.Port())
	if err != nil {
		env.T.Fatal(err)
	}
	env.Create(&corev1.Secret{
		Namespace: env.Namespace, Name: "mail", StringData: map[string]string{"ca.crt": string(server.Target().CABundle)},
	})
	env.Create(env.NewProvider("mail", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderEmail, nil
		p.Spec.Email = &v1alpha1.EmailProvider{
			Host: at.Hostname(), Port: int32(port), From: "workitems@example.com", To: []v1alpha1.EmailAddress{"ada@example.com"},
			TLS: &v1alpha1.EmailTLS{CASecretRef: &v1alpha1.SecretKeyReference{Name: "mail", Key: "ca.crt"}},
		}
	}))
	return server
}

// createSlackProvider creates a provider that posts to a Slack channel.
func createSlackProvider(env *framework.Env) *channels.Channel {
	env.T.Helper()
	ops := &channels.Channel{ID: "C0OPS", Name: "ops"}
	w, _ := channels.NewWorkspace(deliverytest.StartServer(env.T, deliverytest.ServerOptions{}), time.Now, ops)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "slack", StringData: map[string]string{"token": channels.Token}})
	env.Create(env.NewProvider("slack", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderSlack, nil
		p.Spec.Slack = &v1alpha1.SlackProvider{
			TokenFrom: &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "slack", Key: "token"}}, Channel: "#ops", APIURL: w.URL + "/api/",
		}
	}))
	return ops
}

// createPagerProvider creates a provider that triggers PagerDuty incidents.
func createPagerProvider(env *framework.Env) *deliverytest.Endpoint {
	env.T.Helper()
	endpoint := env.Endpoint("enqueue", deliverytest.None, deliverytest.Always(deliverytest.Response{Status: 202, Body: `{"status":"success"}`}))
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "pager", StringData: map[string]string{"key": strings.Repeat("k", 32)}})
	env.Create(env.NewProvider("pager", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderPagerDuty, nil
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{
			RoutingKeyFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "pager", Key: "key"}}, URL: env.Gateway.URL("/enqueue"),
		}
	}))
	return endpoint
}

// extractLink returns the link that both parts of an e-mail contain.
func extractLink(t *testing.T, raw []byte) string {
	t.Helper()
	m, err := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	_, text, html := channels.ReadMail(m)
	found := regexp.MustCompile(`Take action:\n(\S+)\n`).FindStringSubmatch(text)
	if found == nil || !strings.Contains(html, `<a href="`+found[1]+`"`) {
		t.Fatalf("the parts of the email have no link, or not the same:\n%s\n%s", text, html)
	}
	return found[1]
}

// The recipient uses a phone and has no kubectl.
func TestAnswerLinkRecordsAnAction(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	env := framework.New(t)
	page := env.NewActionPage()
	inbox, ops, incidents, boss := createMailProvider(env), createSlackProvider(env), createPagerProvider(env), env.Provider("boss", deliverytest.Sequence())
	env.StartManager(framework.Run(options.WorkItem, options.Dispatcher, options.Answers), framework.WithActionPage(page))
	env.Item("approve", wrappers.Notify("mail", "slack", "pager"), wrappers.Escalate(time.Hour, "boss"), func(it *v1alpha1.WorkItem) {
		it.Spec.Title = "Approve release <4.2>"
	})
	env.AwaitReported("approve", v1alpha1.NotificationSent, 3)
	wantText := func(parts ...string) {
		t.Helper()
		text := browser.Evaluate[string](tab, t, "document.body.innerText")
		for _, part := range parts {
			if !strings.Contains(text, part) {
				t.Errorf("the page lacks %q:\n%s", part, text)
			}
		}
	}

	// Use only the keyboard, and the recipient's time zone.
	browser.Do(tab, t, browser.SetView(browser.View{Width: 390, Scale: 1, Zone: "Europe/Berlin"}), chromedp.Navigate(extractLink(t, inbox.Mails()[0])))
	wantText("Overdue", "Approve release <4.2>", "Escalation to boss", "Overdue notification to slack", "CE") // CET or CEST.
	browser.Evaluate[chromedp.Void](tab, t, `document.querySelector("input[name=name]").focus()`)
	browser.Do(tab, t, chromedp.KeyEvent("Ada"+kb.Tab+"Investigating"+kb.Tab))
	browser.Submit(tab, t)
	wantText("Acknowledged. Escalation is paused.", "Acknowledged by Ada (unverified, via mail link", "\nInvestigating")

	env.ChangeItem("approve", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After = v1alpha1.Duration{Duration: time.Second} })
	env.Consistently("the escalation is not sent", 3*time.Second, func() error {
		if n := len(boss.Calls()); n > 0 {
			return fmt.Errorf("%d requests", n)
		}
		return nil
	})
	browser.Do(tab, t, chromedp.Navigate(ops.Posts[0].Buttons["Take action"]))
	browser.Evaluate[chromedp.Void](tab, t, `document.querySelector("button[value=done]").focus()`)
	browser.Submit(tab, t)
	wantText("Marked as done.")

	env.Eventually("the incident is resolved", framework.Soon, func() error {
		var actions []string
		for _, call := range incidents.Calls() {
			var event struct {
				Action    string `json:"event_action"`
				ClientURL string `json:"client_url"`
			}
			if err := json.Unmarshal(call.Body, &event); err != nil {
				return err
			}
			actions = append(actions, event.Action)
			if strings.HasPrefix(event.ClientURL, page.URL+"/a/") != (event.Action == "trigger") {
				return fmt.Errorf("%s has the link %q", event.Action, event.ClientURL)
			}
		}
		if got := strings.Join(actions, " "); got != "trigger acknowledge resolve" {
			return errors.New(got)
		}
		return nil
	})
	var facts []string
	for _, fact := range timeline.Build(&snapshot.Snapshot{Item: env.GetItem("approve"), Outboxes: env.Outboxes(), Now: time.Now()}).Facts {
		facts = append(facts, fmt.Sprintf("%s by %s: %s", fact.What, fact.By, fact.Detail))
	}
	if story := strings.Join(facts, "\n"); !strings.Contains(story, "Acknowledged by link:mail: Ada: Investigating") || !strings.Contains(story, "Done by link:slack: ") {
		t.Errorf("the timeline is\n%s", story)
	}
	if len(boss.Calls()) > 0 {
		t.Error("the escalation was sent")
	}

	// Read access to everything except Secrets must not be enough to obtain a valid link.
	keys, err := page.ReadKeys()
	if err != nil {
		t.Fatal(err)
	}
	for _, raw := range inbox.Mails() {
		link := extractLink(t, raw)
		if state := env.State(); strings.Contains(state, link[len(link)-24:]) || len(keys) != 1 {
			t.Error("the signature of a link is in an object or in the journal")
		}
	}
}

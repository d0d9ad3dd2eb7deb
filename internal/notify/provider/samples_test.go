// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

const samplesDir = "../../../config/samples/providers"

// sample is a provider from config/samples/providers, with its Secret.
type sample struct {
	provider v1alpha1.NotificationProvider
	secret   corev1.Secret
}

func readSample(t *testing.T, name string) sample {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(samplesDir, name+".yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var s sample
	secret, rest, _ := strings.Cut(string(text), "\n---\n")
	if err := yaml.UnmarshalStrict([]byte(secret), &s.secret); err != nil {
		t.Fatal(err)
	}
	if err := yaml.UnmarshalStrict([]byte(rest), &s.provider); err != nil {
		t.Fatal(err)
	}
	if s.secret.Name != name || s.provider.Name != name {
		t.Errorf("the Secret is named %s and the provider %s", s.secret.Name, s.provider.Name)
	}
	return s
}

// fill replaces the placeholders in the Secret and the URL, as a user would.
func (s sample) fill(t *testing.T, values map[string]string) {
	t.Helper()
	replace := func(key, value string) string {
		for placeholder, by := range values {
			value = strings.ReplaceAll(value, placeholder, by)
		}
		if left := regexp.MustCompile(`[A-Z]{2,}`).FindString(value); left != "" {
			t.Errorf("unknown placeholder %s in key %s", left, key)
		}
		return value
	}
	for key, value := range s.secret.StringData {
		s.secret.StringData[key] = replace(key, value)
	}
	if ticket := s.provider.Spec.Ticket; ticket != nil {
		ticket.URL = replace("url", ticket.URL)
	}
}

// send renders an event and sends it to server, where the service's host name is the first path segment.
func (s sample) send(t *testing.T, server *deliverytest.Server, event message.Event) outcome.Result {
	t.Helper()
	payload, err := provider.RenderPayload(&s.provider, event)
	if err != nil {
		t.Fatal(err)
	}
	if payload.ExpressionError != "" || payload.ContentType == "" {
		t.Errorf("the expression failed for %s: %s", event.Type, payload.ExpressionError)
	}
	kind, err := provider.TypeOf(&s.provider)
	if err != nil {
		t.Fatal(err)
	}
	named := kind.Secrets(&s.provider)
	local := s.provider.DeepCopy()
	if ticket := local.Spec.Ticket; ticket != nil {
		ticket.URL = strings.Replace(ticket.URL, "https://", server.URL()+"/", 1)
	}
	sender, err := kind.Open(local, func(ref v1alpha1.SecretKeyReference) (string, error) {
		value := s.secret.StringData[ref.Key]
		if ref.Name != s.secret.Name || value == "" || !slices.Contains(named, ref) {
			t.Errorf("key %s of Secret %s is missing", ref.Key, ref.Name)
		}
		return strings.Replace(value, "https://", server.URL()+"/", 1), nil
	}, delivery.Network{Guard: delivery.NewGuard([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, nil)})
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	return sender.Send(t.Context(), delivery.Message{
		Key: event.ID, Body: []byte(payload.Body), ContentType: payload.ContentType, Time: time.Unix(1796115600, 0),
	})
}

// listen registers an endpoint for the sample's URL.
func (s sample) listen(t *testing.T, server *deliverytest.Server, script deliverytest.Script) {
	t.Helper()
	location := s.secret.StringData["url"]
	if ticket := s.provider.Spec.Ticket; ticket != nil {
		location = ticket.URL
	}
	address, err := url.Parse(location)
	if err != nil {
		t.Fatal(err)
	}
	server.Endpoint("/"+address.Host+address.Path, deliverytest.None, script)
	server.Endpoint("/"+address.Host+address.Path+"/*", deliverytest.None, script)
}

// Each sample is tested against a fake that follows the service's documentation.
func TestSamplesMatchServiceAPIs(t *testing.T) {
	t.Parallel()
	var names []string
	for name, s := range services {
		names = append(names, name+".yaml")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
			providerSample := readSample(t, name)
			providerSample.fill(t, s.values)
			isAccepting := true
			providerSample.listen(t, server, func(call deliverytest.Call) deliverytest.Response {
				if !isAccepting {
					return s.throttleResponse
				}
				return s.handler(call)
			})
			wiki := message.Link{Title: "Wiki", URL: "https://wiki.example.com/certs?a=1&b=2"}
			for what, event := range map[string]message.Event{
				"overdue":      newEvent(message.TypeOverdue, "Renew the certificate", "It expires.\nSee below.", wiki),
				"escalated":    newEvent(message.TypeEscalated, "Renew the certificate", "It expires.", wiki, message.Link{URL: "https://x.example.com"}),
				"test":         message.NewTestEvent(&providerSample.provider, "provider-test:1", time.Unix(1796115600, 0)),
				"a title only": newEvent(message.TypeOverdue, "Renew", ""),
			} {
				if got := providerSample.send(t, server, event); got.Class != outcome.Accepted {
					t.Errorf("%s: got %+v", what, got)
				}
			}
			for _, unit := range []string{"x", "😀", "*", "&", "<", "_ ", "\n", "\r\n", "`", "|", "@a "} {
				// An acknowledgement has the longest headline.
				long := newEvent(message.TypeAcknowledged, "T"+repeatToLength(unit, 255), repeatToLength(unit, 4096))
				long.Data.AcknowledgedBy, long.Data.AcknowledgedUntil = repeatToLength(unit, 253), "2026-09-30T09:00:00Z"
				long.Data.Cluster, long.Data.Entry = repeatToLength("c", 100), repeatToLength("e", 40)
				for range 8 {
					long.Data.Links = append(long.Data.Links, message.Link{Title: repeatToLength("😀", 128), URL: "https://" + repeatToLength("x", 1016)})
				}
				// A sample may omit a long link but include a shorter one.
				for _, length := range []int{1024, 500, 300} {
					long.Data.Links[0].URL = long.Data.Links[0].URL[:length]
					if got := providerSample.send(t, server, long); got.Class != outcome.Accepted {
						t.Errorf("maximum length of %q, link of %d: got %+v", unit, length, got)
					}
				}
				long.Data.Links[0].URL = long.Data.Links[1].URL
				for _, length := range []int{len(longestBoardURL), 400} {
					long.Data.BoardURL = longestBoardURL[:length]
					if got := providerSample.send(t, server, long); got.Class != outcome.Accepted {
						t.Errorf("maximum length of %q, board link of %d: got %+v, want it accepted", unit, length, got)
					}
				}
			}
			isAccepting = false
			if got := providerSample.send(t, server, newEvent(message.TypeOverdue, "Renew", "")); got.Class != outcome.Rejected || got.Reason != s.throttleReason {
				t.Errorf("throttled: got %+v, want %s", got, s.throttleReason)
			}
			if s.invalidValues == nil {
				return
			}
			other := readSample(t, name)
			other.fill(t, s.invalidValues)
			other.listen(t, server, s.handler)
			if got := other.send(t, server, newEvent(message.TypeOverdue, "Renew", "")); got.Class != outcome.Rejected || got.Reason != s.rejectReason {
				t.Errorf("invalid credentials: got %+v, want %s", got, s.rejectReason)
			}
		})
	}
	files, err := filepath.Glob(filepath.Join(samplesDir, "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for i := range files {
		files[i] = filepath.Base(files[i])
	}
	slices.Sort(names)
	if diff := cmp.Diff(files, names); diff != "" {
		t.Errorf("samples (-files +tested):\n%s", diff)
	}
}

// repeatToLength repeats a string to exactly n characters.
func repeatToLength(of string, n int) string { return string([]rune(strings.Repeat(of, n))[:n]) }

// User text must appear verbatim and must not trigger mentions.
func TestSamplesEscapeUserText(t *testing.T) {
	t.Parallel()
	const (
		title       = "@here *Renew* <b>it</b> [a](http://b.example.com) _now_"
		description = "<!channel> @everyone @ada <@U1> <users/all> *bold* `code` {{DATE(2026-12-01,SHORT)}}\r\nBcc: x\n# <i>html</i> \u202eright to left\u202c 😀 ~~x~~ \\*"
	)
	for name, s := range services {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := deliverytest.StartServer(t, deliverytest.ServerOptions{})
			providerSample := readSample(t, name)
			providerSample.fill(t, s.values)
			var body []byte
			providerSample.listen(t, server, func(call deliverytest.Call) deliverytest.Response {
				if call.Method != http.MethodGet { // A Ticket provider reads after its first creation.
					body = call.Body
				}
				return s.handler(call)
			})
			if got := providerSample.send(t, server, newEvent(message.TypeOverdue, title, description)); got.Class != outcome.Accepted {
				t.Fatalf("got %+v", got)
			}
			read := strings.ReplaceAll(s.visibleText(t, body), "\r\n", "\n")
			for _, want := range []string{title, strings.ReplaceAll(description, "\r\n", "\n")} {
				if !strings.Contains(read, want) {
					t.Errorf("visible text is\n%s\nwant it to contain\n%s", read, want)
				}
			}
		})
	}
}

// render returns the JSON body that a sample produces for an event.
func (s sample) render(t *testing.T, event message.Event) map[string]any {
	t.Helper()
	payload, err := provider.RenderPayload(&s.provider, event)
	if err != nil || payload.ExpressionError != "" {
		t.Fatal(err, payload.ExpressionError)
	}
	return decodeJSON[map[string]any](t, []byte(payload.Body))
}

func TestAlertSamplesUseOneKeyPerOccurrenceAndResolveIt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ keyField, stateField, resolved string }{
		"goalert":                 {"dedup", "action", "close"},
		"grafana-irm":             {"alert_uid", "state", "ok"},
		"incident-io":             {"deduplication_key", "status", "resolved"},
		"jira-service-management": {keyField: "alias"},
	} {
		s, canResolve := readSample(t, name), tc.stateField != ""
		render := func(uid, transition string, occurrence int32) map[string]any {
			event := newEvent(message.TypeOverdue, "Renew", "")
			event.ID = fmt.Sprint(uid, transition, occurrence)
			event.Data.UID, event.Data.Transition, event.Data.Occurrence = uid, transition, occurrence
			return s.render(t, event)
		}
		key := render("a", "Overdue", 1)[tc.keyField]
		for _, transition := range []string{"Reminder", "Overdue", "Escalated", "Repeated", "Cleared"} {
			body := render("a", transition, 1)
			if body[tc.keyField] != key {
				t.Errorf("%s: %s has the key %v, want %v", name, transition, body[tc.keyField], key)
			}
			if canResolve && (body[tc.stateField] == tc.resolved) != (transition == "Cleared") {
				t.Errorf("%s: %s has the state %v", name, transition, body[tc.stateField])
			}
		}
		if render("a", "Overdue", 2)[tc.keyField] == key || render("b", "Overdue", 1)[tc.keyField] == key {
			t.Errorf("%s: another occurrence or item has the same key", name)
		}
		if (s.provider.Spec.OnEnd == v1alpha1.EndNotify) != canResolve {
			t.Errorf("%s: onEnd is %q", name, s.provider.Spec.OnEnd)
		}
	}
}

// These services cannot acknowledge an alert through the sample's URL, so the request would open one.
func TestSamplesThatOpenAlertsIgnoreAcknowledgements(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"goalert", "grafana-irm", "incident-io", "jira-service-management"} {
		if got := readSample(t, name).provider.Spec.OnAcknowledge; got != v1alpha1.AcknowledgeIgnore {
			t.Errorf("%s: onAcknowledge is %q", name, got)
		}
	}
}

func TestTitlesAndLinksCannotInjectMarkupInSamples(t *testing.T) {
	t.Parallel()
	link := message.Link{URL: "https://x.test/><!channel>[a](b)"}
	for name, title := range map[string]string{
		"grafana-irm": "<!channel>", "jira-service-management": "<!channel>", "incident-io": "<!channel>",
		"goalert": "Renew", "mattermost": "Renew", "github-issues": "Renew", "discord": "Renew",
		"mattermost-bot": "Renew", "gitea-issues": "Renew", "gitlab-issues": "Renew", "discord-bot": "Renew",
	} {
		if body := fmt.Sprint(readSample(t, name).render(t, newEvent(message.TypeOverdue, title, "", link))); strings.Contains(body, "<!channel") {
			t.Errorf("%s: markup in %s", name, body)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"errors"
	"net/textproto"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
)

// provider returns a provider parsed from a typical manifest.
func provider(t *testing.T) *v1alpha1.NotificationProvider {
	t.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := yaml.UnmarshalStrict([]byte(providerManifest), p); err != nil {
		t.Fatal(err)
	}
	p.Spec.Timeout = v1alpha1.Duration{Duration: 10 * time.Second} // The API server's default.
	return p
}

const providerManifest = `
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: mail, namespace: ops}
spec:
  type: Email
  email:
    host: 127.0.0.1
    tls: {caSecretRef: {name: mail, key: ca.crt}}
    auth: {username: operator, passwordFrom: {secretKeyRef: {name: mail, key: password}}}
    from: Work items <work@example.com>
    to: [ops@example.com]
`

func TestOpenFromManifest(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.StartTLS, func(s *channels.MailServer) {
		s.Login = func(_ *textproto.Conn, _, initial string) bool { return decoded(initial) == "\x00operator\x00s3cret" }
	})
	p := provider(t)
	p.Spec.Email.Port = int32(configFor(t, server.Target()).Port)
	secrets := map[string]string{"ca.crt": string(server.Target().CABundle), "password": "s3cret\n"}
	sender, err := email.Type{}.Open(p, func(ref v1alpha1.SecretKeyReference) (string, error) {
		if !slices.Contains(email.Type{}.Secrets(p), ref) {
			t.Errorf("Secrets() does not list %v, which Open reads", ref)
		}
		return secrets[ref.Key], nil
	}, network)
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	if got := sender.Send(t.Context(), overdueMessage()); got.Class != outcome.Accepted {
		t.Errorf("got %+v", got)
	}
}

func TestDefaults(t *testing.T) {
	t.Parallel()
	for mode, port := range map[v1alpha1.EmailTLSMode]string{"": ":587", "StartTLS": ":587", "Implicit": ":465", "None": ":25"} {
		p := provider(t)
		p.Spec.Email.Auth, p.Spec.Email.TLS = nil, &v1alpha1.EmailTLS{Mode: mode}
		sender, err := email.Type{}.Open(p, nil, network)
		if err != nil {
			t.Fatal(err)
		}
		text, err := sender.(delivery.Previewer).Preview(overdueMessage())
		if line, _, _ := strings.Cut(text, "\n"); err != nil || !strings.Contains(line, "127.0.0.1"+port+" ") {
			t.Errorf("%q: %q, %v, want the port %s", mode, line, err, port)
		}
	}
	for text, want := range map[string]time.Duration{"": 10*time.Minute + 10*time.Second, "30s": 40 * time.Second} {
		p := provider(t)
		p.Spec.Email.ReplyTimeout = text
		if got := (email.Type{}).Timeout(p); got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
	p := provider(t)
	p.Spec.Email = nil
	if _, err := (email.Type{}).Open(p, nil, network); err == nil {
		t.Error("Open accepted a provider without settings")
	}
}

func TestInvalidHostIsReportedWithItsFix(t *testing.T) {
	t.Parallel()
	for host, fix := range map[string]string{
		"mail": "", "Mail_1.example.com.": "", "192.0.2.1": "", "::1": "", "fd00::25": "", "::ffff:192.0.2.1": "",
		"mail:25":                     `set host to "mail" and port to 25`,
		"db:25":                       `set host to "db" and port to 25`,
		"192.0.2.1:587":               `set host to "192.0.2.1" and port to 587`,
		"[fd00::25]:25":               `set host to "fd00::25" and port to 25`,
		"[fd00::25]":                  `set host to "fd00::25"`,
		"smtps://ada:s3cret@mail:465": `set host to "mail" and port to 465`,
		"ada@mail":                    `set host to "mail"`,
		"mail/relay":                  `set host to "mail"`,
		" mail ":                      `set host to "mail"`,
		"mail relay":                  "such as smtp.example.com",
		"mail..example.com":           "such as smtp.example.com",
		"fd00:::25":                   "such as smtp.example.com",
		strings.Repeat("a", 64):       "such as smtp.example.com",
	} {
		p := provider(t)
		p.Spec.Email.Host, p.Spec.Email.Auth, p.Spec.Email.TLS = host, nil, nil
		_, err := email.Type{}.Open(p, nil, network)
		invalid, isInSpec := errors.AsType[*delivery.FieldError](err)
		if fix == "" && err == nil {
			continue
		}
		if fix == "" || !isInSpec || invalid.Field != "spec.email.host" || !strings.HasSuffix(err.Error(), fix) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("%q: got %v, want %q", host, err, fix)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"crypto/hmac"
	"crypto/md5"
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/textproto"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/email"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
)

// sendChallenge sends a challenge to the client and returns its response.
func sendChallenge(text *textproto.Conn, challenge string) string {
	_ = text.PrintfLine("334 %s", base64.StdEncoding.EncodeToString([]byte(challenge)))
	line, _ := text.ReadLine()
	return decoded(line)
}

func decoded(line string) string {
	data, _ := base64.StdEncoding.DecodeString(line)
	return string(data)
}

// scramServer implements the server side of SCRAM-SHA-256 (RFC 5802) for the user "operator".
func scramServer(text *textproto.Conn, rounds int) bool {
	_, bare, _ := strings.Cut(sendChallenge(text, ""), "n,,")
	_, nonce, _ := strings.Cut(bare, ",r=")
	first := fmt.Sprintf("r=%sserver,s=%s,i=%d", nonce, base64.StdEncoding.EncodeToString([]byte("salt")), rounds)
	final := sendChallenge(text, first)
	if rounds > 10_000 {
		return false // The client did not respond.
	}
	plain, proof, _ := strings.Cut(final, ",p=")
	sum := func(key []byte, data string) []byte {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(data))
		return mac.Sum(nil)
	}
	salted, _ := pbkdf2.Key(sha256.New, "s3cret pässword", []byte("salt"), rounds, sha256.Size)
	clientKey, auth := sum(salted, "Client Key"), bare+","+first+","+plain
	stored := sha256.Sum256(clientKey)
	want := sum(stored[:], auth)
	for i := range want {
		want[i] ^= clientKey[i]
	}
	if !strings.HasPrefix(bare, "n=operator,") || decoded(proof) != string(want) {
		return false
	}
	sendChallenge(text, "v="+base64.StdEncoding.EncodeToString(sum(sum(salted, "Server Key"), auth)))
	return true
}

func TestAuthenticationMechanisms(t *testing.T) {
	t.Parallel()
	const password = "s3cret pässword"
	for offered, login := range map[string]func(text *textproto.Conn, mechanism, initial string) bool{
		"CRAM-MD5 LOGIN PLAIN": func(_ *textproto.Conn, mechanism, initial string) bool {
			return mechanism == "PLAIN" && decoded(initial) == "\x00operator\x00"+password
		},
		"CRAM-MD5 LOGIN XOAUTH2": func(text *textproto.Conn, mechanism, _ string) bool {
			return mechanism == "LOGIN" && sendChallenge(text, "Username:") == "operator" && sendChallenge(text, "Password:") == password
		},
		"CRAM-MD5": func(text *textproto.Conn, mechanism, _ string) bool {
			mac := hmac.New(md5.New, []byte(password))
			mac.Write([]byte("<1@mail.test>"))
			return mechanism == "CRAM-MD5" && sendChallenge(text, "<1@mail.test>") == "operator "+hex.EncodeToString(mac.Sum(nil))
		},
		"CRAM-MD5 SCRAM-SHA-256": func(text *textproto.Conn, mechanism, _ string) bool {
			return mechanism == "SCRAM-SHA-256" && scramServer(text, 4096)
		},
	} {
		for _, mode := range []email.TLSMode{email.StartTLS, email.Implicit} {
			server := startServer(t, mode, func(s *channels.MailServer) {
				s.Replies["EHLO"], s.Login = "250-mail.test\r\n250-STARTTLS\r\n250 AUTH "+offered, login
			})
			cfg := configFor(t, server.Target())
			cfg.Username, cfg.Password = "operator", password
			if got := newSender(t, cfg).Send(t.Context(), overdueMessage()); got.Class != outcome.Accepted {
				t.Errorf("%s, %s: %+v", offered, mode, got)
			}
			cfg.Password = "wr0ng-one"
			got := newSender(t, cfg).Send(t.Context(), overdueMessage())
			expectResult(t, offered, got, pauseResult(outcome.ReasonUnauthorized), "535 5.7.8", "spec.email.auth")
			// The server echoes the credentials it received.
			for _, secret := range []string{cfg.Password, base64.StdEncoding.EncodeToString([]byte("\x00operator\x00" + cfg.Password))} {
				if strings.Contains(got.Message, secret) {
					t.Errorf("%s: %q leaks the password", offered, got.Message)
				}
			}
		}
	}
}

func TestNoPasswordWithoutTLS(t *testing.T) {
	t.Parallel()
	server := startServer(t, email.None)
	cfg := configFor(t, server.Target())
	cfg.Username, cfg.Password = "operator", "s3cret"
	if _, err := email.New(cfg); err == nil {
		t.Error("credentials were accepted without TLS")
	}
	// The password is not sent if the server, or a man in the middle, hides STARTTLS.
	server = startServer(t, email.StartTLS, func(s *channels.MailServer) { s.Replies["EHLO"] = "250-mail.test\r\n250 AUTH PLAIN" })
	cfg = configFor(t, server.Target())
	cfg.Username, cfg.Password = "operator", "s3cret"
	newSender(t, cfg).Send(t.Context(), overdueMessage())
	if commands := server.Commands(); slices.ContainsFunc(commands, func(line string) bool { return strings.HasPrefix(line, "AUTH") }) {
		t.Errorf("sent commands %q", commands)
	}
}

func TestAuthenticationErrorsListTheOfferedMechanisms(t *testing.T) {
	t.Parallel()
	const token = "a-long-acce55-t0ken"
	issuer := deliverytest.StartServer(t, deliverytest.ServerOptions{}).Endpoint("/token", deliverytest.None, deliverytest.Always(deliverytest.Response{
		Header: http.Header{"Content-Type": {"application/json"}}, Body: `{"access_token":"` + token + `"}`,
	}))
	for _, tc := range []struct {
		offered, command, reply, want string
		usesOAuth2                    bool
	}{
		{"LOGIN XOAUTH2", "AUTH", "535 5.7.139 basic authentication is disabled", "set spec.email.auth.oauth2", false},
		{"LOGIN XOAUTH2", "MAIL", "550 5.7.30 Basic authentication is not supported", "set spec.email.auth.oauth2", false},
		{"GSSAPI NTLM", "AUTH", "504 5.7.4 unrecognized type", "504", false},
		{"LOGIN PLAIN", "AUTH", "235 ok", "requires the authentication mechanism XOAUTH2", true},
		{"XOAUTH2", "AUTH", "535 bad " + token, "bad " + delivery.Redacted, true},
	} {
		server := startServer(t, email.StartTLS, func(s *channels.MailServer) {
			s.Replies["EHLO"], s.Replies[tc.command] = "250-mail.test\r\n250-STARTTLS\r\n250 AUTH "+tc.offered, tc.reply
		})
		cfg := configFor(t, server.Target())
		cfg.Username, cfg.Password = "operator", "s3cret"
		if tc.usesOAuth2 {
			cfg.OAuth2 = &oauth.Config{TokenURL: issuer.URL()}
		}
		got := newSender(t, cfg).Send(t.Context(), overdueMessage())
		expectResult(t, tc.reply, got, pauseResult(outcome.ReasonUnauthorized), tc.want, "mechanisms: "+strings.ReplaceAll(tc.offered, " ", ", "))
	}
}

// Gmail offers XOAUTH2, but issues no token for the client credentials grant.
func TestGmailLoginFailureRecommendsAnAppPassword(t *testing.T) {
	t.Parallel()
	for _, reply := range []string{
		"535-5.7.8 Username and Password not accepted.\r\n535 5.7.8 a1b2 - gsmtp",
		"534 5.7.9 Application-specific password required. https://support.google.com/mail/?p=InvalidSecondFactor",
	} {
		server := startServer(t, email.StartTLS, func(s *channels.MailServer) {
			s.Replies["EHLO"], s.Replies["AUTH"] = "250-mail.test\r\n250-STARTTLS\r\n250 AUTH LOGIN PLAIN XOAUTH2", reply
		})
		cfg := configFor(t, server.Target())
		cfg.Username, cfg.Password = "operator", "s3cret"
		got := newSender(t, cfg).Send(t.Context(), overdueMessage())
		expectResult(t, reply, got, pauseResult(outcome.ReasonUnauthorized), "app password")
		if !got.HasAdvice || strings.Contains(got.Message, "auth.oauth2") {
			t.Errorf("the advice cannot work: %+v", got)
		}
	}
}

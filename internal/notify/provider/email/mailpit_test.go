// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
)

// startMailpit starts Mailpit, an SMTP server whose API returns messages as a recipient sees them. It listens on Unix
// sockets, so it needs no free port.
func startMailpit(t *testing.T) (smtp string, api *http.Client) {
	t.Helper()
	const binary = "../../../../bin/mailpit"
	if _, err := os.Stat(binary); err != nil {
		prerequisite.SkipOrFailf(t, "Mailpit is not installed: run make bin/mailpit")
	}
	dir, err := os.MkdirTemp("", "m") //nolint:usetesting // The path of a socket must be short.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	smtp, web := filepath.Join(dir, "smtp"), filepath.Join(dir, "web")
	cmd := exec.CommandContext(t.Context(), binary,
		"--smtp", "unix:"+smtp+":0600", "--listen", "unix:"+web+":0600", "--database", filepath.Join(dir, "db"),
		"--smtp-disable-rdns", "--disable-version-check", "--smtp-strict-rfc-headers")
	cmd.Env, cmd.Stdout, cmd.Stderr = []string{"HOME=" + dir}, t.Output(), t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	for _, socket := range []string{smtp, web} {
		err := wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, 30*time.Second, true, func(ctx context.Context) (bool, error) {
			conn, err := (&net.Dialer{}).DialContext(ctx, "unix", socket)
			if err == nil {
				_ = conn.Close()
			}
			return err == nil, nil
		})
		if err != nil {
			t.Fatalf("Mailpit is not listening: %v", err)
		}
	}
	return smtp, &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "unix", web)
	}}}
}

// startBridge forwards one TCP connection to a Unix socket and returns the TCP address.
func startBridge(t *testing.T, socket string) string {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		near, err := listener.Accept()
		if err != nil {
			return
		}
		defer func() { _ = near.Close() }()
		far, err := (&net.Dialer{}).DialContext(t.Context(), "unix", socket)
		if err != nil {
			return
		}
		go func() {
			_, _ = io.Copy(near, far)
			_ = near.Close()
		}()
		_, _ = io.Copy(far, near)
		_ = far.Close()
	}()
	return listener.Addr().String()
}

// getJSON decodes a JSON response from Mailpit's API.
func getJSON(t *testing.T, api *http.Client, path string, into any) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://localhost/api/v1/"+path, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := api.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	if err := json.NewDecoder(resp.Body).Decode(into); err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", path, resp.Status, err)
	}
}

func TestMailpitParsesMessage(t *testing.T) {
	t.Parallel()
	socket, api := startMailpit(t)
	cfg, msg := configFor(t, providertest.Target{URL: "None://" + startBridge(t, socket)}), overdueMessage()
	cfg.To = []string{"Zoë <zoe@example.com>", "ops@example.com"}
	msg.Thread = "<first@example.com>"
	if got := newSender(t, cfg).Send(t.Context(), msg); got.Class != outcome.Accepted {
		t.Fatalf("got %+v", got)
	}
	type address struct{ Name, Address string }
	var got struct {
		MessageID, Subject, Text, HTML string
		From                           address
		To                             []address
		Date                           time.Time
	}
	getJSON(t, api, "message/latest", &got)
	var want struct{ Subject, Text, HTML string }
	if err := json.Unmarshal(msg.Body, &want); err != nil {
		t.Fatal(err)
	}
	lines := func(s string) string { return strings.TrimSpace(strings.ReplaceAll(s, "\r\n", "\n")) }
	if got.Subject != "Overdue: Renew the certificate of ingress" || lines(got.Text) != lines(want.Text) || lines(got.HTML) != lines(want.HTML) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if diff := cmp.Diff([]address{{"Work items", "work@example.com"}, {"Zoë", "zoe@example.com"}, {"", "ops@example.com"}}, append([]address{got.From}, got.To...)); diff != "" {
		t.Errorf("addresses (-want +got):\n%s", diff)
	}
	if !got.Date.Equal(noon) || got.MessageID != strings.ReplaceAll(key, ":", ".")+"@example.com" {
		t.Errorf("date %s, ID %s", got.Date, got.MessageID)
	}
	var headers map[string][]string
	getJSON(t, api, "message/latest/headers", &headers)
	for name, want := range map[string]string{
		"Importance": "high", "Auto-Submitted": "auto-generated", "References": "<first@example.com>", "In-Reply-To": "<first@example.com>",
	} {
		if len(headers[name]) != 1 || headers[name][0] != want {
			t.Errorf("%s is %q, want %q", name, headers[name], want)
		}
	}
}

func TestMailpitShowsLongSubjects(t *testing.T) {
	t.Parallel()
	socket, api := startMailpit(t)
	for i, subject := range longSubjects {
		msg := overdueMessage()
		msg.Key, msg.Body = fmt.Sprint(key, i), fmt.Appendf(nil, `{"subject":%q,"text":"x","html":"x"}`, subject)
		cfg := configFor(t, providertest.Target{URL: "None://" + startBridge(t, socket)})
		result := newSender(t, cfg).Send(t.Context(), msg)
		_, id, isQueued := strings.Cut(result.Message, "queued as ")
		if !isQueued {
			t.Fatalf("got %+v", result)
		}
		var got struct{ Subject string }
		getJSON(t, api, "message/"+id, &got)
		if got.Subject != subject {
			t.Errorf("the subject is displayed as %.40q, want %.40q", got.Subject, subject)
		}
	}
}

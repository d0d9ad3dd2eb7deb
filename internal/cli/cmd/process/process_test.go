// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package process_test

import (
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// fakeTrigger is a trigger API with a fixed response. It records the requests.
type fakeTrigger struct {
	status   int
	response any
	requests []*http.Request
}

// ServeHTTP implements http.Handler.
func (o *fakeTrigger) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	o.requests = append(o.requests, req)
	w.WriteHeader(o.status)
	_ = json.NewEncoder(w).Encode(o.response)
}

// serve starts the server and returns the flags for connecting to it with a token.
func (o *fakeTrigger) serve(t *testing.T) string {
	t.Helper()
	server := httptest.NewTLSServer(o)
	t.Cleanup(server.Close)
	ca := filepath.Join(t.TempDir(), "ca.crt")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	return " --token secret -s https://nowhere.invalid --url " + server.URL + " --url-ca " + ca
}

func TestProcess_SendsUserTokenAndPrintsCounts(t *testing.T) {
	t.Parallel()
	done := trigger.Result{ProcessedCount: 2, NotificationCount: 3, FailedNotificationWorkItemIDs: []string{}}
	failed := trigger.Result{ProcessedCount: 1, NotificationCount: 1, FailedNotificationWorkItemIDs: []string{"ops/x"}}
	for command, c := range map[string]struct {
		response   trigger.Result
		query, out string
		code       int
	}{
		"process":              {done, "namespace=ops&wait=0s", "Work items processed: 2\nNotifications recorded: 3\n", cmdutil.ExitOK},
		"process -A --wait 9s": {done, "wait=9s", "Work items processed: 2\nNotifications recorded: 3\n", cmdutil.ExitOK},
		"process --wait 1m": {
			failed, "namespace=ops&wait=1m0s",
			"Work items processed: 1\nNotifications recorded: 1\nNot fully notified: ops/x\n", cmdutil.ExitFailed,
		},
		"process -o yaml": {
			failed, "namespace=ops&wait=0s",
			"failedNotificationWorkItemIds:\n- ops/x\nnotificationCount: 1\nprocessedCount: 1\n", cmdutil.ExitFailed,
		},
	} {
		o := &fakeTrigger{status: http.StatusOK, response: c.response}
		out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}).Run(command + o.serve(t))
		if out != c.out || code != c.code {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		if len(o.requests) != 1 {
			t.Fatalf("%s: the operator received %d requests", command, len(o.requests))
		}
		req := o.requests[0]
		if req.URL.RawQuery != c.query || req.Method != http.MethodPost || req.Header.Get("Authorization") != "Bearer secret" {
			t.Errorf("%s: unexpected request %s %s with headers %v", command, req.Method, req.URL, req.Header)
		}
	}
}

func TestProcess_ExplainsErrorResponses(t *testing.T) {
	t.Parallel()
	for status, want := range map[int]struct {
		message string
		code    int
	}{
		http.StatusForbidden:       {"kubectl auth can-i process workitems.workitem.dev -n ops", cmdutil.ExitDenied},
		http.StatusUnauthorized:    {"rejected your token", cmdutil.ExitDenied},
		http.StatusTooManyRequests: {"do something else", cmdutil.ExitFailed},
	} {
		o := &fakeTrigger{status: status, response: map[string]string{"detail": "do something else"}}
		out, errOut, code := clitest.NewShell(t, interceptor.Funcs{}).Run("process" + o.serve(t))
		if code != want.code || !strings.Contains(errOut, want.message) || strings.Contains(errOut, "secret") {
			t.Errorf("%d: exit code %d\n%s%s", status, code, out, errOut)
		}
	}
	o := &fakeTrigger{status: http.StatusFound}
	if _, errOut, code := clitest.NewShell(t, interceptor.Funcs{}).Run("process" + o.serve(t)); code != cmdutil.ExitFailed || !strings.Contains(errOut, "check that the address is the operator's trigger API") {
		t.Errorf("response from another server: exit code %d\n%s", code, errOut)
	}
}

func TestProcess_AcceptsCAFileWithWindowsEncoding(t *testing.T) {
	t.Parallel()
	for name, encoder := range map[string]transform.Transformer{
		"UTF-8 with a byte order mark": unicode.UTF8BOM.NewEncoder(),
		"UTF-16":                       unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder(),
	} {
		o := &fakeTrigger{status: http.StatusOK, response: trigger.Result{}}
		flags := o.serve(t)
		file := flags[strings.LastIndex(flags, " ")+1:]
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		encoded, _, err := transform.Bytes(encoder, text)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, encoded, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, errOut, code := clitest.NewShell(t, interceptor.Funcs{}).Run("process" + flags); code != cmdutil.ExitOK {
			t.Errorf("%s: exit code %d\n%s", name, code, errOut)
		}
	}
}

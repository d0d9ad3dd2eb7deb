// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/internal/cli"
)

// Without etcd, the API server keeps a request open for a minute, and then resets its stream.
func TestStalledAPIServerIsNamedWhileWaitingAndInTheError(t *testing.T) {
	t.Parallel()
	hasWaited := make(chan struct{})
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		<-hasWaited
		panic(http.ErrAbortHandler)
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	reader, errOut := io.Pipe()
	go func() {
		args := []string{"list", "--kubeconfig", kubeconfig, "--server", server.URL, "--insecure-skip-tls-verify", "--token=a", "--cache-dir", t.TempDir()}
		cli.Run(t.Context(), args, genericiooptions.IOStreams{Out: io.Discard, ErrOut: errOut})
		_ = errOut.Close()
	}()
	lines := bufio.NewReader(reader)
	first, _ := lines.ReadString('\n')
	close(hasWaited)
	rest, _ := io.ReadAll(lines)
	if want := "Waiting for the API server " + server.Listener.Addr().String(); !strings.HasPrefix(first, want) {
		t.Errorf("got the first line %q, want %q", first, want)
	}
	if got := string(rest); !strings.Contains(got, "broke off the request") || strings.Contains(got, "stream") {
		t.Errorf("got the error %q, want a plain one", got)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// server is a program that listens on a loopback address.
type server struct {
	t                    *testing.T
	binary, dir, address string
	// authorization is the header of the test's own requests.
	authorization string
}

// newServer finds a program on PATH or, if it comes from conda-forge, in the bin directory.
func newServer(t *testing.T, name string, isFromConda bool) *server {
	t.Helper()
	if isFromConda {
		name, _ = filepath.Abs("../../../bin/" + name) // LookPath reports the error.
	}
	binary, err := exec.LookPath(name)
	if err != nil && isFromConda && !hasConda() {
		t.Skipf("%v: install micromamba and run make test-tools", err)
	}
	if err != nil {
		prerequisite.SkipOrFailf(t, "%v: run make test-tools", err)
	}
	address, err := launch.FreeAddress(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return &server{t: t, binary: binary, dir: t.TempDir(), address: address}
}

func hasConda() bool {
	for _, name := range []string{"micromamba", "mamba", "conda"} {
		if _, err := exec.LookPath(name); err == nil {
			return true
		}
	}
	return false
}

func (s *server) url() string { return "http://" + s.address }

func (s *server) writeFile(name, content string) string {
	s.t.Helper()
	path := filepath.Join(s.dir, name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return path
}

func (s *server) command(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(s.t.Context(), s.binary, args...)
	cmd.Dir, cmd.Env = s.dir, []string{"HOME=" + s.dir, "PATH=" + os.Getenv("PATH"), "USER=" + os.Getenv("USER")}
	return cmd
}

// run runs an administrative command and returns the last word of its output.
func (s *server) run(args ...string) string {
	s.t.Helper()
	out, err := s.command(args...).CombinedOutput()
	words := strings.Fields(string(out))
	if err != nil || len(words) == 0 {
		s.t.Fatalf("%v: %v: %s", args, err, out)
	}
	return words[len(words)-1]
}

// start returns when the server responds at healthPath. The server ends with the test.
func (s *server) start(healthPath string, args ...string) {
	s.t.Helper()
	cmd := s.command(args...)
	cmd.Stdout, cmd.Stderr = s.t.Output(), s.t.Output()
	if err := cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = cmd.Wait() })
	err := wait.PollUntilContextTimeout(s.t.Context(), 50*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		status, _, _ := s.request(ctx, http.MethodGet, healthPath, s.authorization, "")
		return status == http.StatusOK, nil
	})
	if err != nil {
		s.t.Fatalf("%s is not ready: %v", s.binary, err)
	}
}

func (s *server) request(ctx context.Context, method, path, authorization, body string) (status int, response string, err error) {
	req, err := http.NewRequestWithContext(ctx, method, s.url()+path, strings.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Authorization", authorization)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	return resp.StatusCode, string(data), err
}

// call makes a request that must succeed, and decodes the first JSON value of its response unless into is nil.
func (s *server) call(t *testing.T, method, path, body string, into any) {
	t.Helper()
	status, response, err := s.request(t.Context(), method, path, s.authorization, body)
	if err == nil && status >= 300 {
		err = fmt.Errorf("status %d", status)
	}
	if err == nil && into != nil {
		err = json.NewDecoder(strings.NewReader(response)).Decode(into)
	}
	if err != nil {
		t.Fatalf("%s %s: %v: %s", method, path, err, response)
	}
}

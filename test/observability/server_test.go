// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import (
	"encoding/json"
	"net/http"
	"os/exec"
	"sync"
	"testing"
)

// startServer runs a program until the test ends or calls kill.
func startServer(t *testing.T, binary string, args ...string) (kill func()) {
	t.Helper()
	cmd := exec.Command(binary, args...)
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatalf("starting %s: %v", binary, err)
	}
	kill = sync.OnceFunc(func() {
		_ = cmd.Process.Kill() // It has no state to flush.
		_ = cmd.Wait()
	})
	t.Cleanup(kill)
	return kill
}

// getJSON decodes the response to a GET request.
func getJSON(t *testing.T, url string, into any) error {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	return json.NewDecoder(resp.Body).Decode(into)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package story tests against a real API server and real managers that the plugin's timeline and explain commands report
// an item's history and what blocks its notifications.
package story

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// user runs the plugin in a test's namespace.
type user struct {
	*framework.Env
	home string
}

// login returns a user with the given credentials.
func login(env *framework.Env, cfg *rest.Config) user {
	env.T.Helper()
	u := user{Env: env, home: env.T.TempDir()}
	u.WriteKubeconfig(filepath.Join(u.home, "config"), cfg)
	return u
}

// run runs the plugin and returns its output.
func (u user) run(args ...string) string {
	u.T.Helper()
	var out, errOut bytes.Buffer
	args = append([]string{"--kubeconfig", filepath.Join(u.home, "config"), "--cache-dir", filepath.Join(u.home, "cache")}, args...)
	if code := cli.Run(u.T.Context(), args, genericiooptions.IOStreams{In: strings.NewReader(""), Out: &out, ErrOut: &errOut}); code != 0 {
		u.T.Fatalf("%s: exit code %d: %s", strings.Join(args, " "), code, &errOut)
	}
	return out.String()
}

// runJSON runs the plugin and decodes its JSON output.
func runJSON[T any](u user, args ...string) T {
	u.T.Helper()
	var value T
	if err := json.Unmarshal([]byte(u.run(append(args, "-o", "json")...)), &value); err != nil {
		u.T.Fatal("decoding the plugin's output:", err)
	}
	return value
}

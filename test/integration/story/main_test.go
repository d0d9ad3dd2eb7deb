// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package story proves on a real API server, with real managers, that the plugin says what
// is true of an item: what has happened, and why nothing happens.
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

// user is somebody who runs the plugin in the namespace of a test.
type user struct {
	*framework.Env
	home string
}

// login is a user with these credentials.
func login(env *framework.Env, cfg *rest.Config) user {
	env.T.Helper()
	u := user{Env: env, home: env.T.TempDir()}
	u.WriteKubeconfig(filepath.Join(u.home, "config"), cfg)
	return u
}

// prints runs the plugin and returns what it prints.
func (u user) prints(args ...string) string {
	u.T.Helper()
	var out, errOut bytes.Buffer
	args = append([]string{"--kubeconfig", filepath.Join(u.home, "config"), "--cache-dir", filepath.Join(u.home, "cache")}, args...)
	if code := cli.Run(u.T.Context(), args, genericiooptions.IOStreams{In: strings.NewReader(""), Out: &out, ErrOut: &errOut}); code != 0 {
		u.T.Fatalf("%s: exit code %d: %s", strings.Join(args, " "), code, &errOut)
	}
	return out.String()
}

// reads runs the plugin and reads what it prints as JSON.
func reads[T any](u user, args ...string) T {
	u.T.Helper()
	var value T
	if err := json.Unmarshal([]byte(u.prints(append(args, "-o", "json")...)), &value); err != nil {
		u.T.Fatal("reading what the plugin prints:", err)
	}
	return value
}

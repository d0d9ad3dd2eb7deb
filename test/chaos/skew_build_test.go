// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// skewVariable names the environment variable that sets the skewed binary's clock offset in seconds. A negative offset puts the
// clock behind.
const skewVariable = "WORKITEM_CHAOS_CLOCK_SKEW"

// The skewed binary is cmd/manager built with a patched package time, whose Now adds the skew to the wall clock. The monotonic
// clock is unchanged, and so are timers and durations, as on a machine with a wrong clock.
const (
	nowBefore = "func Now() Time {\n\tsec, nsec, mono := runtimeNow()\n"
	nowAfter  = nowBefore + "\tsec += wallSkew\n"
	skewFile  = `package time

import "syscall"

var wallSkew = readWallSkew()

func readWallSkew() int64 {
	text, found := syscall.Getenv("` + skewVariable + `")
	if !found {
		return 0
	}
	seconds, err := atoi(text)
	if err != nil {
		panic("time: " + text + " is not a number of seconds")
	}
	return int64(seconds)
}
`
)

// errUnsupportedGo means that package time cannot be patched in this version of Go.
var errUnsupportedGo = errors.New("time.Now is not written as expected: this version of Go needs another replacement")

// patchTimeSource returns the source of package time with a skewed Now.
func patchTimeSource(source []byte) ([]byte, error) {
	if bytes.Count(source, []byte(nowBefore)) != 1 || bytes.Contains(source, []byte("wallSkew")) {
		return nil, errUnsupportedGo
	}
	return bytes.Replace(source, []byte(nowBefore), []byte(nowAfter), 1), nil
}

// buildSkewedManager builds the skewed binary and writes it and the patched sources to dir. The first build takes minutes
// because every package is recompiled against the patched package time.
func buildSkewedManager(dir string) (string, error) {
	root, err := goEnv("GOROOT")
	if err != nil {
		return "", err
	}
	module, err := goEnv("GOMOD")
	if err != nil {
		return "", err
	}
	original := filepath.Join(root, "src", "time", "time.go")
	source, err := os.ReadFile(original)
	if err != nil {
		return "", fmt.Errorf("reading package time: %w", err)
	}
	skewed, err := patchTimeSource(source)
	if err != nil {
		return "", err
	}
	files := map[string][]byte{"time.go": skewed, "skew.go": []byte(skewFile)}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return "", fmt.Errorf("writing package time: %w", err)
		}
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {
		original: filepath.Join(dir, "time.go"),
		filepath.Join(filepath.Dir(original), "zz_skew.go"): filepath.Join(dir, "skew.go"),
	}})
	if err != nil {
		return "", fmt.Errorf("encoding the overlay: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "overlay.json"), overlay, 0o600); err != nil {
		return "", fmt.Errorf("writing the overlay: %w", err)
	}
	binary := filepath.Join(dir, "manager")
	return binary, launch.Build(context.Background(), filepath.Dir(module), binary, "-overlay", filepath.Join(dir, "overlay.json"))
}

func goEnv(name string) (string, error) {
	out, err := exec.Command("go", "env", name).Output()
	if err != nil {
		return "", fmt.Errorf("running go env %s: %w", name, err)
	}
	return strings.TrimSpace(string(out)), nil
}

func TestSkewRejectsUnsupportedGoVersion(t *testing.T) {
	t.Parallel()
	root, err := goEnv("GOROOT")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(filepath.Join(root, "src", "time", "time.go"))
	if err != nil {
		t.Fatal(err)
	}
	skewed, err := patchTimeSource(source)
	if err != nil {
		t.Fatalf("patching the current Go version: %v", err)
	}
	for name, other := range map[string][]byte{
		"already patched": skewed,
		"different Now":   bytes.ReplaceAll(source, []byte("runtimeNow()"), []byte("otherNow()")),
		"duplicate Now":   append(bytes.Clone(source), nowBefore...),
		"empty source":    nil,
	} {
		if _, err := patchTimeSource(other); !errors.Is(err, errUnsupportedGo) {
			t.Errorf("%s: got %v, want errUnsupportedGo", name, err)
		}
	}
}

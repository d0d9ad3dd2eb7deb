// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The positions of the sources in a store.
const (
	fromEnvtest = iota
	fromConda
	fromBuild
)

var errNoNetwork = errors.New("dial tcp: no such host")

// newFakeStore returns the default store with installers that record their calls. Only the working ones succeed.
func newFakeStore(t *testing.T, working ...int) (s store, tried *[]int) {
	t.Helper()
	s, err := newStore("", t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	s.dir, tried = t.TempDir(), &[]int{}
	for i := range s.sources {
		s.sources[i].install = func(_ context.Context, _, dir string) error {
			*tried = append(*tried, i)
			if !slices.Contains(working, i) {
				return errNoNetwork
			}
			writeFakeBinaries(t, dir, binaries[:]...)
			return nil
		}
	}
	return s, tried
}

func TestAssetsLookupOrder(t *testing.T) {
	all := []int{fromEnvtest, fromConda, fromBuild}
	for name, tc := range map[string]struct {
		cached, working []int
		want, wantTried int
	}{
		"newest cached version": {cached: all[1:], working: all, want: fromBuild},
		"cached download":       {cached: all[:1], working: all, want: fromEnvtest},
		"older cached version":  {cached: []int{fromConda}, working: all, want: fromConda},
		"download":              {working: all, want: fromEnvtest, wantTried: 1},
		"conda-forge":           {working: all[1:], want: fromConda, wantTried: 2},
		"build":                 {working: all[2:], want: fromBuild, wantTried: 3},
	} {
		t.Run(name, func(t *testing.T) {
			s, tried := newFakeStore(t, tc.working...)
			for _, i := range tc.cached {
				writeFakeBinaries(t, s.sourceDir(s.sources[i]), binaries[:]...)
			}
			got, err := s.findOrInstall(t.Context())
			if want := s.sourceDir(s.sources[tc.want]); got != want || err != nil {
				t.Errorf("got %q and %v, want %q", got, err, want)
			}
			if !slices.Equal(*tried, all[:tc.wantTried]) {
				t.Errorf("tried the sources %v, want the first %d", *tried, tc.wantTried)
			}
		})
	}
}

func TestWorkingFallbackPrintsNoError(t *testing.T) {
	s, _ := newFakeStore(t, fromConda)
	var output strings.Builder
	s.logf = func(format string, args ...any) { fmt.Fprintf(&output, format+"\n", args...) }
	if _, err := s.findOrInstall(t.Context()); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(output.String(), errNoNetwork.Error()) {
		t.Errorf("want no network error in the output:\n%s", &output)
	}
}

func TestFailedInstallationReportsItsCauses(t *testing.T) {
	s, _ := newFakeStore(t)
	if _, err := s.findOrInstall(t.Context()); !errors.Is(err, errNoNetwork) {
		t.Errorf("got %v, want it to include %q", err, errNoNetwork)
	}
}

func TestSelectedVersionIsNeverSubstituted(t *testing.T) {
	defaults, _ := newFakeStore(t)
	newest := defaults.sources[fromBuild].kubernetes
	for requested, want := range map[string][]string{
		"":       {envtestVersions[0], condaVersions[0], newest},
		newest:   {newest, newest, newest},
		"1.37":   {"v1.37.0", newest},
		"1.34":   {"v1.34.1", "v1.34.3"},
		"1.30":   {"v1.30.3", "v1.30.3"},
		"1.32.3": {"v1.32.3", "v1.32.3"},
		"1.3":    nil,
		"1.30.x": nil,
		"latest": nil,
	} {
		s, err := newStore(requested, t.Logf)
		var got []string
		for _, from := range s.sources {
			got = append(got, from.kubernetes)
		}
		if !slices.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("version %q: got %v and error %v, want %v", requested, got, err, want)
		}
	}
}

func TestIncompleteCacheIsNotUsed(t *testing.T) {
	s, tried := newFakeStore(t)
	writeFakeBinaries(t, s.sourceDir(s.sources[fromBuild]), "etcd", "kube-apiserver")
	if _, err := s.findOrInstall(t.Context()); err == nil || !strings.Contains(err.Error(), AssetsVariable) {
		t.Errorf("got %v, want an error with a remedy", err)
	}
	if len(*tried) != len(s.sources) {
		t.Errorf("tried %v, want every source", *tried)
	}
}

func TestInterruptedDownloadTriesNoOtherSource(t *testing.T) {
	s, tried := newFakeStore(t, fromConda, fromBuild)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.sources[fromEnvtest].install = func(context.Context, string, string) error {
		cancel()
		return errors.New("interrupted")
	}
	if _, err := s.findOrInstall(ctx); !errors.Is(err, context.Canceled) || len(*tried) > 0 {
		t.Errorf("got %v after trying %v", err, *tried)
	}
}

func TestFilesOfAKilledProcessAreRemoved(t *testing.T) {
	s, _ := newFakeStore(t, fromBuild)
	left := filepath.Join(s.dir, "staging-1", "etcd")
	writeFile(t, left, "half", 0o600)
	if _, err := s.findOrInstall(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(left); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%s is still there: %v", left, err)
	}
}

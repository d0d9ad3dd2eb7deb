// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/tools/setup-envtest/remote"
)

const testVersion = "v1.30.1"

// createArchive creates an archive with the directory layout of the published ones.
func createArchive(t *testing.T, names ...string) []byte {
	t.Helper()
	packed := &bytes.Buffer{}
	zipped := gzip.NewWriter(packed)
	entries := tar.NewWriter(zipped)
	for _, name := range names {
		content := []byte("#!/bin/sh\necho " + name + "\n")
		header := &tar.Header{Name: "controller-tools/envtest/" + name, Mode: 0o755, Size: int64(len(content)), Typeflag: tar.TypeReg}
		if err := entries.WriteHeader(header); err != nil {
			t.Fatal(err)
		}
		if _, err := entries.Write(content); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(entries.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}

// startReleaseServer serves an index that lists one archive, and the archive.
func startReleaseServer(t *testing.T, version, digest string, archive http.HandlerFunc) downloader {
	t.Helper()
	mux := http.NewServeMux()
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	mux.HandleFunc("/index", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "releases:\n  %s:\n    envtest-%s-%s-%s.tar.gz:\n      hash: %s\n      selfLink: %s/archive\n",
			version, version, runtime.GOOS, runtime.GOARCH, digest, server.URL)
	})
	mux.Handle("/archive", archive)
	return downloader{client: remote.HTTPClient{IndexURL: server.URL + "/index"}, indexTimeout: time.Minute, archiveTimeout: time.Minute}
}

func digestOf(content []byte) string {
	sum := sha512.Sum512(content)
	return hex.EncodeToString(sum[:])
}

func TestDownload(t *testing.T) {
	complete := createArchive(t, "etcd", "kube-apiserver", "kubectl", "README.md")
	incomplete := createArchive(t, "etcd", "kubectl")
	for name, tc := range map[string]struct {
		version, digest string
		content         []byte
		want            bool
	}{
		"a complete archive is unpacked":     {testVersion, digestOf(complete), complete, true},
		"a wrong digest is rejected":         {testVersion, digestOf(incomplete), complete, false},
		"a missing digest is rejected":       {testVersion, "", complete, false},
		"an incomplete archive is rejected":  {testVersion, digestOf(incomplete), incomplete, false},
		"a non-archive is rejected":          {testVersion, digestOf([]byte("no")), []byte("no"), false},
		"another version is not substituted": {"v1.30.0", digestOf(complete), complete, false},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			dir := filepath.Join(root, "dir")
			archive := func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(tc.content) }
			err := startReleaseServer(t, tc.version, tc.digest, archive).fetch(t.Context(), testVersion, dir)
			t.Log(err)
			if (err == nil) != tc.want || (len(missingBinaries(dir)) == 0) != tc.want {
				t.Errorf("got %v and %v missing, want success: %t", err, missingBinaries(dir), tc.want)
			}
			assertNoStaging(t, root)
		})
	}
}

func assertNoStaging(t *testing.T, root string) {
	t.Helper()
	left, err := filepath.Glob(filepath.Join(root, stagingPattern))
	if err != nil || len(left) > 0 {
		t.Errorf("unfinished files are left: %v (%v)", left, err)
	}
}

func TestUnresponsiveIndexTimesOut(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) { <-req.Context().Done() }))
	t.Cleanup(server.Close)
	d := downloader{client: remote.HTTPClient{IndexURL: server.URL}, indexTimeout: 50 * time.Millisecond}
	if err := d.fetch(t.Context(), testVersion, t.TempDir()); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want a timeout", err)
	}
}

func TestStalledArchiveTimesOut(t *testing.T) {
	d := startReleaseServer(t, testVersion, digestOf(nil), func(w http.ResponseWriter, req *http.Request) {
		_ = http.NewResponseController(w).Flush()
		<-req.Context().Done()
	})
	d.archiveTimeout = 50 * time.Millisecond
	if err := d.fetch(t.Context(), testVersion, t.TempDir()); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want a timeout", err)
	}
}

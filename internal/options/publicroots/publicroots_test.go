// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package publicroots

import (
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyADistributionsBundleReplacesTheEmbeddedRoots(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	create := func(name, content string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	system := create("system.crt", "public roots")
	private := create("private.crt", "a private CA")
	empty := create("empty.crt", "")
	missing := filepath.Join(dir, "missing.crt")

	for name, c := range map[string]struct {
		bundles  []string
		certFile string
		want     bool
	}{
		"no bundle":                            {[]string{missing}, "", false},
		"an empty bundle":                      {[]string{empty}, "", false},
		"a bundle":                             {[]string{missing, system}, "", true},
		"SSL_CERT_FILE names the bundle":       {[]string{system}, system, true},
		"SSL_CERT_FILE names a hidden bundle":  {[]string{missing}, missing, false},
		"SSL_CERT_FILE names a private CA":     {[]string{missing}, private, false},
		"SSL_CERT_FILE takes a bundle's place": {[]string{system}, private, false},
	} {
		if got := usesBundle(c.bundles, c.certFile); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build unix

package controlplane

import (
	"path/filepath"
	"strings"
	"testing"
)

// fakeConda links the directory in $PACKAGES into the environment, and fails unless every package is pinned.
const fakeConda = `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
[ "$3 $4" = "kubernetes-server==1.30.1 kubernetes-client==1.30.1" ] || { echo "nothing provides $3"; exit 1; }
/bin/mkdir "$2" && /bin/ln -s "$PACKAGES" "$2/bin"
`

func TestInstallFromConda(t *testing.T) {
	for name, tc := range map[string]struct{ command, version, brokenBinary, wantErr string }{
		"micromamba":      {command: "micromamba", version: testVersion},
		"mamba":           {command: "mamba", version: testVersion},
		"conda":           {command: "conda", version: testVersion},
		"not installed":   {command: "other", version: testVersion, wantErr: "not on PATH"},
		"unknown version": {command: "conda", version: "v1.99.0", wantErr: "nothing provides kubernetes-server==1.99.0"},
		"broken binary":   {command: "conda", version: testVersion, brokenBinary: "etcd", wantErr: "etcd --version"},
	} {
		t.Run(name, func(t *testing.T) {
			path, packages, cache := t.TempDir(), t.TempDir(), t.TempDir()
			writeFile(t, filepath.Join(path, tc.command), fakeConda, 0o700)
			writeFakeBinaries(t, packages, append(binaries[:], controllerManager)...)
			if tc.brokenBinary != "" {
				writeFile(t, filepath.Join(packages, tc.brokenBinary), "#!/bin/sh\nexit 1\n", 0o700)
			}
			t.Setenv("PATH", path)
			t.Setenv("PACKAGES", packages)

			dir := filepath.Join(cache, "dir")
			err := installFromConda(t.Context(), tc.version, dir)
			isInstalled := len(missingBinaries(dir)) == 0 && isBinary(dir, controllerManager)
			if shouldInstall := tc.wantErr == ""; isInstalled != shouldInstall || (err == nil) != shouldInstall {
				t.Fatalf("installed: %t, error: %v", isInstalled, err)
			}
			if err != nil && !strings.Contains(err.Error(), tc.wantErr) {
				t.Errorf("got %v, want %q", err, tc.wantErr)
			}
			assertNoStaging(t, cache)
		})
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pemtest

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

// Request describes a certificate for IssueWithOpenSSL.
type Request struct {
	CommonName string
	Expiry     time.Time
	IsCA       bool
	// Start defaults to the year 2000.
	Start time.Time
	// Extensions are lines of an OpenSSL configuration that add to the defaults or override them.
	Extensions string
	// Issuer is nil for a self-signed certificate.
	Issuer *Issued
	// Key is an existing key, as for a cross-signed certificate. By default, a new one is generated.
	Key string
}

// Issued is a certificate and its key in PEM format.
type Issued struct{ Certificate, Key string }

// opensslConfig replaces the defaults of the host.
const opensslConfig = `
[req]
distinguished_name = policy
[ca]
default_ca = own
[own]
database = index
serial = serial
new_certs_dir = .
default_md = sha256
policy = policy
[policy]
commonName = supplied
[extensions]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
`

// IssueWithOpenSSL creates a certificate with "openssl ca", which accepts an expiry in the past.
func IssueWithOpenSSL(t *testing.T, r Request) *Issued {
	t.Helper()
	if _, err := exec.LookPath("openssl"); err != nil {
		prerequisite.SkipOrFailf(t, "openssl is not on PATH: run make test-tools")
	}
	dir := t.TempDir()
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), "openssl", append(args, "-out", "out")...)
		cmd.Dir = dir
		if log, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, log)
		}
		out, err := os.ReadFile(filepath.Join(dir, "out"))
		if err != nil {
			t.Fatal(err)
		}
		return string(out)
	}
	write := func(name, content string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	write("index", "")
	write("serial", "1000\n")
	config := write("config", fmt.Sprintf("%sbasicConstraints = CA:%t\n%s\n", opensslConfig, r.IsCA, r.Extensions))
	start := cmp.Or(r.Start, time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC))
	key := cmp.Or(r.Key, run("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"))
	request := write("request", run("req", "-new", "-config", config, "-key", write("key", key), "-subj", "/CN="+r.CommonName))
	signer := []string{"-selfsign", "-keyfile", "key"}
	if r.Issuer != nil {
		signer = []string{"-cert", write("issuer", r.Issuer.Certificate), "-keyfile", write("issuer-key", r.Issuer.Key)}
	}
	return &Issued{Key: key, Certificate: run(append([]string{
		"ca", "-batch", "-notext", "-config", config, "-in", request, "-extensions", "extensions",
		"-startdate", start.UTC().Format("20060102150405Z"), "-enddate", r.Expiry.UTC().Format("20060102150405Z"),
	}, signer...)...)}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package publicroots supplies the public root CAs where the system has no CA bundle, as in the release images.
package publicroots

import (
	"crypto/x509"
	"os"
	"runtime"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// distributionBundles are the files in which crypto/x509 looks for the roots of a Linux distribution.
var distributionBundles = []string{
	"/etc/ssl/certs/ca-certificates.crt",
	"/etc/pki/tls/certs/ca-bundle.crt",
	"/etc/ssl/ca-bundle.pem",
	"/etc/pki/tls/cacert.pem",
	"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
	"/etc/ssl/cert.pem",
}

// Install adds the embedded public roots to the system's CAs, such as a mounted private CA. It leaves a system with a
// CA bundle alone, because its administrator may have removed a root on purpose.
//
// Call it once, from a main package with the directive "go:debug x509usefallbackroots=1". Without that, Go ignores
// these roots as soon as the system has a single CA.
func Install() {
	if runtime.GOOS == "darwin" || runtime.GOOS == "windows" {
		return // The operating system verifies certificates.
	}
	if usesBundle(distributionBundles, os.Getenv("SSL_CERT_FILE")) {
		return
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool() // No CA file is readable.
	}
	for root := range bundle.Roots() {
		certificate, err := x509.ParseCertificate(root.Certificate)
		if err != nil {
			continue // A root that Go cannot parse verifies nothing.
		}
		pool.AddCertWithConstraint(certificate, root.Constraint)
	}
	x509.SetFallbackRoots(pool)
}

// usesBundle reports whether crypto/x509 reads one of the bundles. If certFile is set, it reads that file instead.
func usesBundle(bundles []string, certFile string) bool {
	for _, path := range bundles {
		if certFile != "" && certFile != path {
			continue
		}
		if info, err := os.Stat(path); err == nil && info.Size() > 0 {
			return true
		}
	}
	return false
}

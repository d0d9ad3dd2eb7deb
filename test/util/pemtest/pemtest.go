// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pemtest creates certificates and private keys, and detects a key that has leaked.
package pemtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"
)

// SerialNumber is the serial number of every certificate, as it is encoded.
const SerialNumber = "\x7f\x01\x02\x03\x04\x05\x06\x07"

// NewCertificate returns a self-signed certificate and its P-256 key in PEM format.
func NewCertificate(tb testing.TB, commonName string, expiry time.Time) (certificate, key string) {
	tb.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		tb.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: new(big.Int).SetBytes([]byte(SerialNumber)), Subject: pkix.Name{CommonName: commonName},
		NotBefore: time.Unix(0, 0), NotAfter: expiry,
	}
	certificateDER, err := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		tb.Fatal(err)
	}
	keyDER, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		tb.Fatal(err)
	}
	return EncodeBlock("CERTIFICATE", certificateDER), EncodeBlock("PRIVATE KEY", keyDER)
}

// EncodeBlock returns a PEM block.
func EncodeBlock(label string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: label, Bytes: der}))
}

// EncodeBase64 encodes text like a value of a Secret.
func EncodeBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

// HasKey reports whether text contains a P-256 key from a PKCS #8 block, as it is or encoded in base64 once or twice.
func HasKey(text, key string) bool {
	secret := strings.Split(key, "\n")[2][:24] // These characters encode only the private part.
	once := listEncodings(secret)
	forms := append([]string{secret}, once...)
	for _, form := range once {
		forms = append(forms, listEncodings(form)...)
	}
	return slices.ContainsFunc(forms, func(form string) bool { return strings.Contains(text, form) })
}

// listEncodings returns the base64 of a fragment at each of the three offsets that it can have in a longer text.
func listEncodings(fragment string) []string {
	var encodings []string
	for offset := range 3 {
		rest := fragment[offset:]
		encodings = append(encodings, EncodeBase64(rest[:len(rest)/3*3]))
	}
	return encodings
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package certificate reads the expiry of X.509 certificates from PEM data, and removes everything else from such data.
//
// The data may contain private keys, so no error quotes any part of it.
package certificate

import (
	"bytes"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"time"
)

const (
	blockType = "CERTIFICATE"
	beginLine = "-----BEGIN " + blockType + "-----"
	endLine   = "-----END " + blockType + "-----"
)

// certificate is an X.509 certificate as defined in RFC 5280, section 4.1. crypto/x509 would reject
// certificates that are in use and whose expiry is clear, such as those with a negative serial number.
type certificate struct {
	Raw  asn1.RawContent
	Body struct {
		Version      int `asn1:"optional,explicit,default:0,tag:0"`
		SerialNumber asn1.RawValue
		Algorithm    pkix.AlgorithmIdentifier
		Issuer       asn1.RawValue
		Validity     struct{ NotBefore, NotAfter time.Time }
		Subject      asn1.RawValue
		PublicKey    asn1.RawValue
		IssuerID     asn1.RawValue `asn1:"optional,tag:1"`
		SubjectID    asn1.RawValue `asn1:"optional,tag:2"`
		Extensions   asn1.RawValue `asn1:"optional,tag:3"`
	}
	Algorithm pkix.AlgorithmIdentifier
	Signature asn1.BitString
}

// readBundle returns a summary of each certificate in PEM data. At a corrupt certificate, it returns the summaries so far and an
// error. It must not skip the certificate silently, because that certificate may expire first. Data without any certificate is an
// error too.
func readBundle(data []byte) (summaries []*summary, err error) {
	certificates, isIntact := parseBundle(data)
	for i := range certificates {
		summaries = append(summaries, summarize(&certificates[i]))
	}
	switch {
	case !isIntact:
		err = fmt.Errorf("certificate %d in the data is corrupt; replace or remove it", len(certificates)+1)
	case len(certificates) == 0:
		err = errors.New("the data has no certificate; provide one in PEM format, starting with " + beginLine +
			", or convert DER with: openssl x509 -inform der -in FILE")
	}
	return summaries, err
}

// Filter removes everything but the certificates from PEM data. It encodes each certificate again, so that no private key, PEM
// header or other text remains. A certificate is kept whole, because anything that its issuer put into it counts as public.
//
// At a corrupt certificate, Filter writes an empty CERTIFICATE block and stops. The corrupt block could contain a key, so it is
// not copied. The empty block does not parse either, so FindExpiry reports the same error for the output as for the input.
func Filter(data []byte) []byte {
	certificates, isIntact := parseBundle(data)
	var out []byte
	for _, c := range certificates {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: c.Raw})...)
	}
	if !isIntact {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: blockType})...)
	}
	return out
}

// parseBundle returns the certificates in PEM data. At the first corrupt certificate, it returns those found so far, and isIntact
// is false. It searches for the BEGIN and END lines itself, because pem.Decode silently skips a malformed or indented block.
func parseBundle(data []byte) (certificates []certificate, isIntact bool) {
	for {
		beforeEnd, rest, hasEnd := bytes.Cut(data, []byte(endLine))
		_, body, hasBegin := bytes.Cut(beforeEnd, []byte(beginLine))
		if !hasBegin && !hasEnd {
			return certificates, true // No block is left.
		}
		if !hasBegin || !hasEnd {
			return certificates, false // The block lacks its first or last line.
		}
		c, ok := parseCertificate(body)
		if !ok {
			return certificates, false
		}
		certificates = append(certificates, c)
		data = rest
	}
}

// parseCertificate parses the text between the first and the last line of a PEM block.
func parseCertificate(body []byte) (c certificate, ok bool) {
	if bytes.Contains(body, []byte(beginLine)) {
		return c, false // A second BEGIN line means that this block lacks its END line. pem.Decode would skip to the second block.
	}
	// Rebuild the block, because pem.Decode does not accept BEGIN and END lines that are indented.
	text := fmt.Appendf(nil, "%s\n%s\n%s\n", beginLine, bytes.TrimSpace(body), endLine)
	block, _ := pem.Decode(text)
	if block == nil || block.Type != blockType {
		return c, false
	}
	rest, err := asn1.Unmarshal(block.Bytes, &c)
	return c, err == nil && len(rest) == 0
}

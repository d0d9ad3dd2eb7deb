// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"bytes"
	"cmp"
	"crypto/x509/pkix"
	"encoding/asn1"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// summary is what decides whether a certificate's expiry matters, and how a message names it.
type summary struct {
	name   string
	expiry time.Time
	// subject is empty if the certificate has only alternative names.
	subject, issuer string
	// keyID and issuerKeyID are empty if the certificate lacks these extensions.
	keyID, issuerKeyID string
	// hasCAFlag is set if the basic constraints mark a CA. Old roots have no extensions, so they are neither that nor a leaf.
	hasCAFlag, isLeaf bool
	// hasNamesakeIssuer is set if another key with the same subject issued it, as for a server certificate that is marked as a CA.
	hasNamesakeIssuer bool
}

// maxNameLength is the limit of a common name in RFC 5280.
const maxNameLength = 64

func summarize(c *certificate) *summary {
	var constraints struct {
		IsCA bool `asn1:"optional"`
	}
	var authority struct {
		KeyID []byte `asn1:"optional,tag:0"`
	}
	var keyID []byte
	var alternativeNames []asn1.RawValue
	var extensions []pkix.Extension
	_, _ = asn1.Unmarshal(c.Body.Extensions.Bytes, &extensions) // A malformed extension must not hide the expiry.
	// read decodes the standard extension with the object identifier 2.5.29.number.
	read := func(number int, value any) (isPresent bool) {
		i := slices.IndexFunc(extensions, func(e pkix.Extension) bool { return e.Id.Equal(asn1.ObjectIdentifier{2, 5, 29, number}) })
		if i >= 0 {
			_, _ = asn1.Unmarshal(extensions[i].Value, value)
		}
		return i >= 0
	}
	const (
		subjectKeyIdentifier   = 14
		subjectAltName         = 17
		basicConstraints       = 19
		authorityKeyIdentifier = 35
	)
	read(subjectKeyIdentifier, &keyID)
	read(authorityKeyIdentifier, &authority)
	hasConstraints := read(basicConstraints, &constraints)
	hasAlternativeNames := read(subjectAltName, &alternativeNames)
	isSelfIssued := bytes.Equal(c.Body.Subject.Bytes, c.Body.Issuer.Bytes)
	isOldRoot := !hasConstraints && !hasAlternativeNames && isSelfIssued
	isSignedByOtherKey := len(authority.KeyID) > 0 && !bytes.Equal(authority.KeyID, keyID)
	return &summary{
		name:              apiutil.Shorten(findName(c, alternativeNames), maxNameLength),
		expiry:            c.Body.Validity.NotAfter.UTC(),
		subject:           string(c.Body.Subject.Bytes),
		issuer:            string(c.Body.Issuer.Bytes),
		keyID:             string(keyID),
		issuerKeyID:       string(authority.KeyID),
		hasCAFlag:         constraints.IsCA,
		isLeaf:            !constraints.IsCA && !isOldRoot,
		hasNamesakeIssuer: isSelfIssued && isSignedByOtherKey,
	}
}

// findName returns the common name, or else an alternative name or the whole subject.
func findName(c *certificate, alternativeNames []asn1.RawValue) string {
	var sequence pkix.RDNSequence
	var subject pkix.Name
	_, _ = asn1.Unmarshal(c.Body.Subject.FullBytes, &sequence) // A malformed subject gives no name.
	subject.FillFromRDNSequence(&sequence)
	const emailTag, dnsTag, uriTag = 1, 2, 6
	alternative := ""
	for _, name := range alternativeNames {
		if slices.Contains([]int{emailTag, dnsTag, uriTag}, name.Tag) {
			alternative = cmp.Or(alternative, string(name.Bytes))
		}
	}
	return cmp.Or(subject.CommonName, alternative, subject.String(), "without a name")
}

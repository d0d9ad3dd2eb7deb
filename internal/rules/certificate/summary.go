// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"bytes"
	"cmp"
	"crypto/x509/pkix"
	"encoding/asn1"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// summary is what decides whether a certificate's expiry matters, and how a message names it.
type summary struct {
	name          string
	start, expiry time.Time
	// alternativeNames has the subject alternative names in a form that can be compared.
	alternativeNames string
	publicKey        string
	// subject is empty if the certificate has only alternative names.
	subject, issuer string
	// keyID and issuerKeyID are empty if the certificate lacks these extensions.
	keyID, issuerKeyID string
	// hasCAFlag is set if the basic constraints mark a CA. Old roots have no extensions, so they lack the flag but are no leaf.
	hasCAFlag, isLeaf bool
	// hasNamesakeIssuer is set if the issuer has the same subject but another key. The certificate may then be a server's, even if
	// it is marked as a CA.
	hasNamesakeIssuer bool
}

// maxNameLength is the limit of a common name in RFC 5280.
const maxNameLength = 64

// extensions has the content of the X.509 extensions that a summary needs.
type extensions struct {
	keyID, issuerKeyID []byte
	alternativeNames   []asn1.RawValue
	isCA               bool
	// hasConstraints and hasAlternativeNames are set if the extension is present, even if it is empty or malformed.
	hasConstraints, hasAlternativeNames bool
}

// readExtensions decodes the X.509 extensions of a certificate. It ignores errors, because the certificate's expiry must be
// tracked even if an extension is malformed.
func readExtensions(c *certificate) extensions {
	var encoded []pkix.Extension
	_, _ = asn1.Unmarshal(c.Body.Extensions.Bytes, &encoded)
	// decode finds the extension with the object identifier 2.5.29.number, and unmarshals its value into target.
	decode := func(number int, target any) (isPresent bool) {
		id := asn1.ObjectIdentifier{2, 5, 29, number}
		i := slices.IndexFunc(encoded, func(e pkix.Extension) bool { return e.Id.Equal(id) })
		if i < 0 {
			return false
		}
		_, _ = asn1.Unmarshal(encoded[i].Value, target)
		return true
	}
	const (
		subjectKeyIdentifier   = 14
		subjectAltName         = 17
		basicConstraints       = 19
		authorityKeyIdentifier = 35
	)

	var found extensions
	decode(subjectKeyIdentifier, &found.keyID)
	found.hasAlternativeNames = decode(subjectAltName, &found.alternativeNames)

	var constraints struct {
		IsCA bool `asn1:"optional"`
	}
	found.hasConstraints = decode(basicConstraints, &constraints)
	found.isCA = constraints.IsCA

	var authority struct {
		KeyID []byte `asn1:"optional,tag:0"`
	}
	decode(authorityKeyIdentifier, &authority)
	found.issuerKeyID = authority.KeyID
	return found
}

// summarize extracts the name, expiry and issuer of a certificate, and decides whether the certificate is a CA or a leaf. A leaf
// is the certificate of a server or client.
func summarize(c *certificate) *summary {
	ext := readExtensions(c)
	isSelfIssued := bytes.Equal(c.Body.Subject.Bytes, c.Body.Issuer.Bytes)
	// Very old root CAs have no extensions, and so no CA flag. A self-issued certificate without basic constraints therefore counts
	// as a CA. The exception is a certificate with alternative names, which is probably a server's self-signed certificate.
	isOldRoot := isSelfIssued && !ext.hasConstraints && !ext.hasAlternativeNames
	isSignedByOtherKey := len(ext.issuerKeyID) > 0 && !bytes.Equal(ext.issuerKeyID, ext.keyID)
	return &summary{
		name:              apiutil.Shorten(findName(c, ext.alternativeNames), maxNameLength),
		alternativeNames:  joinNames(ext.alternativeNames),
		publicKey:         string(c.Body.PublicKey.Bytes),
		start:             c.Body.Validity.NotBefore.UTC(),
		expiry:            c.Body.Validity.NotAfter.UTC(),
		subject:           string(c.Body.Subject.Bytes),
		issuer:            string(c.Body.Issuer.Bytes),
		keyID:             string(ext.keyID),
		issuerKeyID:       string(ext.issuerKeyID),
		hasCAFlag:         ext.isCA,
		isLeaf:            !ext.isCA && !isOldRoot,
		hasNamesakeIssuer: isSelfIssued && isSignedByOtherKey,
	}
}

// joinNames returns the same text for the same names in any order.
func joinNames(names []asn1.RawValue) string {
	encoded := make([]string, len(names))
	for i, name := range names {
		encoded[i] = string(name.FullBytes) // This includes the length, so the names need no separator.
	}
	slices.Sort(encoded)
	return strings.Join(encoded, "")
}

// describe returns a phrase such as "certificate shop.example.com" or "CA certificate Example Root".
func (c *summary) describe() string {
	if c.isLeaf {
		return "certificate " + c.name
	}
	return "CA certificate " + c.name
}

// findName returns the name by which a message refers to a certificate: the common name, or else an alternative name or the
// whole subject.
func findName(c *certificate, alternativeNames []asn1.RawValue) string {
	var sequence pkix.RDNSequence
	_, _ = asn1.Unmarshal(c.Body.Subject.FullBytes, &sequence) // A malformed subject gives no name.
	var subject pkix.Name
	subject.FillFromRDNSequence(&sequence)
	return cmp.Or(subject.CommonName, findTextName(alternativeNames), subject.String(), "without a name")
}

// findTextName returns the first alternative name that is text, or "" if there is none. Other kinds, such as IP addresses, are binary.
func findTextName(alternativeNames []asn1.RawValue) string {
	const emailTag, dnsTag, uriTag = 1, 2, 6
	for _, name := range alternativeNames {
		isText := slices.Contains([]int{emailTag, dnsTag, uriTag}, name.Tag)
		if isText && len(name.Bytes) > 0 {
			return string(name.Bytes)
		}
	}
	return ""
}

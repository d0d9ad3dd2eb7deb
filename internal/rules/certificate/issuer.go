// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"slices"
	"time"
)

// IssuerExpiry returns when the server's own certificate in a PEM chain can no longer be verified, because a CA on which it depends
// has expired. The CAs come from the chain and from caData. ok is false if the certificate itself expires no later.
//
// Unreadable data is ignored, so that it cannot hide the expiry of the certificate itself.
func IssuerExpiry(chainData, caData []byte) (expiry time.Time, ok bool) {
	chain, _ := readBundle(chainData)
	if len(chain) == 0 {
		return time.Time{}, false
	}
	separateCAs, _ := readBundle(caData)
	_, cas := splitLeaves(slices.Concat(chain, separateCAs))
	own := findEndOfChain(chain)
	expiry = pathExpiry(own, cas, map[*summary]time.Time{})
	return expiry, expiry.Before(own.expiry)
}

// pathExpiry returns when the last path from a certificate to a root expires. There are several paths if a CA was renewed with the
// same key, or is cross-signed. known has the results so far.
func pathExpiry(c *summary, cas []*summary, known map[*summary]time.Time) time.Time {
	if expiry, ok := known[c]; ok {
		return expiry
	}
	known[c] = c.expiry // This also ends the recursion if two CAs have signed each other.
	if isSelfSigned(c) {
		return c.expiry
	}
	var paths []time.Time
	for _, ca := range cas {
		if mayBeIssuer(ca, c) {
			paths = append(paths, pathExpiry(ca, cas, known))
		}
	}
	if len(paths) == 0 {
		return c.expiry // The data lacks the issuer, as it does for a public CA.
	}
	if last := slices.MaxFunc(paths, time.Time.Compare); last.Before(c.expiry) {
		known[c] = last
	}
	return known[c]
}

func mayBeIssuer(ca, c *summary) bool {
	if ca.subject != c.issuer {
		return false
	}
	if ca.publicKey == c.publicKey {
		return false // A certificate with the subject of its CA would otherwise match itself.
	}
	if ca.keyID == "" || c.issuerKeyID == "" {
		return true
	}
	return ca.keyID == c.issuerKeyID
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"time"
)

// maxExpiries limits the dates of one object.
const maxExpiries = 100

// Expiry is a time at which one or more certificates expire.
type Expiry struct {
	// Name is a phrase such as "certificate shop.example.com" or "CA certificate Example Root". It is unique in its list.
	Name string
	Time time.Time
}

var numberSuffix = regexp.MustCompile(` \(\d+\)$`)

// IsSameName reports whether two values of Expiry.Name are equal apart from a number, as "certificate shop" and
// "certificate shop (2)" are. A certificate's number changes when an earlier one with its name is removed.
func IsSameName(a, b string) bool {
	return numberSuffix.ReplaceAllString(a, "") == numberSuffix.ReplaceAllString(b, "")
}

// FindExpiry returns the earliest expiry in PEM data. It ignores the old certificate of a CA if the data also has the CA's
// renewed certificate.
func FindExpiry(data []byte) (time.Time, error) {
	bundle, err := readBundle(data)
	if err != nil {
		return time.Time{}, err
	}
	current := dropReplaced(bundle, bundle) // This is never empty, because the certificate that expires last has no successor.
	return slices.MinFunc(current, compareExpiry).expiry, nil
}

// ListExpiries returns the expiries of the leaves in PEM data, followed by those of the CAs that have not been replaced. A leaf is a
// certificate that is not a CA. Together with an error, it returns the expiries of the certificates that it could read.
func ListExpiries(data []byte) ([]Expiry, error) {
	bundle, err := readBundle(data)
	leaves, cas := splitLeaves(dropReplaced(bundle, bundle))
	return nameExpiries(leaves, cas), err
}

// ListChainExpiries returns the expiries that matter to a TLS server. chainData is the chain that the server presents, such as
// tls.crt. caData has further CAs, such as ca.crt, and may be empty.
//
// The result lists the leaves, which are the server's own certificates, and then the CAs that expire before the last leaf. A CA
// that expires later is omitted, because the server needs a new chain by then anyway. If some certificates are unreadable, the
// result has the expiries of the others and comes with an error.
func ListChainExpiries(chainData, caData []byte) ([]Expiry, error) {
	chain, err := readBundle(chainData)
	if len(chain) == 0 {
		return nil, err
	}
	if !slices.ContainsFunc(chain, isLeaf) {
		// All certificates are marked as CAs, but one of them must be the server's. OpenSSL sets that mark by default.
		findEndOfChain(chain).isLeaf = true
	}
	separateCAs, caErr := readBundle(caData)
	// readBundle also returns an error for blank data, but caData is optional.
	hasUnreadableCAs := caErr != nil && len(bytes.TrimSpace(caData)) > 0
	if err == nil && hasUnreadableCAs {
		err = fmt.Errorf("only the chain is tracked, not all of its CAs, such as those in ca.crt: %w", caErr)
	}

	// Drop the CAs that were renewed. The server sends only the chain, so a CA in the chain needs its successor in the chain too.
	// For a CA in caData, the successor can be in either list.
	leaves, chainCAs := splitLeaves(dropReplaced(chain, chain))
	separateCAs = dropReplaced(separateCAs, slices.Concat(chain, separateCAs))

	lastLeaf := slices.MaxFunc(leaves, compareExpiry) // The chain has a leaf by now, and dropReplaced keeps every leaf.
	outlastsLeaves := func(ca *summary) bool { return !ca.expiry.Before(lastLeaf.expiry) }
	cas := slices.DeleteFunc(slices.Concat(chainCAs, separateCAs), outlastsLeaves)
	return nameExpiries(leaves, cas), err
}

// findEndOfChain returns the server's own certificate: the first certificate that is not the issuer of another one in the chain.
// It is not always chain[0], because a chain can be in the wrong order.
func findEndOfChain(chain []*summary) *summary {
	isIssuer := map[string]bool{} // By subject.
	for _, c := range chain {
		if c.issuer != c.subject { // A self-signed certificate does not count as its own issuer.
			isIssuer[c.issuer] = true
		}
	}
	for _, c := range chain {
		if !isIssuer[c.subject] {
			return c
		}
	}
	return chain[0] // The certificates have issued each other.
}

func isLeaf(c *summary) bool { return c.isLeaf }

func compareExpiry(a, b *summary) int { return a.expiry.Compare(b.expiry) }

// dropReplaced returns a copy of certificates without the CAs that have a successor in bundle. During the rotation of a CA, the
// data has both its old and its new certificate, and the expiry of the old certificate does not matter.
//
// A successor is a CA with the same subject and CA flag that expires later. If the old CA's key has signed another certificate in
// bundle, the successor must also have the same key.
func dropReplaced(certificates, bundle []*summary) []*summary {
	// Record the latest expiry of each CA twice: once among all its certificates, and once among those with the same key.
	type identity struct {
		subject, keyID string
		hasCAFlag      bool
	}
	const anyKey = ""
	latestExpiry := map[identity]time.Time{}
	for _, c := range bundle {
		if c.isLeaf || c.subject == "" {
			continue // Only a CA with a subject can be a successor.
		}
		withAnyKey := identity{subject: c.subject, keyID: anyKey, hasCAFlag: c.hasCAFlag}
		withSameKey := identity{subject: c.subject, keyID: c.keyID, hasCAFlag: c.hasCAFlag}
		for _, id := range []identity{withAnyKey, withSameKey} {
			if c.expiry.After(latestExpiry[id]) {
				latestExpiry[id] = c.expiry
			}
		}
	}

	isIssuingKey := findIssuingKeys(bundle)
	isReplaced := func(c *summary) bool {
		if c.isLeaf || c.hasNamesakeIssuer {
			return false // This may be a server's certificate, which stays in use even if a later certificate has the same subject.
		}
		requiredKey := anyKey
		if isIssuingKey[c.keyID] {
			requiredKey = c.keyID // A successor with another key could not verify the certificates that c has signed.
		}
		successor := identity{subject: c.subject, keyID: requiredKey, hasCAFlag: c.hasCAFlag}
		return latestExpiry[successor].After(c.expiry)
	}
	return slices.DeleteFunc(slices.Clone(certificates), isReplaced)
}

// findIssuingKeys returns the IDs of the keys that have signed a certificate in the bundle. Self-signed certificates do not
// count.
func findIssuingKeys(bundle []*summary) map[string]bool {
	keyIDs := map[string]bool{}
	for _, c := range bundle {
		if c.issuerKeyID != "" && c.issuerKeyID != c.keyID {
			keyIDs[c.issuerKeyID] = true
		}
	}
	return keyIDs
}

// splitLeaves divides certificates into the leaves and the CAs.
func splitLeaves(certificates []*summary) (leaves, cas []*summary) {
	for _, c := range certificates {
		if c.isLeaf {
			leaves = append(leaves, c)
		} else {
			cas = append(cas, c)
		}
	}
	return leaves, cas
}

// nameExpiries turns certificates into a list of at most maxExpiries named expiries: first the leaves and then the CAs, each
// earliest first. It sorts both arguments in place.
//
// Certificates that expire at the same time share one Expiry, because a source has one item for each date. The Expiry is named
// after the first of them. A repeated name gets a number, as in "certificate shop (2)".
func nameExpiries(leaves, cas []*summary) []Expiry {
	slices.SortStableFunc(leaves, compareExpiry)
	slices.SortStableFunc(cas, compareExpiry)
	var expiries []Expiry
	countByName := map[string]int{}
	for _, c := range slices.Concat(leaves, cas) {
		if len(expiries) == maxExpiries {
			break
		}
		if slices.ContainsFunc(expiries, func(e Expiry) bool { return e.Time.Equal(c.expiry) }) {
			continue
		}
		name := "certificate " + c.name
		if !c.isLeaf {
			name = "CA " + name
		}
		countByName[name]++
		if countByName[name] > 1 {
			name += fmt.Sprintf(" (%d)", countByName[name])
		}
		expiries = append(expiries, Expiry{Name: name, Time: c.expiry})
	}
	return expiries
}

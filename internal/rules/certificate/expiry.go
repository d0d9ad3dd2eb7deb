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

// FindExpiry returns the earliest expiry in PEM data, ignoring the CAs that a later certificate in the data replaces.
func FindExpiry(data []byte) (time.Time, error) {
	bundle, err := readBundle(data)
	if err != nil {
		return time.Time{}, err
	}
	current := dropReplaced(bundle, bundle)
	return slices.MinFunc(current, compareExpiry).expiry, nil
}

// ListExpiries returns the expiries of the leaves in PEM data, followed by those of the CAs that have not been replaced. A leaf is a
// certificate that is not a CA. Together with an error, it returns the expiries of the certificates that it could read.
func ListExpiries(data []byte) ([]Expiry, error) {
	bundle, err := readBundle(data)
	leaves, cas := splitLeaves(dropReplaced(bundle, bundle))
	return nameExpiries(leaves, cas), err
}

// ListChainExpiries is like ListExpiries for the chain that a server presents, such as tls.crt, and its CAs, such as ca.crt. caData
// may be empty. A CA is listed only if it expires before the last leaf, because the chain is of no use after that anyway.
func ListChainExpiries(chainData, caData []byte) ([]Expiry, error) {
	chain, err := readBundle(chainData)
	if len(chain) == 0 {
		return nil, err
	}
	if !slices.ContainsFunc(chain, isLeaf) {
		// A chain must have a server certificate, but OpenSSL marks that as a CA by default.
		findEndOfChain(chain).isLeaf = true
	}
	separateCAs, caErr := readBundle(caData)
	hasUnreadableCAs := caErr != nil && len(bytes.TrimSpace(caData)) > 0
	if err == nil && hasUnreadableCAs {
		err = fmt.Errorf("only the chain is tracked, not all of its CAs, such as those in ca.crt: %w", caErr)
	}

	// Clients get the chain as it is, so a CA in it is not replaced by a later one in caData. The reverse is possible.
	leaves, chainCAs := splitLeaves(dropReplaced(chain, chain))
	separateCAs = dropReplaced(separateCAs, slices.Concat(chain, separateCAs))

	lastLeaf := slices.MaxFunc(leaves, compareExpiry)
	outlastsLeaves := func(ca *summary) bool { return !ca.expiry.Before(lastLeaf.expiry) }
	cas := slices.DeleteFunc(slices.Concat(chainCAs, separateCAs), outlastsLeaves)
	return nameExpiries(leaves, cas), err
}

// findEndOfChain returns the server's own certificate, which is the first that has issued no other certificate in the chain.
func findEndOfChain(chain []*summary) *summary {
	isIssuer := map[string]bool{} // By subject.
	for _, c := range chain {
		if c.issuer != c.subject { // Signing itself does not count.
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

// dropReplaced returns the certificates without the CAs that have a successor in the bundle. During a rotation, a bundle has both
// the old and the new certificate of a CA, and the expiry of the old one does not matter.
func dropReplaced(certificates, bundle []*summary) []*summary {
	// A successor has the identity of the old CA, and expires later.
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
			return false // A server still presents its certificate, even if the data has a later one with that subject.
		}
		requiredKey := anyKey
		if isIssuingKey[c.keyID] {
			requiredKey = c.keyID // Only a CA with the same key can verify what this one has issued.
		}
		successor := identity{subject: c.subject, keyID: requiredKey, hasCAFlag: c.hasCAFlag}
		return latestExpiry[successor].After(c.expiry)
	}
	return slices.DeleteFunc(slices.Clone(certificates), isReplaced)
}

// findIssuingKeys returns the set of the IDs of the keys that have signed a certificate in the bundle, other than their own.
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

// nameExpiries returns the expiries of the leaves and then those of the CAs, each earliest first. It sorts both arguments in place.
// Certificates that expire at the same time share one Expiry, which is named after the first of them.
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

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

// IsSameName reports whether two names differ at most in the number that makes them unique, which changes when one is removed.
func IsSameName(a, b string) bool {
	return numberSuffix.ReplaceAllString(a, "") == numberSuffix.ReplaceAllString(b, "")
}

// FindExpiry returns the earliest time of ListExpiries.
func FindExpiry(data []byte) (time.Time, error) {
	all, err := readBundle(data)
	if err != nil {
		return time.Time{}, err
	}
	current := dropReplaced(all, all)
	return slices.MinFunc(current, compareExpiry).expiry, nil
}

// ListExpiries returns the expiries of the leaves in PEM data, followed by those of the CAs that have not been replaced.
// With an error, it returns those of the certificates that it could read.
func ListExpiries(data []byte) ([]Expiry, error) {
	all, err := readBundle(data)
	leaves, others := splitLeaves(dropReplaced(all, all))
	return nameExpiries(leaves, others), err
}

// ListChainExpiries is ListExpiries for the chain that a server presents, and the CAs that belong to it, which may be empty. It omits
// the CAs that outlast the leaves.
func ListChainExpiries(chainData, caData []byte) ([]Expiry, error) {
	chain, err := readBundle(chainData)
	if len(chain) == 0 {
		return nil, err
	}
	if !slices.ContainsFunc(chain, isLeaf) {
		findEndOfChain(chain).isLeaf = true // OpenSSL marks a server certificate as a CA by default.
	}
	cas, caErr := readBundle(caData)
	hasUnreadableCAs := caErr != nil && len(bytes.TrimSpace(caData)) > 0
	if err == nil && hasUnreadableCAs {
		err = fmt.Errorf("only the chain is tracked, not all of its CAs, such as those in ca.crt: %w", caErr)
	}
	// Clients get the chain as it is, so a newer certificate among the CAs replaces none in it.
	leaves, others := splitLeaves(dropReplaced(chain, chain))
	currentCAs := dropReplaced(cas, slices.Concat(chain, cas))
	others = slices.Concat(others, currentCAs)
	lastLeaf := slices.MaxFunc(leaves, compareExpiry)
	others = slices.DeleteFunc(others, func(c *summary) bool { return !c.expiry.Before(lastLeaf.expiry) })
	return nameExpiries(leaves, others), err
}

// findEndOfChain returns the first certificate that has not issued one with another subject.
func findEndOfChain(chain []*summary) *summary {
	isIssuer := map[string]bool{}
	for _, c := range chain {
		if c.issuer != c.subject {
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

// dropReplaced omits each CA for which context has a later one with its subject, because a bundle keeps the old certificate during a
// rotation. If the key has changed, the old one stays for as long as context has a certificate that it issued.
func dropReplaced(certificates, context []*summary) []*summary {
	type identity struct {
		subject, keyID string
		hasCAFlag      bool
	}
	hasIssued := map[string]bool{} // By key ID.
	latest := map[identity]time.Time{}
	for _, c := range context {
		if c.issuerKeyID != "" && c.issuerKeyID != c.keyID {
			hasIssued[c.issuerKeyID] = true
		}
		if c.isLeaf || c.subject == "" {
			continue
		}
		withAnyKey := identity{subject: c.subject, hasCAFlag: c.hasCAFlag}
		withSameKey := identity{subject: c.subject, keyID: c.keyID, hasCAFlag: c.hasCAFlag}
		for _, id := range []identity{withAnyKey, withSameKey} {
			if c.expiry.After(latest[id]) {
				latest[id] = c.expiry
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(certificates), func(c *summary) bool {
		if c.isLeaf || c.hasNamesakeIssuer {
			return false
		}
		id := identity{subject: c.subject, hasCAFlag: c.hasCAFlag}
		if hasIssued[c.keyID] {
			id.keyID = c.keyID // Only a CA with the same key can verify what this one has issued.
		}
		return latest[id].After(c.expiry)
	})
}

// splitLeaves divides certificates into the leaves and the others. It modifies its argument.
func splitLeaves(all []*summary) (leaves, others []*summary) {
	leaves = slices.DeleteFunc(slices.Clone(all), func(c *summary) bool { return !c.isLeaf })
	others = slices.DeleteFunc(all, isLeaf)
	return leaves, others
}

// nameExpiries returns the distinct expiries of both lists, each in order of time.
func nameExpiries(leaves, others []*summary) []Expiry {
	slices.SortStableFunc(leaves, compareExpiry)
	slices.SortStableFunc(others, compareExpiry)
	var expiries []Expiry
	uses := map[string]int{}
	for _, c := range slices.Concat(leaves, others) {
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
		uses[name]++
		if uses[name] > 1 {
			name += fmt.Sprintf(" (%d)", uses[name])
		}
		expiries = append(expiries, Expiry{Name: name, Time: c.expiry})
	}
	return expiries
}

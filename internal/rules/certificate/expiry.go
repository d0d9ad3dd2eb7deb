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
	return slices.MinFunc(dropReplaced(all, all), compareExpiry).expiry, nil
}

// ListExpiries returns the expiries of the leaves in PEM data, followed by those of the CAs that have not been replaced.
// With an error, it returns those of the certificates that it could read.
func ListExpiries(data []byte) ([]Expiry, error) {
	all, err := readBundle(data)
	return nameExpiries(splitLeaves(dropReplaced(all, all))), err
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
	if err == nil && caErr != nil && len(bytes.TrimSpace(caData)) > 0 {
		err = fmt.Errorf("only the chain is tracked, not all of its CAs, such as those in ca.crt: %w", caErr)
	}
	// Clients get the chain as it is, so a newer certificate among the CAs replaces none in it.
	leaves, others := splitLeaves(dropReplaced(chain, chain))
	last := slices.MaxFunc(leaves, compareExpiry).expiry
	others = slices.Concat(others, dropReplaced(cas, slices.Concat(chain, cas)))
	others = slices.DeleteFunc(others, func(c *summary) bool { return !c.expiry.Before(last) })
	return nameExpiries(leaves, others), err
}

// findEndOfChain returns the first certificate that has not issued one with another subject.
func findEndOfChain(chain []*summary) *summary {
	isIssuer := map[string]bool{}
	for _, c := range chain {
		isIssuer[c.issuer] = isIssuer[c.issuer] || c.issuer != c.subject
	}
	return chain[max(0, slices.IndexFunc(chain, func(c *summary) bool { return !isIssuer[c.subject] }))]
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
	hasIssued := map[string]bool{}
	latest := map[identity]time.Time{}
	for _, c := range context {
		if c.issuerKeyID != "" && c.issuerKeyID != c.keyID {
			hasIssued[c.issuerKeyID] = true
		}
		for _, id := range []identity{{c.subject, "", c.hasCAFlag}, {c.subject, c.keyID, c.hasCAFlag}} {
			if !c.isLeaf && c.subject != "" && c.expiry.After(latest[id]) {
				latest[id] = c.expiry
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(certificates), func(c *summary) bool {
		id := identity{subject: c.subject, hasCAFlag: c.hasCAFlag}
		if hasIssued[c.keyID] {
			id.keyID = c.keyID
		}
		return !c.isLeaf && !c.hasNamesakeIssuer && latest[id].After(c.expiry)
	})
}

func splitLeaves(all []*summary) (leaves, others []*summary) {
	return slices.DeleteFunc(slices.Clone(all), func(c *summary) bool { return !c.isLeaf }), slices.DeleteFunc(all, isLeaf)
}

// nameExpiries returns the distinct expiries of both lists, each in order of time.
func nameExpiries(leaves, others []*summary) []Expiry {
	slices.SortStableFunc(leaves, compareExpiry)
	slices.SortStableFunc(others, compareExpiry)
	var expiries []Expiry
	uses := map[string]int{}
	for _, c := range slices.Concat(leaves, others) {
		if len(expiries) == maxExpiries || slices.ContainsFunc(expiries, func(e Expiry) bool { return e.Time.Equal(c.expiry) }) {
			continue
		}
		name := "certificate " + c.name
		if !c.isLeaf {
			name = "CA " + name
		}
		if uses[name]++; uses[name] > 1 {
			name += fmt.Sprintf(" (%d)", uses[name])
		}
		expiries = append(expiries, Expiry{Name: name, Time: c.expiry})
	}
	return expiries
}

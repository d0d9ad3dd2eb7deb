// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"slices"
	"time"
)

// dropReplaced returns a copy of certificates without the CAs that have a successor among candidates, and adds those to r.Replaced.
// During the rotation of a CA, the data has both its old and its new certificate, and the expiry of the old one does not matter.
//
// In doubt, a certificate stays: a user can cancel a needless item, but cannot see a missing one.
func (r *Reader) dropReplaced(certificates, candidates []*summary, used issuers) []*summary {
	var kept []*summary
	for _, c := range certificates {
		if hasSuccessor(c, candidates, used, c.expiry) {
			r.addReplaced(c)
		} else {
			kept = append(kept, c)
		}
	}
	return kept
}

func (r *Reader) addReplaced(c *summary) {
	if len(r.Replaced) < maxExpiries {
		r.Replaced = append(r.Replaced, Expiry{Name: c.describe(), Time: c.expiry})
	}
}

// hasSuccessor reports whether one of the candidates can replace c, and starts no later than latestStart.
func hasSuccessor(c *summary, candidates []*summary, used issuers, latestStart time.Time) bool {
	needsSameKey := used.mayHaveSigned(c)
	return slices.ContainsFunc(candidates, func(later *summary) bool {
		if later.start.After(latestStart) {
			return false
		}
		if later.alternativeNames != c.alternativeNames {
			return false // These are two servers. OpenSSL marks a self-signed certificate as a CA by default.
		}
		return isLaterNamesake(later, c, needsSameKey)
	})
}

// hasLaterNamesake is a weaker form of hasSuccessor, for a certificate whose expiry would otherwise hide all later dates.
func (r *Reader) hasLaterNamesake(c *summary, candidates []*summary, used issuers) bool {
	if c.isLeaf && r.CanSkipLeaves {
		return slices.ContainsFunc(candidates, func(later *summary) bool {
			return later.subject == c.subject && later.expiry.After(c.expiry)
		})
	}
	needsSameKey := used.keyIDs[c.keyID]
	return slices.ContainsFunc(candidates, func(later *summary) bool { return isLaterNamesake(later, c, needsSameKey) })
}

// isLaterNamesake reports whether later and c are CAs with the same subject, of which c expires first.
func isLaterNamesake(later, c *summary, needsSameKey bool) bool {
	if c.isLeaf || c.hasNamesakeIssuer {
		return false // This may be a server's certificate, which stays in use even if a later certificate has the same subject.
	}
	if later.isLeaf || later.hasCAFlag != c.hasCAFlag {
		return false
	}
	if c.subject == "" || later.subject != c.subject {
		return false
	}
	if needsSameKey && later.publicKey != c.publicKey {
		return false // It could not verify the certificates that c has signed.
	}
	return later.expiry.After(c.expiry)
}

// issuers records which CAs have signed the certificates of a bundle.
type issuers struct {
	// keyIDs has the keys in the bundle that another certificate names as its issuer's.
	keyIDs map[string]bool
	// withoutKeyID has the subjects of the issuers for which a certificate names no key.
	withoutKeyID map[string]bool
	// withUnknownKeyID has the subjects of the issuers for which a certificate names a key ID that none in the bundle has.
	withUnknownKeyID map[string]bool
}

func findIssuers(bundle []*summary) issuers {
	isKnownKey := map[string]bool{}
	for _, c := range bundle {
		isKnownKey[c.keyID] = true
	}
	found := issuers{keyIDs: map[string]bool{}, withoutKeyID: map[string]bool{}, withUnknownKeyID: map[string]bool{}}
	for _, c := range bundle {
		if isSelfSigned(c) {
			continue
		}
		switch {
		case c.issuerKeyID == "":
			found.withoutKeyID[c.issuer] = true
		case isKnownKey[c.issuerKeyID]:
			found.keyIDs[c.issuerKeyID] = true
		default:
			found.withUnknownKeyID[c.issuer] = true
		}
	}
	return found
}

func isSelfSigned(c *summary) bool {
	if c.issuerKeyID != "" {
		return c.issuerKeyID == c.keyID
	}
	return c.issuer == c.subject && !c.isLeaf // A leaf can have the subject of its CA.
}

// mayHaveSigned reports whether another certificate in the bundle may depend on the key of a CA.
func (used issuers) mayHaveSigned(ca *summary) bool {
	if used.withoutKeyID[ca.subject] {
		return true
	}
	if ca.keyID == "" {
		return used.withUnknownKeyID[ca.subject]
	}
	return used.keyIDs[ca.keyID]
}

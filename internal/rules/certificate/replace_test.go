// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func startOf(year int) time.Time { return time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC) }

// issueRoot returns a self-signed CA certificate with the name "root".
func issueRoot(t *testing.T, from, until int, extensions string) *pemtest.Issued {
	t.Helper()
	return pemtest.IssueWithOpenSSL(t, pemtest.Request{
		CommonName: "root", IsCA: true, Start: startOf(from), Expiry: startOf(until), Extensions: extensions,
	})
}

func TestOnlyASuccessorReplacesACA(t *testing.T) {
	t.Parallel()
	const noKeyIDs = "subjectKeyIdentifier = none\nauthorityKeyIdentifier = none"
	old := issueRoot(t, 2020, 2028, "")
	next := issueRoot(t, 2027, 2040, "")
	server := issueRoot(t, 2020, 2028, "subjectAltName = DNS:a,DNS:b")
	otherServer := issueRoot(t, 2027, 2040, "subjectAltName = DNS:a,IP:192.0.2.1")
	oldWithoutID := issueRoot(t, 2020, 2028, noKeyIDs)
	leafWithoutID := pemtest.IssueWithOpenSSL(t, pemtest.Request{CommonName: "shop", Expiry: startOf(2030), Issuer: old, Extensions: noKeyIDs})
	const both = "CA root 2028, CA root (2) 2040"
	for name, tc := range map[string]struct {
		data []byte
		want string
	}{
		"a rotation":                      {joinPEM(next, old), "CA root 2040"},
		"a rotation without key IDs":      {joinPEM(oldWithoutID, issueRoot(t, 2027, 2040, noKeyIDs)), "CA root 2040"},
		"the same names in another order": {joinPEM(server, issueRoot(t, 2027, 2040, "subjectAltName = DNS:b,DNS:a")), "CA root 2040"},
		"other names":                     {joinPEM(otherServer, server), both},
		"names on the later one only":     {joinPEM(otherServer, old), both},
		"a gap":                           {joinPEM(old, issueRoot(t, 2029, 2040, "")), both},
		"a gap that a third one closes":   {joinPEM(old, issueRoot(t, 2029, 2040, ""), issueRoot(t, 2028, 2030, "")), "CA root 2040"},
		"a leaf without a key ID":         {joinPEM(leafWithoutID, old, next), "shop 2030, " + both},
		"a renewal with the same key":     {joinPEM(leafWithoutID, old, issue(t, "CA root", 2040, nil, old.Key)), "shop 2030, CA root 2040"},
		"a leaf of the successor":         {joinPEM(issue(t, "shop", 2030, next), oldWithoutID, next), "shop 2030, CA root 2040"},
		"a leaf of an unknown key":        {joinPEM(issue(t, "shop", 2030, old), oldWithoutID, next), "shop 2030, " + both},
	} {
		if got := describeExpiries(new(certificate.Reader).ListExpiries(tc.data)); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
	const want = "shop 2030, CA root 2028"
	if got := describeExpiries(new(certificate.Reader).ListChainExpiries(joinPEM(leafWithoutID), joinPEM(old, next))); got != want {
		t.Errorf("a chain with a leaf without a key ID: got %q, want %q", got, want)
	}
}

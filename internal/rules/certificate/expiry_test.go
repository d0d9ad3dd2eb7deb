// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

func issue(t *testing.T, name string, year int, issuer *pemtest.Issued, key ...string) *pemtest.Issued {
	t.Helper()
	return pemtest.IssueWithOpenSSL(t, pemtest.Request{
		CommonName: strings.TrimPrefix(name, "CA "), IsCA: strings.HasPrefix(name, "CA "),
		Expiry: time.Date(year, 1, 5, 0, 0, 0, 0, time.UTC), Issuer: issuer, Key: strings.Join(key, ""),
	})
}

func joinPEM(all ...*pemtest.Issued) (data []byte) {
	for _, c := range all {
		data = append(data, c.Certificate+c.Key...)
	}
	return certificate.Filter(data)
}

func describeExpiries(expiries []certificate.Expiry, err error) string {
	var texts []string
	for _, e := range expiries {
		texts = append(texts, fmt.Sprint(strings.Replace(e.Name, "certificate ", "", 1), " ", e.Time.Year()))
	}
	if err != nil {
		cause, _, _ := strings.Cut(err.Error(), ";")
		texts = append(texts, cause)
	}
	return strings.Join(texts, ", ")
}

func TestChainsListTheLeafAndEachEarlierCA(t *testing.T) {
	t.Parallel()
	root, namesake, old := issue(t, "CA root", 2040, nil), issue(t, "CA shop", 2036, nil), issue(t, "CA root", 2028, nil)
	crossSigned := issue(t, "CA root", 2021, issue(t, "CA other", 2021, nil), root.Key)
	leaf, oldLeaf := issue(t, "shop", 2030, root), issue(t, "shop", 2030, old)
	const caError = "shop 2030, only the chain is tracked, not all of its CAs, such as those in ca.crt: "
	for name, tc := range map[string]struct {
		chain, cas []byte
		want       string
	}{
		"ordinary":                {joinPEM(leaf, root), joinPEM(root), "shop 2030"},
		"same subject":            {joinPEM(issue(t, "shop", 2027, namesake), namesake), nil, "shop 2027"},
		"cross-signed":            {joinPEM(leaf, crossSigned), nil, "shop 2030, CA root 2021"},
		"cross-signed and served": {joinPEM(leaf, crossSigned), joinPEM(root), "shop 2030, CA root 2021"},
		"cross-signed and unused": {joinPEM(leaf), joinPEM(crossSigned, root), "shop 2030"},
		"CA expires first":        {joinPEM(oldLeaf), joinPEM(old), "shop 2030, CA root 2028"},
		"CA in both keys":         {joinPEM(oldLeaf, old), joinPEM(old), "shop 2030, CA root 2028"},
		"CA before the leaf":      {joinPEM(old, oldLeaf), nil, "shop 2030, CA root 2028"},
		"rotated CA":              {joinPEM(leaf), joinPEM(old, root), "shop 2030"},
		"leaf of the old CA":      {joinPEM(oldLeaf), joinPEM(old, root), "shop 2030, CA root 2028"},
		"appended leaf":           {joinPEM(issue(t, "shop", 2027, root), leaf), nil, "shop 2027, shop (2) 2030"},
		"self-signed as a CA":     {joinPEM(namesake), joinPEM(namesake), "shop 2036"},
		"corrupt CA": {
			joinPEM(leaf), joinPEM(root)[:200], caError + "certificate 1 in the data is corrupt",
		},
		"unreadable CA":               {joinPEM(leaf), []byte("0\x82"), caError + "the data has no certificate"},
		"corrupt intermediate":        {append(joinPEM(leaf), joinPEM(root)[:200]...), nil, "shop 2030, certificate 2 in the data is corrupt"},
		"reversed and marked as a CA": {joinPEM(old, issue(t, "CA shop", 2030, old)), nil, "shop 2030, CA root 2028"},
	} {
		if got := describeExpiries(new(certificate.Reader).ListChainExpiries(tc.chain, tc.cas)); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
	bundle := joinPEM(root, issue(t, "CA gone", 2020, nil), old, issue(t, "pinned", 2021, root))
	if got := describeExpiries(new(certificate.Reader).ListExpiries(bundle)); got != "pinned 2021, CA gone 2020, CA root 2040" {
		t.Errorf("a bundle with expired certificates: got %q", got)
	}
}

func TestEarliestExpiryIsNotHiddenByTheSameSubject(t *testing.T) {
	t.Parallel()
	ca := issue(t, "CA shop", 2036, nil)
	leaf := issue(t, "shop", 2027, ca)
	for _, data := range [][]byte{
		joinPEM(leaf, ca), joinPEM(ca, leaf), joinPEM(leaf, issue(t, "shop", 2028, ca)), joinPEM(issue(t, "CA shop", 2027, ca), ca),
	} {
		if got, err := new(certificate.Reader).FindExpiry(data); err != nil || got.Year() != 2027 {
			t.Errorf("got %s and %v, want 2027", got, err)
		}
	}
}

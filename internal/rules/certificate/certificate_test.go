// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificate_test

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
	"github.com/workitem-operator/workitem-operator/test/util/pemtest"
)

type bundleCase struct {
	data string
	// want is the year of the expiry, or the start of the error.
	want string
}

func newBundleCases(tb testing.TB) (cases map[string]bundleCase, key string) {
	tb.Helper()
	issue := func(name string, year int) string {
		text, _ := pemtest.NewCertificate(tb, name, time.Date(year, 12, 31, 23, 59, 59, 0, time.UTC))
		return text
	}
	leaf, key := pemtest.NewCertificate(tb, "shop", time.Date(2031, 3, 1, 0, 0, 0, 0, time.UTC))
	ca, block := issue("ca", 2040), func(text string) []byte { b, _ := pem.Decode([]byte(text)); return b.Bytes }
	negative := bytes.Replace(block(leaf), []byte(pemtest.SerialNumber), []byte("\xff"+pemtest.SerialNumber[1:]), 1)
	withHeader := strings.Replace(leaf, "-----\n", "-----\nKey: "+pemtest.EncodeBase64(key)+"\n\n", 1)
	const none, first, second = "the data has no certificate", "certificate 1 in the data is corrupt", "certificate 2 in the data is corrupt"
	return map[string]bundleCase{
		"one certificate":         {leaf, "2031"},
		"chain":                   {ca + leaf, "2031"},
		"rotated CA":              {issue("ca", 2020) + ca + issue("ca", 2030) + issue("other", 2045), "2040"},
		"expired CA":              {ca + issue("other", 1999), "1999"},
		"no subjects":             {issue("", 2035) + issue("", 2033), "2033"},
		"no expiry":               {issue("device", 9999), "9999"},
		"negative serial number":  {pemtest.EncodeBlock("CERTIFICATE", negative), "2031"},
		"CRLF":                    {strings.ReplaceAll(ca+leaf, "\n", "\r\n"), "2031"},
		"byte order mark":         {"\ufeff" + leaf + ca, "2031"},
		"indentation":             {ca + strings.ReplaceAll("\n"+leaf, "\n", "\n  "), "2031"},
		"no newline between":      {strings.TrimSpace(ca) + strings.TrimSpace(leaf), "2031"},
		"text between":            {"Bag Attributes\n  name: ca\n" + ca + "# shop\n" + leaf + "end", "2031"},
		"key between":             {key + ca + key + leaf + key, "2031"},
		"key in a header":         {withHeader, "2031"},
		"empty":                   {"", none},
		"only a key":              {key, none},
		"DER":                     {string(block(leaf)), none},
		"key labeled certificate": {ca + strings.ReplaceAll(key, "PRIVATE KEY", "CERTIFICATE"), second},
		"key after the DER":       {pemtest.EncodeBlock("CERTIFICATE", append(block(leaf), block(key)...)), first},
		"key in an open block":    {leaf[:200] + "\n" + key + "-----END CERTIFICATE-----\n", first},
		"invalid base64":          {ca + leaf[:100] + "!" + leaf[101:], second},
		"truncated at the end":    {ca + leaf[:200], second},
		"truncated before others": {leaf[:200] + "\n" + ca, first},
		"first line missing":      {ca + leaf[10:], second},
	}, key
}

func TestExpiryOfBundles(t *testing.T) {
	t.Parallel()
	cases, key := newBundleCases(t)
	for name, tc := range cases {
		expiry, err := new(certificate.Reader).FindExpiry([]byte(tc.data))
		got := expiry.Format("2006")
		if err != nil {
			got, _, _ = strings.Cut(err.Error(), ";")
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
		if filtered := string(certificate.Filter([]byte(tc.data))); pemtest.HasKey(filtered+fmt.Sprint(err), key) {
			t.Errorf("%s: the key is in %q or %v", name, filtered, err)
		}
	}
}

// Filter must not change the expiry or the error, and its output must consist of bare CERTIFICATE blocks.
func FuzzFilter(f *testing.F) {
	cases, _ := newBundleCases(f)
	for _, tc := range cases {
		f.Add([]byte(tc.data))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		filtered := certificate.Filter(data)
		if before, after := fmt.Sprint(new(certificate.Reader).FindExpiry(data)), fmt.Sprint(new(certificate.Reader).FindExpiry(filtered)); before != after {
			t.Errorf("the result changes from %s to %s", before, after)
		}
		var bare string
		for block, rest := pem.Decode(filtered); block != nil; block, rest = pem.Decode(rest) {
			text := pemtest.EncodeBlock("CERTIFICATE", block.Bytes)
			if _, err := new(certificate.Reader).FindExpiry([]byte(text)); err == nil || len(block.Bytes) == 0 {
				bare += text
			}
		}
		if bare != string(filtered) {
			t.Errorf("the output has more than certificates: %q", filtered)
		}
	})
}

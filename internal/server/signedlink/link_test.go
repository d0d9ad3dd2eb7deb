// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signedlink_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

var (
	noon   = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	secret = strings.Repeat("k", 32)
	keys   = signedlink.Keys{{Secret: []byte(secret)}}
	grant  = signedlink.Grant{
		Namespace: "ops", Name: "approve-release", UID: "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10", Occurrence: 2, Provider: "platform/pager", Since: noon,
	}
)

const address = "https://workitems.example.com"

func TestTokenRoundTripAndExpiry(t *testing.T) {
	t.Parallel()
	got, err := signedlink.Verify(grant.Token(keys), keys)
	if err != nil || got != grant {
		t.Errorf("got %+v, %v", got, err)
	}
	later := noon.AddDate(0, 0, 90)
	for due, start := range map[time.Time]time.Time{{}: noon, noon.Add(-time.Hour): noon, later: later} {
		if end := start.Add(signedlink.Lifetime); got.IsExpired(due, end.Add(-time.Second)) || !got.IsExpired(due, end) {
			t.Errorf("with the due time %s, the grant does not expire exactly at %s", due, end)
		}
	}
}

// Neither a valid link nor read access to an outbox allows forging another link.
func TestTamperedTokensAreRejected(t *testing.T) {
	t.Parallel()
	token := grant.Token(keys)
	frozen := strings.TrimPrefix(grant.UnsignedURL(address), address+"/a/")
	other := grant
	other.Name = "approve-payment"
	forged := other.Token(keys)
	invalid := map[string]string{
		"": "", "frozen": frozen, "signature of another item": forged[:len(forged)-24] + token[len(token)-24:], "longer": token + "A", "signature alone": token[len(token)-24:],
		"upper case": strings.ToUpper(token), "seal as signature": token[:len(token)-24] + grant.Seal("", keys),
	}
	for cut := range token {
		invalid["truncated to "+token[:cut]] = token[:cut]
	}
	for name, text := range invalid {
		if got, err := signedlink.Verify(text, keys); !errors.Is(err, signedlink.ErrInvalid) || got != (signedlink.Grant{}) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
	if _, err := signedlink.Verify(token, nil); !errors.Is(err, signedlink.ErrInvalid) {
		t.Errorf("without keys: %v", err)
	}
}

// A receiver that stores idempotency keys compares the bodies of all attempts.
func TestLinkIsStableAcrossKeyRotation(t *testing.T) {
	t.Parallel()
	frozen := []byte(`{"url":"` + grant.UnsignedURL(address+"/") + `","again":"` + grant.UnsignedURL(address) + `"}`)
	dir := fstest.MapFS{"key": {Data: []byte(secret + "\n")}, "..data": {Data: []byte("no key")}}
	read := func() signedlink.Keys {
		t.Helper()
		found, err := signedlink.ReadKeys(dir)
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	first := string(grant.Sign(frozen, read()))
	if want := `{"url":"` + address + "/a/" + grant.Token(keys) + `"`; !strings.HasPrefix(first, want) || len(first) != len(frozen) || strings.Contains(first, "xxx") {
		t.Fatalf("got %s, want %s", first, want)
	}
	dir["2026-12-02"] = &fstest.MapFile{Data: []byte(strings.Repeat("n", 32))}
	if again := string(grant.Sign(frozen, read())); again != first {
		t.Errorf("adding a key changed the body: got\n%s, want\n%s", again, first)
	}
	later := grant
	later.Since = noon.Add(24 * time.Hour)
	token := later.Token(read())
	if got, err := signedlink.Verify(token, read()); err != nil || got != later || token == later.Token(keys) {
		t.Errorf("the new key is not used after its start date: %+v, %v", got, err)
	}
	if got, err := signedlink.Verify(grant.Token(keys), read()); err != nil || got != grant {
		t.Errorf("verifying the earlier link: got %+v, %v", got, err)
	}
	delete(dir, "key")
	if _, err := signedlink.Verify(grant.Token(keys), read()); !errors.Is(err, signedlink.ErrInvalid) {
		t.Errorf("verifying the earlier link after its key was removed: got %v, want ErrInvalid", err)
	}
}

func TestSignLeavesBodyWithoutLinkUnchanged(t *testing.T) {
	t.Parallel()
	other := grant
	other.Occurrence++
	body := []byte(other.UnsignedURL(address))
	if got := grant.Sign(body, keys); string(got) != string(body) {
		t.Errorf("got %s", got)
	}
	if got := other.Sign(body, nil); string(got) != string(body) {
		t.Errorf("without keys: got %s", got)
	}
}

// The receiver's response is stored in the outbox and may echo the request.
func TestSignatureIsRedactedFromResponses(t *testing.T) {
	t.Parallel()
	token := grant.Token(keys)
	signature := token[len(token)-24:]
	response := `400 "` + address + "/a/" + token + `" and ` + token
	for cut := len(response) - 23; cut <= len(response); cut++ {
		got := grant.Redact(response[:cut])
		if strings.Contains(got, signature[:1]+signature[1:4]) || strings.Count(got, "[REDACTED]") != 2 {
			t.Errorf("got %s", got)
		}
	}
	if got := grant.Redact("503 busy"); got != "503 busy" {
		t.Errorf("got %s", got)
	}
}

func TestReadKeysReportsInvalidKeys(t *testing.T) {
	t.Parallel()
	good := &fstest.MapFile{Data: []byte(secret)}
	for wantErr, dir := range map[string]fstest.MapFS{
		"no valid link signing key":      {"..data": good},
		`"new" must be named "key" or`:   {"key": good, "new": good},
		`"key" has 3 characters`:         {"key": {Data: []byte("abc\n")}},
		`"2026-12-02" has 0 characters,`: {"key": good, "2026-12-02": {}},
	} {
		wantKeys := 0
		for name, file := range dir {
			if name == "key" && file == good {
				wantKeys++ // An invalid key does not affect the valid ones.
			}
		}
		if found, err := signedlink.ReadKeys(dir); err == nil || len(found) != wantKeys || !strings.Contains(err.Error(), wantErr) {
			t.Errorf("got %v, %v; want %d and %q", found, err, wantKeys, wantErr)
		}
	}
}

func TestTokenFromPath(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{"/a/abc": "abc", "/duties/items/a/abc": "abc", "/": "", "/a": "", "/a/": "", "/favicon.ico": ""} {
		if got := signedlink.TokenFromPath(path); got != want {
			t.Errorf("%s: got %q", path, got)
		}
	}
}

func TestLinkOfThePreviousReleaseStillWorks(t *testing.T) {
	t.Parallel()
	const token = "b3BzL2FwcHJvdmUtcmVsZWFzZS81ZDBjM2E1Mi04ZjBlLTRmM2ItOWE1My0wZDZmM2ExYzllMTAvMi8xNzk2MTI2NDAwL3BsYXRmb3JtL3BhZ2VyYKH0K90qqHVoG9b9Zy7RnLvG" // As a163f13e signed it.
	if got, err := signedlink.Verify(token, keys); err != nil || got != grant {
		t.Errorf("got %+v and %v, want %+v", got, err, grant)
	}
}

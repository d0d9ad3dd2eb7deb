// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"html"
	"net/url"
	"slices"
	"strings"
)

// minPart is the minimum length, in bytes, at which a component of a secret URL is redacted on its own. Shorter ones
// ("v1", "api") are common in error messages.
const minPart = 6

// listEncodings returns the encodings in which a secret may be echoed back.
func listEncodings(secret string) []string {
	if len(secret) < minSecret {
		return []string{secret}
	}
	query := url.QueryEscape(secret)
	forms := []string{
		secret,
		query,
		strings.ReplaceAll(query, "+", "%20"),
		url.PathEscape(secret),
		(&url.URL{Path: secret}).EscapedPath(),
		html.EscapeString(secret),
	}
	forms = append(forms, jsonForms(secret)...)
	return append(forms, base64Forms(secret)...)
}

// jsonForms covers encoders that escape <, > and & and those that escape /.
func jsonForms(secret string) []string {
	var forms []string
	for _, escapeHTML := range []bool{true, false} {
		var buf bytes.Buffer
		encoder := json.NewEncoder(&buf)
		encoder.SetEscapeHTML(escapeHTML)
		if err := encoder.Encode(secret); err != nil {
			continue
		}
		form := strings.Trim(strings.TrimSpace(buf.String()), `"`)
		forms = append(forms, form, strings.ReplaceAll(form, "/", `\/`))
	}
	return forms
}

// base64Forms returns the part of the secret's base64 encoding that is independent of the surrounding bytes, for each
// of the three possible alignments within a longer text ("user:secret").
func base64Forms(secret string) []string {
	var forms []string
	for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		for before := range 3 {
			shifted := append(make([]byte, before), secret...)
			encoded := encoding.EncodeToString(shifted)
			// A character encodes six bits. Drop the characters that include bits of the neighbouring bytes.
			begin := (before*8 + 5) / 6
			end := (before + len(secret)) * 8 / 6
			if form := encoded[begin:end]; len(form) >= 2*minSecret {
				forms = append(forms, form)
			}
		}
	}
	return forms
}

// URLSecrets returns the strings to redact for a URL that is itself a secret: the whole URL with and without its
// scheme, the host, path and query, their longer components, and the result of UserSecrets.
func URLSecrets(u *url.URL) []string {
	plain := *u
	plain.User = nil
	whole := plain.String()
	secrets := []string{u.String(), whole, strings.TrimPrefix(whole, plain.Scheme+"://")}

	main := []string{u.Host, u.Hostname(), u.RequestURI(), u.EscapedPath(), u.Path, u.RawQuery}
	secrets = append(secrets, dropShorterThan(minSecret, main)...)

	parts := slices.Concat(strings.Split(u.EscapedPath(), "/"), strings.Split(u.Path, "/"))
	for name, values := range u.Query() {
		parts = append(parts, name)
		parts = append(parts, values...)
	}
	secrets = append(secrets, dropShorterThan(minPart, parts)...)
	return append(secrets, UserSecrets(u)...)
}

// UserSecrets returns the strings to redact for the user information of any URL. The credential is the password, or
// the username if there is no password. It is returned as it appears in u, in plain text, and as encoded in an
// Authorization header. The result is empty for a URL without user information.
func UserSecrets(u *url.URL) []string {
	if u.User == nil {
		return nil
	}
	name := u.User.Username()
	password, _ := u.User.Password()
	if name == "" && password == "" {
		return nil
	}
	secret := cmp.Or(password, name)
	pair := name + ":" + password
	return []string{u.User.String(), pair, secret, base64.StdEncoding.EncodeToString([]byte(pair))}
}

// dropShorterThan removes the strings that are shorter than the given number of bytes.
func dropShorterThan(minLength int, list []string) []string {
	return slices.DeleteFunc(list, func(s string) bool { return len(s) < minLength })
}

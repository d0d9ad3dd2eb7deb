// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"path/filepath"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"k8s.io/apimachinery/pkg/util/validation"
)

// deriveName converts the ID, name or title of a row to a valid item name, such as ops-1 for OPS-1. The result is the row's key.
// It depends only on the text, so adding or removing other rows cannot change it.
//
// Do not change the conversion: rows would get new keys, and the next import would duplicate their items.
func deriveName(text string) string {
	if lower := strings.ToLower(text); len(validation.IsDNS1123Subdomain(lower)) == 0 {
		return lower
	}
	return makeSlug(text)
}

// makeSlug converts text to a DNS label, such as vpn-certificate for "VPN certificate".
//
// The conversion drops non-Latin letters, symbols and the end of a long text. In these cases, makeSlug appends a hash of the
// text, so that "*.example.com" and "example.com" get different labels.
func makeSlug(text string) string {
	// Each of these characters counts as a space and needs no hash: "a.b" and "a b" both become a-b.
	const punctuation = ` -–—_.,:;/()[]'’‘"“”!?&@`
	text = strings.ToLower(collapseWhitespace(text))
	var words strings.Builder
	isLossy := false
	for _, char := range norm.NFD.String(text) {
		switch {
		case char >= 'a' && char <= 'z', char >= '0' && char <= '9':
			words.WriteRune(char)
		case unicode.Is(unicode.Mn, char):
			// NFD has separated this accent from its letter, so é becomes e.
		case strings.ContainsRune(punctuation, char):
			words.WriteByte(' ')
		default:
			words.WriteByte(' ')
			isLossy = true
		}
	}
	slug := strings.Join(strings.Fields(words.String()), "-")
	isValidLabel := slug != "" && len(slug) <= validation.DNS1123LabelMaxLength
	if isValidLabel && !isLossy {
		return slug
	}
	suffix := "-" + hashText(text)
	slug = slug[:min(len(slug), validation.DNS1123LabelMaxLength-len(suffix))]
	slug = strings.TrimRight(slug, "-")
	return cmp.Or(slug, "item") + suffix
}

// hashText returns a 48-bit hash in hexadecimal. That length makes a collision among the rows of a file negligible.
func hashText(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:6])
}

// copySuffix matches what a browser appends to the name of a repeated download.
var copySuffix = regexp.MustCompile(` ?\(\d+\)$`)

// DeriveImportName returns the default name of the import of a file. sheet is empty unless the user chose one.
func DeriveImportName(path, sheet string) string {
	base := filepath.Base(path)
	name := strings.TrimSuffix(base, filepath.Ext(base))
	name = copySuffix.ReplaceAllString(name, "")
	return makeSlug(name + " " + sheet)
}

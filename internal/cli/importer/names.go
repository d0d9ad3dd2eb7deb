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

// deriveName returns the name of the item that a cell identifies. It depends on nothing but the cell, so that the order and
// the presence of other rows cannot change it. A change to this function makes the next import duplicate existing items.
func deriveName(text string) string {
	if lower := strings.ToLower(text); len(validation.IsDNS1123Subdomain(lower)) == 0 {
		return lower
	}
	return makeSlug(text)
}

// makeSlug converts text to a DNS label. It ends with a hash if it lacks something that can distinguish texts: other scripts,
// symbols such as the * of a wildcard certificate, or the end of a long text.
func makeSlug(text string) string {
	// Each of these characters counts as a space and needs no hash: "a.b" and "a b" both become a-b.
	const punctuation = ` -–—_.,:;/()[]'’‘"“”!?&@`
	text = strings.ToLower(collapseWhitespace(text))
	var words strings.Builder
	isLossy := false
	for _, r := range norm.NFD.String(text) {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9':
			words.WriteRune(r)
		case unicode.Is(unicode.Mn, r):
			// NFD has separated this accent from its letter, so é becomes e.
		case strings.ContainsRune(punctuation, r):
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

// hashText returns 48 bits, which makes a collision among the rows of a file negligible.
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

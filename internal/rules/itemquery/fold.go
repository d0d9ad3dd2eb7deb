// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery

import (
	"strings"

	"golang.org/x/text/unicode/norm"
)

// plainLetters covers the Latin letters that Unicode does not split into a letter and an accent.
var plainLetters = strings.NewReplacer("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ı", "i")

// fold returns text in lower case and without accents, so that "geneve" finds "Genève".
func fold(text string) string {
	lower := strings.ToLower(text)
	unaccented := strings.Map(dropAccent, norm.NFD.String(lower))
	composed := norm.NFC.String(unaccented) // Otherwise, a Korean syllable would match every longer one.
	return plainLetters.Replace(composed)
}

// dropAccent keeps the combining marks of scripts such as Devanagari, in which they are vowels.
func dropAccent(c rune) rune {
	const firstAccent, lastAccent = '\u0300', '\u036f'
	if c >= firstAccent && c <= lastAccent {
		return -1
	}
	return c
}

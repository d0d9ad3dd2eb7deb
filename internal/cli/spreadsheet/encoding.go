// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// padding is what some programs add to the end of a file: NUL characters, or the DOS end-of-file character.
const padding = "\x00\x1a"

// decodeText converts a file to UTF-8 with line feeds. name is the encoding of a file without a byte order mark, or empty for UTF-8.
func decodeText(data []byte, name string) (string, error) {
	chosen := encoding.Nop
	if name != "" {
		var err error
		chosen, err = htmlindex.Get(name)
		if err != nil {
			return "", fmt.Errorf("unknown --encoding %q; use a name such as windows-1252, windows-1250 or shift_jis", name)
		}
	}
	decoded, _, err := transform.Bytes(unicode.BOMOverride(chosen.NewDecoder()), data)
	if err != nil {
		return "", fmt.Errorf("decoding the text: %w", err)
	}
	// A file with a byte order mark is decoded as that says, and only loses the mark.
	if isNonASCIIUTF8(data) && !bytes.Equal(decoded, bytes.TrimPrefix(data, []byte("\ufeff"))) {
		return "", fmt.Errorf("the file is valid UTF-8, so --encoding %s would garble its non-ASCII characters; omit the flag, or if "+
			"the file does have that encoding, save it as CSV UTF-8", name)
	}
	text := strings.TrimRight(string(decoded), padding)
	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text)
	// Decoders substitute this character for invalid bytes, but a UTF-8 file can also have it as text.
	mayHaveReplacement := utf8.Valid(data) && bytes.ContainsRune(data, utf8.RuneError)
	return text, checkText(text, mayHaveReplacement)
}

// isNonASCIIUTF8 reports whether a file is UTF-8 text with a character such as é. Text in another encoding is hardly ever that.
func isNonASCIIUTF8(data []byte) bool {
	data = bytes.TrimRight(data, padding)
	if bytes.IndexByte(data, 0) >= 0 {
		return false // UTF-16 has NUL bytes, and its other bytes can be valid UTF-8 by chance.
	}
	return utf8.Valid(data) && utf8.RuneCount(data) < len(data)
}

// checkText rejects the result of decoding a file that is no table, or that has another encoding.
func checkText(text string, mayHaveReplacement bool) error {
	start := strings.ToLower(strings.TrimSpace(text[:min(len(text), 64)]))
	for _, prefix := range []string{"<?xml", "<!doctype", "<html", "%pdf"} {
		if strings.HasPrefix(start, prefix) {
			return errors.New("the file is not CSV, TSV or xlsx; open it in a spreadsheet program and save it in one of these formats")
		}
	}
	lineAt := func(index int) int { return strings.Count(text[:index], "\n") + 1 }
	if at := strings.IndexByte(text, 0); at >= 0 {
		return fmt.Errorf("line %d has a NUL character; save the file again as CSV UTF-8 or xlsx, or use --encoding utf-16le if it has "+
			"that encoding", lineAt(at))
	}
	if at := strings.IndexRune(text, utf8.RuneError); at >= 0 && !mayHaveReplacement {
		return fmt.Errorf("line %d has a character in another encoding; save the file as CSV UTF-8, or name its encoding, such as "+
			"--encoding windows-1252 for Western Europe and the Americas, or windows-1250 for Central Europe", lineAt(at))
	}
	return nil
}

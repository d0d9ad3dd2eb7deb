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
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// byteOrderMarks is searched in order, because the mark of UTF-32 begins with that of UTF-16.
var byteOrderMarks = []struct {
	mark     string
	encoding encoding.Encoding
}{
	{"\xef\xbb\xbf", unicode.UTF8BOM},
	{"\xff\xfe\x00\x00", utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)},
	{"\x00\x00\xfe\xff", utf32.UTF32(utf32.BigEndian, utf32.UseBOM)},
	{"\xff\xfe", unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)},
	{"\xfe\xff", unicode.UTF16(unicode.BigEndian, unicode.UseBOM)},
}

// decodeText converts a file to UTF-8 with line feeds. note is set if the encoding is a guess.
func decodeText(data []byte, name string) (text, note string, err error) {
	chosen, note, err := chooseEncoding(data, name)
	if err != nil {
		return "", "", err
	}
	decoded, err := chosen.NewDecoder().Bytes(data)
	if err != nil {
		return "", "", fmt.Errorf("decoding the text: %w", err)
	}
	// Some programs pad a file or end it with the DOS end-of-file character.
	text = strings.TrimRight(string(decoded), "\x00\x1a")
	start := text[:min(len(text), 64)]
	start = strings.ToLower(strings.TrimSpace(start))
	isMarkup := strings.HasPrefix(start, "<?xml") || strings.HasPrefix(start, "<!doctype") || strings.HasPrefix(start, "<html")
	if isMarkup || strings.HasPrefix(start, "%pdf") {
		return "", "", errors.New("the file is not CSV, TSV or xlsx; open it in a spreadsheet program and save it in one of these formats")
	}
	if before, _, hasNUL := strings.Cut(text, "\x00"); hasNUL {
		return "", "", fmt.Errorf("line %d has a NUL character, so the file is damaged or not text; save it again as CSV or xlsx",
			strings.Count(before, "\n")+1)
	}
	return strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text), note, nil
}

func chooseEncoding(data []byte, name string) (chosen encoding.Encoding, note string, err error) {
	for _, bom := range byteOrderMarks {
		if bytes.HasPrefix(data, []byte(bom.mark)) {
			return bom.encoding, "", nil
		}
	}
	if name != "" {
		chosen, err = htmlindex.Get(name)
		if err != nil {
			return nil, "", fmt.Errorf("unknown --encoding %q; use a name such as utf-8, windows-1250 or shift_jis", name)
		}
		return chosen, "", nil
	}
	// In UTF-16, one byte of each separator and digit is zero: the second in little-endian text, and the first in big-endian.
	var firstZeros, secondZeros int
	for i, b := range data[:min(len(data), 1024)] {
		if b != 0 {
			continue
		}
		if i%2 == 0 {
			firstZeros++
		} else {
			secondZeros++
		}
	}
	if secondZeros > 4*firstZeros+1 {
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "", nil
	}
	if firstZeros > 4*secondZeros+1 {
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), "", nil
	}
	// Any other file with a NUL is not taken for Windows-1252. decodeText removes the NUL as padding, or rejects the file.
	if utf8.Valid(data) || bytes.IndexByte(data, 0) >= 0 {
		return unicode.UTF8, "", nil
	}
	if err := checkSingleByteText(data); err != nil {
		return nil, "", err
	}
	return charmap.Windows1252, "the file is not UTF-8 and was read as Windows-1252; if letters look wrong, use --encoding", nil
}

// checkSingleByteText rejects a file that is partly UTF-8, which Windows-1252 would garble.
func checkSingleByteText(data []byte) error {
	firstInvalid := -1
	hasMultibyte := false
	for at := 0; at < len(data); {
		r, size := utf8.DecodeRune(data[at:])
		if r == utf8.RuneError && firstInvalid < 0 {
			firstInvalid = at
		}
		if size > 1 {
			hasMultibyte = true
		}
		at += size
	}
	if !hasMultibyte {
		return nil
	}
	line := bytes.Count(data[:firstInvalid], []byte("\n")) + 1
	return fmt.Errorf("line %d is not UTF-8, and the encoding cannot be detected; save the file as UTF-8, or use --encoding", line)
}

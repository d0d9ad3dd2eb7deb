// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
)

// Options control how a file is read.
type Options struct {
	// Name is the path of the file, if it has one.
	Name string
	// Sheet is the name of the sheet to read. It may be empty if only one sheet of the workbook has a table.
	Sheet string
	// Encoding is the encoding of a text file without a byte order mark. The default is UTF-8.
	Encoding string
	// ScoreHeader returns the number of columns that the caller recognizes in a row, or 0 if the row cannot be the header.
	ScoreHeader func(Row) int
}

// otherFormats are the extensions of text files that can have deadlines, but no table. Their lines can look like a header.
var otherFormats = []string{".ics", ".ical", ".ifb", ".vcs", ".json", ".jsonl", ".ndjson", ".yaml", ".yml", ".toml", ".eml", ".rtf"}

// Read reads the table in a file. The content tells a workbook from text, because exports often have the wrong extension for that.
func Read(in io.Reader, options Options) (*Table, error) {
	if extension := strings.ToLower(filepath.Ext(options.Name)); slices.Contains(otherFormats, extension) {
		return nil, fmt.Errorf("the format %s is not supported; convert the file to CSV, TSV or xlsx", extension)
	}
	data, err := io.ReadAll(io.LimitReader(in, MaxFileSize+1))
	if err != nil {
		return nil, err
	}
	if len(data) > MaxFileSize {
		return nil, fmt.Errorf("the file is larger than the limit of %d MiB; split it", MaxFileSize>>20)
	}
	const (
		zipSignature          = "PK\x03\x04"
		compoundFileSignature = "\xd0\xcf\x11\xe0"
	)
	switch {
	case bytes.HasPrefix(data, []byte(zipSignature)):
		return readWorkbook(data, options)
	case bytes.HasPrefix(data, []byte(compoundFileSignature)):
		return nil, describeCompoundFile(data)
	}
	if options.Sheet != "" {
		return nil, errors.New("the file is not an xlsx workbook, so it has no sheets; omit --sheet")
	}
	return readText(data, options)
}

// describeCompoundFile names the format of an OLE file, the container of both .xls and encrypted xlsx files.
func describeCompoundFile(data []byte) error {
	streamName := strings.Join(strings.Split("EncryptedPackage", ""), "\x00") // In UTF-16.
	if bytes.Contains(data, []byte(streamName)) {
		return errors.New("the workbook is encrypted; save a copy without a password or sensitivity label")
	}
	return errors.New("the Excel 97-2003 format (.xls) is not supported; save the file as .xlsx or CSV")
}

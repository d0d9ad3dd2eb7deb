// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
)

// Limits on the tags and attributes of a workbook. Each takes far more memory than its few bytes, especially outside the
// sheets, where excelize does not stream.
const (
	maxSheetMarkup = 4_000_000
	maxOtherMarkup = 1_000_000
)

// Limits on the bytes of XML that are decoded at once, before the limits on cells can apply.
const (
	maxRowXML    = 4 << 20
	maxStringXML = 256 << 10
)

// archive has the decompressed files of a workbook by their lowercase paths.
type archive map[string][]byte

// readArchive decompresses a workbook and rejects it if it is too large to pass to excelize.
func readArchive(data []byte) (archive, error) {
	reader, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, newDamagedError(err)
	}
	parts := archive{}
	remaining := uint64(MaxExpandedSize)
	for _, file := range reader.File {
		// The zip package fails if a file is larger than it declares.
		if file.UncompressedSize64 > remaining {
			return nil, fmt.Errorf("the decompressed workbook is larger than the limit of %d MiB; save the sheet as CSV",
				MaxExpandedSize>>20)
		}
		remaining -= file.UncompressedSize64
		content, err := readPart(file)
		if err != nil {
			return nil, newDamagedError(err)
		}
		parts[normalizePath(file.Name)] = content
	}
	if bytes.Contains(parts["mimetype"], []byte("opendocument")) {
		return nil, errors.New("the OpenDocument format (.ods) is not supported; save the file as .xlsx or CSV")
	}
	if parts["xl/workbook.xml"] == nil {
		return nil, errors.New("the file is a ZIP archive, but not an xlsx workbook; extract it, or save it as .xlsx or CSV")
	}
	return parts, parts.checkMarkup()
}

// normalizePath returns a path in lowercase and with forward slashes.
func normalizePath(name string) string {
	return strings.ToLower(strings.ReplaceAll(name, `\`, "/"))
}

func readPart(file *zip.File) ([]byte, error) {
	content, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = content.Close() }()
	return io.ReadAll(content)
}

// checkMarkup applies the limits on XML without parsing it. It counts each "<" as a tag and each "=" as an attribute.
func (a archive) checkMarkup() error {
	var sheetMarkup, otherMarkup int
	hasLongElement := hasLongGap(a["xl/sharedstrings.xml"], "si>", maxStringXML)
	for name, content := range a {
		count := bytes.Count(content, []byte("<")) + bytes.Count(content, []byte("="))
		if path.Dir(name) == "xl/worksheets" {
			sheetMarkup += count
			hasLongElement = hasLongElement || hasLongGap(content, "row", maxRowXML)
		} else if !strings.HasPrefix(name, "xl/media/") {
			otherMarkup += count
		}
	}
	if hasLongElement {
		return errors.New("the workbook has a row or a text that is larger than the limit; shorten it, or save the sheet as CSV")
	}
	if sheetMarkup > maxSheetMarkup || otherMarkup > maxOtherMarkup {
		return errors.New("the workbook has more cells, strings or styles than the limit allows; save the sheet as CSV")
	}
	return nil
}

// hasLongGap reports whether content has more than limit consecutive bytes without tag.
func hasLongGap(content []byte, tag string, limit int) bool {
	for gap := range bytes.SplitSeq(content, []byte(tag)) {
		if len(gap) > limit {
			return true
		}
	}
	return false
}

// findSheet returns the path of the sheet with a relationship ID.
func (a archive) findSheet(id string) (string, error) {
	targets, err := a.readRelationships("xl/workbook.xml")
	if err != nil {
		return "", err
	}
	target := normalizePath(targets[id])
	if !path.IsAbs(target) {
		target = path.Join("/xl", target)
	}
	name := strings.TrimPrefix(target, "/")
	if _, ok := a[name]; !ok {
		return "", newDamagedError(errors.New("a sheet is missing"))
	}
	return name, nil
}

// readRelationships returns the files and URLs that a file of the workbook refers to, by ID.
func (a archive) readRelationships(name string) (map[string]string, error) {
	var list struct {
		Relationships []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	content := a[path.Join(path.Dir(name), "_rels", path.Base(name)+".rels")]
	if err := newDecoder(content).Decode(&list); err != nil {
		return nil, newDamagedError(err)
	}
	targets := map[string]string{}
	for _, relationship := range list.Relationships {
		targets[relationship.ID] = relationship.Target
	}
	return targets, nil
}

func newDecoder(content []byte) *xml.Decoder { return xml.NewDecoder(bytes.NewReader(content)) }

func newDamagedError(cause error) error {
	return fmt.Errorf("the workbook is damaged (%s); open it in a spreadsheet program and save it again", Quote(cause.Error()))
}

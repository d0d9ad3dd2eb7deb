// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// makeWorkbook returns a workbook with a header in Sheet1, after edit has changed it.
func makeWorkbook(t *testing.T, edit func(f *excelize.File) error) string {
	t.Helper()
	f := excelize.NewFile()
	var out strings.Builder
	if err := errors.Join(setRows(f, "Sheet1", 1, []any{"title", "due"}), edit(f), f.Write(&out), f.Close()); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func setRows(f *excelize.File, sheet string, first int, rows ...[]any) error {
	_, err := f.NewSheet(sheet)
	for i := range rows {
		err = errors.Join(err, f.SetSheetRow(sheet, fmt.Sprint("A", first+i), &rows[i]))
	}
	return err
}

func makeArchive(t *testing.T, parts archive) string {
	t.Helper()
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for name, content := range parts {
		part, err := w.Create(name)
		if err == nil {
			_, err = part.Write(content)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// makeRawWorkbook returns a workbook with XML that excelize would not write. Its shared string 0 is shared.
func makeRawWorkbook(t *testing.T, rows, shared string) string {
	t.Helper()
	parts, err := readArchive([]byte(makeWorkbook(t, func(*excelize.File) error { return nil })))
	if err != nil {
		t.Fatal(err)
	}
	parts["xl/sharedstrings.xml"] = []byte(`<sst xmlns="` + excelize.NameSpaceSpreadSheet.Value + `"><si><t>` + shared + `</t></si></sst>`)
	parts["xl/worksheets/sheet1.xml"] = []byte(`<worksheet><sheetData><row><c t="str"><v>title</v></c><c t="str"><v>due</v></c></row>` +
		rows + `</sheetData></worksheet>`)
	return makeArchive(t, parts)
}

func TestReadWorkbookCells(t *testing.T) {
	t.Parallel()
	for want, edit := range map[string]func(f *excelize.File) error{
		"2:a|2027-03-01 00:00:00\n3:b|2027-03-01 14:00:00\n4:c|2027": func(f *excelize.File) error {
			style, err := f.NewStyle(&excelize.Style{NumFmt: 16}) // d-mmm, which hides the year.
			return errors.Join(err, setRows(f, "Sheet1", 2, []any{"a", 46447}, []any{"b", 46447.583333333}, []any{"c", 2027}),
				f.SetCellStyle("Sheet1", "B2", "B3", style))
		},
		"2:a|270301\n3:b|202703": func(f *excelize.File) error {
			return setRows(f, "Sheet1", 2, []any{"a", 270301}, []any{"b", "202703"})
		},
		"2:1904|2027-03-01 00:00:00": func(f *excelize.File) error {
			return errors.Join(f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: new(true)}),
				setRows(f, "Sheet1", 2, []any{"1904", 44985}))
		},
		"3:a|x\n4:b|x\nskipped the headings, notes or totals in row 2: \"Team A\"": func(f *excelize.File) error {
			return errors.Join(setRows(f, "Sheet1", 2, []any{"Team A"}, []any{"a", "x"}, []any{"b"}),
				f.MergeCell("Sheet1", "A2", "B2"), f.MergeCell("Sheet1", "B3", "B4"))
		},
		"2:a|x\n5:b|y\n6:c|z\nincluded the hidden row 5: \"b\"": func(f *excelize.File) error {
			return errors.Join(setRows(f, "Sheet1", 2, []any{"a", "x"}, nil, nil, []any{"b", "y"}, []any{"c", "z"}),
				f.SetRowVisible("Sheet1", 5, false))
		},
	} {
		if got := describeFile(makeWorkbook(t, edit), Options{}); got != want {
			t.Errorf("\n got %q\nwant %q", got, want)
		}
	}
}

func TestReadWorkbookUsesStoredFormulaResults(t *testing.T) {
	t.Parallel()
	got := describeFile(makeRawWorkbook(t, `<row><c t="str"><f>""</f><v/></c><c><f>C2+365</f><v>46447</v></c></row>`+
		`<row><c t="e"><f>1/0</f><v>#DIV/0!</v></c><c><f>C3+365</f><v/></c></row>`, ""), Options{})
	if !strings.HasPrefix(got, "2:|2027-03-01 00:00:00\n3:the cell has a formula error; fix the formula|the formula has no stored result") {
		t.Errorf("got %q", got)
	}
}

func TestReadWorkbookChoosesASheet(t *testing.T) {
	t.Parallel()
	makeSheets := func(isArchiveVisible bool) string {
		return makeWorkbook(t, func(f *excelize.File) error {
			return errors.Join(f.SetCellStr("Sheet1", "B1", ""), setRows(f, "Now", 1, []any{"title", "due"}, []any{"a", "x"}),
				setRows(f, "Old", 1, []any{"title", "due"}, []any{"b", "y"}), f.SetSheetVisible("Old", isArchiveVisible))
		})
	}
	if got := describeFile(makeSheets(false), Options{}); got != "2:a|x\nskipped the other sheets: \"Sheet1\", \"Old\"" {
		t.Errorf("with one visible table, got %q", got)
	}
	for sheet, want := range map[string]string{
		"":    `error: the workbook has several sheets with data; use --sheet with one of "Now", "Old"`,
		"old": "2:b|y",
		"New": `error: the workbook has no sheet "New"; use --sheet with one of "Sheet1", "Now", "Old"`,
	} {
		if got := describeFile(makeSheets(true), Options{Sheet: sheet}); got != want {
			t.Errorf("sheet %q: got %q, want %q", sheet, got, want)
		}
	}
}

func TestReadWorkbookHandlesSparseSheets(t *testing.T) {
	t.Parallel()
	const row = `<row r="70000"><c r="A70000" t="s"><v>0</v></c><c r="XFD70000" s="0"/></row>`
	if got := describeFile(makeRawWorkbook(t, row, "a"), Options{}); got != "70000:a" {
		t.Errorf("got %q", got)
	}
	checkError(t, "last cell", makeRawWorkbook(t, `<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>`, ""),
		"row 1048576, column XFD is beyond the limit of 256 columns")
}

func TestReadExplainsUnusableWorkbooks(t *testing.T) {
	t.Parallel()
	// The header of a part declares its size, so a small one stands in for a bomb.
	var bomb strings.Builder
	w := zip.NewWriter(&bomb)
	part, err := w.CreateRaw(&zip.FileHeader{Name: "xl/workbook.xml", CompressedSize64: 1, UncompressedSize64: MaxExpandedSize + 1})
	if err == nil {
		_, err = io.WriteString(part, "x")
	}
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	valid := makeRawWorkbook(t, "", "")
	for want, content := range map[string]string{
		"decompressed workbook is larger than the limit": bomb.String(),
		"more cells, strings or styles":                  makeArchive(t, archive{"xl/workbook.xml": bytes.Repeat([]byte("<"), maxOtherMarkup+1)}),
		"a text that is larger than the limit":           makeRawWorkbook(t, "", strings.Repeat("x", maxStringXML)),
		"XML syntax error":                               makeRawWorkbook(t, `<row><c t="str"><v>a & b</v></c></row>`, ""),
		"nested too deeply":                              makeRawWorkbook(t, strings.Repeat("<a>", maxDepth), ""),
		"row numbers are invalid":                        makeRawWorkbook(t, `<row r="3"/><row r="2"/>`, ""),
		"not a valid zip file":                           valid[:len(valid)/2],
		"(.ods) is not supported":                        makeArchive(t, archive{"mimetype": []byte("application/vnd.oasis.opendocument")}),
		"not an xlsx workbook":                           makeArchive(t, archive{"items.csv": nil}),
		"is encrypted":                                   "\xd0\xcf\x11\xe0" + strings.Join(strings.Split("EncryptedPackage", ""), "\x00"),
	} {
		checkError(t, want, content, want)
	}
}

func TestCollectorLimitsTheTextOfAllCells(t *testing.T) {
	t.Parallel()
	c := collector{size: MaxExpandedSize}
	if err := c.add(Row{Number: 1, Cells: []Cell{{Text: "a"}}}); err == nil || !strings.Contains(err.Error(), "limit of 32 MiB") {
		t.Errorf("got %v", err)
	}
}

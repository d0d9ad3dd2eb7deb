// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// makeLinkedWorkbook returns a workbook with XML for its rows, its hyperlinks and their relationships.
func makeLinkedWorkbook(t *testing.T, rows, hyperlinks, relationships string) string {
	t.Helper()
	parts, err := readArchive([]byte(makeRawWorkbook(t, rows, "label")))
	if err != nil {
		t.Fatal(err)
	}
	const path = "xl/worksheets/sheet1.xml"
	parts[path] = []byte(strings.Replace(string(parts[path]), "</sheetData>", "</sheetData><hyperlinks>"+hyperlinks+"</hyperlinks>", 1))
	parts["xl/worksheets/_rels/sheet1.xml.rels"] = []byte("<Relationships>" + relationships + "</Relationships>")
	return makeArchive(t, parts)
}

const labelledRow = `<row><c t="s"><v>0</v></c></row>`

func TestReadWorkbookFindsLinkTargets(t *testing.T) {
	t.Parallel()
	formula := func(text string) string { return `<row><c t="str"><f>` + text + `</f><v>label</v></c></row>` }
	file := makeLinkedWorkbook(t,
		strings.Repeat(labelledRow, 5)+formula(`hyperlink( "https://x.test/?a&amp;b","label")`)+formula(`HYPERLINK("https://x.test/"&amp;B8)`),
		`<hyperlink ref="A2" r:id="r1" location="part"/><hyperlink ref="A3:B4" r:id="r1"/><hyperlink ref="A5" location="Sheet1!A1"/>`,
		`<Relationship Id="r1" Target="https://x.test/Page"/>`)
	table, err := Read(strings.NewReader(file), Options{ScoreHeader: scoreHeader})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range table.Rows {
		got = append(got, row.Cell(0).Link)
	}
	want := []string{"https://x.test/Page#part", "https://x.test/Page", "https://x.test/Page", "", "", "https://x.test/?a&b", ""}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Spreadsheet programs turn each email address and URL into a link, which takes far more XML than its cell.
func TestReadWorkbookAcceptsManyLinks(t *testing.T) {
	t.Parallel()
	const count = 5000
	var hyperlinks, relationships strings.Builder
	for i := range count {
		fmt.Fprintf(&hyperlinks, `<hyperlink ref="A%d" r:id="r%d"/>`, i+2, i)
		fmt.Fprintf(&relationships, `<Relationship Id="r%d" Target="https://x.test/%s"/>`, i, strings.Repeat("x", maxRowXML/count))
	}
	file := makeLinkedWorkbook(t, strings.Repeat(labelledRow, count), hyperlinks.String(), relationships.String())
	if table, err := Read(strings.NewReader(file), Options{ScoreHeader: scoreHeader}); err != nil || table.Rows[count-1].Cell(0).Link == "" {
		t.Errorf("the last row has no link: %v", err)
	}
}

func TestReadWorkbookRejectsLinksPastTheLimits(t *testing.T) {
	t.Parallel()
	for want, hyperlinks := range map[string]string{
		"the links of the cells are larger than the limit": strings.Repeat(`<hyperlink ref="A1:XFD1048576" r:id="r1"/>`, 3000),
		"more than the limit of 100000 links":              strings.Repeat(`<hyperlink ref="A2" r:id="r1"/>`, maxLinks+1),
	} {
		file := makeLinkedWorkbook(t, strings.Repeat(labelledRow, 1000), hyperlinks, `<Relationship Id="r1" Target="https://x.test"/>`)
		checkError(t, "links", file, want)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package spreadsheet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

func scoreHeader(row Row) (score int) {
	for _, name := range []string{"title", "due"} {
		if slices.Contains(row.listValues(), name) {
			score++
		}
	}
	return score
}

// describeFile returns the rows and notes of a file, one per line, or the error.
func describeFile(content string, options Options) string {
	options.ScoreHeader = scoreHeader
	table, err := Read(strings.NewReader(content), options)
	if err != nil {
		return "error: " + err.Error()
	}
	var lines []string
	for _, row := range table.Rows {
		var texts []string
		for _, cell := range row.Cells {
			texts = append(texts, cmp.Or(cell.Problem, cell.Date, cell.Text))
		}
		lines = append(lines, fmt.Sprintf("%d:%s", row.Number, strings.Join(texts, "|")))
	}
	return strings.Join(append(lines, table.Notes...), "\n")
}

func checkError(t *testing.T, name, content, want string) {
	t.Helper()
	if got := describeFile(content, Options{}); !strings.HasPrefix(got, "error: ") || !strings.Contains(got, want) {
		t.Errorf("%s: want an error with %q, got %.300q", name, want, got)
	}
}

func TestReadDetectsByteOrderMarksSeparatorsAndLineEndings(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		encoding encoding.Encoding
		flag     string
	}{
		"UTF-8":             {unicode.UTF8, ""},
		"UTF-8 with BOM":    {unicode.UTF8BOM, "windows-1250"},
		"Windows-1252":      {charmap.Windows1252, "windows-1252"},
		"UTF-16LE":          {unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "utf-16le"},
		"UTF-16BE":          {unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), "utf-16be"},
		"UTF-16LE with BOM": {unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), ""},
		"UTF-16BE with BOM": {unicode.UTF16(unicode.BigEndian, unicode.UseBOM), ""},
	} {
		for _, separator := range separators {
			for _, ending := range []string{"\n", "\r\n", "\r"} {
				text := strings.NewReplacer("#", string(separator), "\n", ending).Replace("title#due\n\"Café, 5 €;\nb\"#x\n\nc#y\n")
				content, err := tc.encoding.NewEncoder().String(text)
				if err != nil {
					t.Fatal(err)
				}
				if got := describeFile(content, Options{Encoding: tc.flag}); !strings.HasPrefix(got, "2:Café, 5 €;\nb|x\n4:c|y") {
					t.Errorf("%s, %q, %q: got %q", name, separator, ending, got)
				}
			}
		}
	}
	if got := describeFile("title,due\n\xa3\xf3d\x9f,x", Options{Encoding: "windows-1250"}); got != "2:Łódź|x" {
		t.Errorf("with an explicit encoding, got %q", got)
	}
}

func TestReadGuessesNoEncoding(t *testing.T) {
	t.Parallel()
	for name, content := range map[string]string{
		"Windows-1250":       "title;due\nPrzegl\xb9d ga\x9cnic;x",
		"after a UTF-8 mark": "\xef\xbb\xbftitle;due\ncaf\xe9;x",
		"UTF-16 without one": "t\x00i\x00t\x00l\x00e\x00\n\x00",
		"half a surrogate":   "\xff\xfet\x00\n\x00\x00\xd8a\x00",
	} {
		checkError(t, name, content, "--encoding")
	}
	if got := describeFile("title,due\n\x81,x", Options{Encoding: "shift_jis"}); !strings.Contains(got, "line 2 has a character") {
		t.Errorf("with a wrong encoding, got %q, want an error", got)
	}
}

func TestReadRejectsAnotherEncodingForUTF8(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"windows-1252", "windows-1250", "shift_jis"} {
		if got := describeFile("title,due\nCafé,x\x00", Options{Encoding: name}); !strings.Contains(got, "the file is valid UTF-8") {
			t.Errorf("%s: got %q, want an error that the file is UTF-8", name, got)
		}
	}
	for _, tc := range []struct{ encoding, content, want string }{
		{"utf8", "title,due\nCafé,x", "2:Café|x"},
		{"windows-1252", "title,due\nCafe,x", "2:Cafe|x"},
		// The bytes of these two files happen to be valid UTF-8.
		{"iso-2022-jp", "title,due\n\x1b$B$\"\x1b(B,x", "2:あ|x"},
		{"utf-16le", "t\x00i\x00t\x00l\x00e\x00,\x00d\x00u\x00e\x00\n\x00\xc3\x80,\x00x\x00", "2:胃|x"},
	} {
		if got := describeFile(tc.content, Options{Encoding: tc.encoding}); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.encoding, got, tc.want)
		}
	}
}

var textSamples = map[string]string{
	"title,due\na\ufffd,x":                                        "2:a\ufffd|x",
	"\n\ntitle\tdue\n\n\n\t\"x\ny\"\nb\t z":                       "6:|x\ny\n7:b|z",
	"title,due\na,x\n```":                                         "2:a|x\nskipped the headings, notes or totals in row 3: \"```\"",
	"sep=:\ntitle:due\na,b:x":                                     "2:a,b|x",
	"title,due\n19\" rack,x\n\"\"\"Blue\"\" rack\",y\n=\"007\",z": "2:19\" rack|x\n3:\"Blue\" rack|y\n4:007|z",
	"title, due\n\u00a0a\u200b , \"x \"\"y\"\"\"\n":               "2:a|x \"y\"",
	",,,\n,title,due,\n,,,\n,a,x,\n":                              "4:|a|x",
	"Report, 2027, all, teams\n\ntitle;due\na;x":                  "4:a|x\nskipped row 1 above the header: \"Report, 2027, all, teams\"",
	"title,due\na,x\nTITLE,DUE\nb,y":                              "2:a|x\n4:b|y\nskipped the repeated header in row 3: \"TITLE\"",
	"title,due\na,x\nTotal,1\n\nAsk Ada":                          "2:a|x\nskipped the headings, notes or totals in rows 3, 5: \"Total\", \"Ask Ada\"",
	"title,due\nTotal,2027-01-01\n\na\nb,y\nc,":                   "2:Total|2027-01-01\n4:a\n5:b|y\n6:c",
}

func TestReadFindsTheTable(t *testing.T) {
	t.Parallel()
	for content, want := range textSamples {
		if got := describeFile(content, Options{}); got != want {
			t.Errorf("%q:\n got %q\nwant %q", content, got, want)
		}
	}
}

func TestReadExplainsUnusableText(t *testing.T) {
	t.Parallel()
	const header = "title,due\n"
	for want, content := range map[string]string{
		"row 2, column A: the opening quote is not closed":  header + "\"a,x\nb,y\n",
		"row 3, column B: the opening quote is not closed":  header + "a,x\nb,\"y\nc,\"z\"\n",
		"row 2, column C: the row has more values":          header + "a, b,x\n",
		"row 4 starts a second table":                       header + "a,x\n\ndue,title\ny,b\n",
		"line 2 has a NUL character":                        header + "a\x00b,x\n",
		"row 4, column A: the opening quote is not closed":  header + "a,x\n\n\"Blue\" rack,y\n\"c\",z\n",
		"row 2, column B: the opening quote is not closed":  header + "a,\"Blue\" rack",
		"beyond the limit of 256 columns":                   header + strings.Repeat(",", 1<<20),
		"line 3 has a character in another encoding":        header + "é,x\n\xe9,y\n",
		"is not CSV, TSV or xlsx":                           "<!DOCTYPE html><html>Sign in",
		"(.xls) is not supported":                           "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1",
		"larger than the limit of 10 MiB":                   strings.Repeat(" ", MaxFileSize+1),
		"limit of 20000 rows":                               header + strings.Repeat("a\n", MaxRows+1),
		"limit of 500000 cells":                             header + strings.Repeat(strings.Repeat(",", 250)+"a\n", 2000),
		"row 2, column IW is beyond the limit":              header + strings.Repeat(",", MaxColumns) + "a",
		"row 2, column B is longer than the limit of 32767": header + "a," + strings.Repeat("x", MaxCellLength+1),
	} {
		checkError(t, want, content, want)
	}
}

func FuzzRead(f *testing.F) {
	for content := range textSamples {
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content string) {
		table, err := Read(strings.NewReader(content), Options{ScoreHeader: scoreHeader})
		if err != nil {
			return
		}
		previous := table.Header.Number
		for _, row := range table.Rows {
			if row.Number <= previous || len(row.listValues()) == 0 || len(row.Cells) > MaxColumns {
				t.Fatalf("invalid row after row %d: %+v", previous, row)
			}
			previous = row.Number
		}
	})
}

// FuzzSplitRows checks that any value is read back from its quoted form.
func FuzzSplitRows(f *testing.F) {
	f.Add("a \"b\",\nc")
	f.Fuzz(func(t *testing.T, value string) {
		if len(value) > MaxCellLength || strings.Contains(value, "\r") || trimTextFormula(value) != value {
			t.Skip("the value exceeds the limit, or is converted")
		}
		rows, err := splitRows(`"`+strings.ReplaceAll(value, `"`, `""`)+"\",x\ny", ',', MaxRows)
		if err != nil || len(rows) != 2 || rows[0].Cell(0).Text != cleanText(value) || rows[1].Number != 2 {
			t.Fatalf("got %+v, %v", rows, err)
		}
	})
}

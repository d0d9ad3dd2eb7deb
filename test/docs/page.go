// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package docs parses the repository's Markdown files. Its tests check links, anchors, commands and the reachability of pages.
// Package test/integration/api validates the manifests in the pages against an API server.
package docs

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	goldmarkhtml "github.com/yuin/goldmark/renderer/html"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Page is a parsed Markdown file.
type Page struct {
	// Links holds the destinations of all links and images.
	Links []string
	// Anchors holds the fragments that a link to the page can use.
	Anchors map[string]bool
	// YAML holds the code blocks that are marked as YAML.
	YAML []Block
	// Code holds the text of all code blocks and code spans.
	Code []string
}

// Block is a fenced code block.
type Block struct {
	// Section is the anchor of the heading above the block.
	Section string
	Text    string
}

// ListFiles returns the paths of all files in a repository, except for Git's data and downloaded or built tools. It does
// not run git, so it also works in a source archive.
func ListFiles(repo fs.FS) ([]string, error) {
	var files []string
	err := fs.WalkDir(repo, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (name == ".git" || name == "bin"):
			return fs.SkipDir
		case entry.Type().IsRegular():
			files = append(files, name)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing the files: %w", err)
	}
	return files, nil
}

// ReadPages returns all Markdown files of a repository, by path.
func ReadPages(repo fs.FS) (map[string]*Page, error) {
	files, err := ListFiles(repo)
	if err != nil {
		return nil, err
	}
	pages := map[string]*Page{}
	for _, name := range files {
		if path.Ext(name) != ".md" {
			continue
		}
		source, err := fs.ReadFile(repo, name)
		if err != nil {
			return nil, fmt.Errorf("reading a page: %w", err)
		}
		pages[name], err = parsePage(source)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return pages, nil
}

// parsePage renders a page and inspects the HTML, so that inline HTML is treated like the equivalent Markdown.
func parsePage(source []byte) (*Page, error) {
	var rendered bytes.Buffer
	markdown := goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(goldmarkhtml.WithUnsafe()))
	if err := markdown.Convert(source, &rendered); err != nil {
		return nil, fmt.Errorf("rendering the Markdown: %w", err)
	}
	root, err := html.Parse(&rendered)
	if err != nil {
		return nil, fmt.Errorf("parsing the rendered HTML: %w", err)
	}
	page, section := &Page{Anchors: map[string]bool{}}, ""
	for node := range root.Descendants() {
		if isHeading(node) {
			section = page.addHeading(collectText(node))
		}
		if node.DataAtom == atom.Code {
			page.Code = append(page.Code, collectText(node))
		}
		for _, attribute := range node.Attr {
			switch key, value := attribute.Key, attribute.Val; {
			case key == "href" || key == "src":
				page.Links = append(page.Links, value)
			case key == "id" || key == "name":
				page.Anchors[value] = true
			case key == "class" && (value == "language-yaml" || value == "language-yml"):
				page.YAML = append(page.YAML, Block{Section: section, Text: collectText(node)})
			}
		}
	}
	return page, nil
}

func isHeading(node *html.Node) bool {
	return slices.Contains([]atom.Atom{atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6}, node.DataAtom)
}

func collectText(node *html.Node) string {
	var text strings.Builder
	for child := range node.Descendants() {
		if child.Type == html.TextNode {
			text.WriteString(child.Data)
		}
	}
	return text.String()
}

// addHeading adds and returns the anchor that GitHub generates for a heading. GitHub converts the text to lower case,
// replaces spaces with hyphens, drops other punctuation, and numbers repeated anchors.
func (p *Page) addHeading(heading string) string {
	slug := strings.Map(func(r rune) rune {
		switch {
		case r == ' ' || r == '-':
			return '-'
		case unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit, unicode.Pc):
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
	anchor := slug
	for n := 1; p.Anchors[anchor]; n++ {
		anchor = slug + "-" + strconv.Itoa(n)
	}
	p.Anchors[anchor] = true
	return anchor
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	index = "docs/README.md"
	// repositoryURL is the prefix of absolute links to this repository, which alerts and the chart use.
	repositoryURL = "https://github.com/workitem-operator/workitem-operator/blob/main/"
)

// pageMention matches the path of a page, with the URL or directories before it and an optional anchor.
var pageMention = regexp.MustCompile(`([\w.:/-]*/)?\b(docs/[\w./-]+\.md\b(?:#[\w-]+)?)`)

// fixtureFiles contain made-up page paths as test data.
var fixtureFiles = []string{"test/docs/faults_test.go", "test/release/files_test.go"}

func TestLinksResolve(t *testing.T) {
	t.Parallel()
	for _, problem := range openRepository(t, os.DirFS("../..")).findBrokenLinks() {
		t.Error(problem)
	}
}

func TestEveryPageIsReachableFromTheIndex(t *testing.T) {
	t.Parallel()
	for _, name := range openRepository(t, os.DirFS("../..")).findUnreachablePages() {
		t.Errorf("%s is not reachable from %s; link to it from the index or from another page in docs/", name, index)
	}
}

func TestPagesMentionedInOtherFilesExist(t *testing.T) {
	t.Parallel()
	for _, problem := range openRepository(t, os.DirFS("../..")).findBrokenMentions(t) {
		t.Error(problem)
	}
}

// repository is a file tree with its parsed pages.
type repository struct {
	files fs.FS
	pages map[string]*Page
}

func openRepository(t *testing.T, files fs.FS) repository {
	t.Helper()
	pages, err := ReadPages(files)
	if err != nil {
		t.Fatal(err)
	}
	if len(pages) == 0 {
		t.Fatal("found no Markdown files")
	}
	return repository{files: files, pages: pages}
}

// resolveLink returns the file that a link in the given file opens, or "" for an external link. A link to a directory
// opens its README.md, if it has one. It returns an error if the file or the anchor does not exist.
func (r repository) resolveLink(from, link string) (string, error) {
	if rest, isOwn := strings.CutPrefix(link, repositoryURL); isOwn {
		link = "/" + rest
	}
	parsed, err := url.Parse(link)
	if err != nil {
		return "", err
	}
	target := from
	switch {
	case parsed.Scheme != "" || parsed.Host != "":
		return "", nil
	case link == "":
		return "", errors.New("the link is empty")
	case path.IsAbs(parsed.Path):
		target = path.Join(".", parsed.Path)
	case parsed.Path != "":
		target = path.Join(path.Dir(from), parsed.Path)
	}
	if _, err := fs.Stat(r.files, target); err != nil {
		return "", fmt.Errorf("%s does not exist", target)
	}
	if readme := path.Join(target, "README.md"); r.pages[readme] != nil {
		target = readme
	}
	if page := r.pages[target]; page != nil && parsed.Fragment != "" && !page.Anchors[parsed.Fragment] {
		return target, fmt.Errorf("%s has no anchor #%s", target, parsed.Fragment)
	}
	return target, nil
}

func (r repository) findBrokenLinks() []string {
	var problems []string
	for _, name := range slices.Sorted(maps.Keys(r.pages)) {
		for _, link := range r.pages[name].Links {
			if _, err := r.resolveLink(name, link); err != nil {
				problems = append(problems, fmt.Sprintf("%s: link %q: %v", name, link, err))
			}
		}
	}
	return problems
}

// findUnreachablePages returns the pages in docs/ to which no chain of links within docs/ leads from the index.
func (r repository) findUnreachablePages() []string {
	unvisited := maps.Clone(r.pages)
	maps.DeleteFunc(unvisited, func(name string, _ *Page) bool { return !strings.HasPrefix(name, "docs/") })
	var visit func(name string)
	visit = func(name string) {
		page := unvisited[name]
		if page == nil {
			return
		}
		delete(unvisited, name)
		for _, link := range page.Links {
			target, _ := r.resolveLink(name, link) // findBrokenLinks reports the errors.
			visit(target)
		}
	}
	visit(index)
	return slices.Sorted(maps.Keys(unvisited))
}

// findBrokenMentions checks the page paths in code, manifests and scripts.
func (r repository) findBrokenMentions(t *testing.T) []string {
	t.Helper()
	names, err := ListFiles(r.files)
	if err != nil {
		t.Fatal(err)
	}
	var problems []string
	for _, name := range names {
		isTestData := slices.Contains(strings.Split(name, "/"), "testdata") || slices.Contains(fixtureFiles, name)
		if isTestData || r.pages[name] != nil {
			continue
		}
		content, err := fs.ReadFile(r.files, name)
		if err != nil {
			t.Fatal(err)
		}
		if isBinary := bytes.IndexByte(content, 0) >= 0; isBinary {
			continue
		}
		for _, mention := range findMentions(string(content)) {
			if _, err := r.resolveLink(name, "/"+mention); err != nil {
				problems = append(problems, fmt.Sprintf("%s: %v", name, err))
			}
		}
	}
	return problems
}

// findMentions returns the page paths in a text, except for those in the URLs of other projects.
func findMentions(text string) []string {
	var mentions []string
	for line := range strings.Lines(text) {
		if !strings.Contains(line, "docs/") {
			continue // The regular expression is too slow for every line of the repository.
		}
		for _, match := range pageMention.FindAllStringSubmatch(line, -1) {
			if prefix := match[1]; !strings.Contains(prefix, "://") || strings.Contains(prefix, "/workitem-operator/") {
				mentions = append(mentions, match[2])
			}
		}
	}
	return mentions
}

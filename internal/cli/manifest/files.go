// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package manifest reads YAML and JSON manifests as kubectl does, and keeps the line of each field.
//
// Its errors never quote a value, because a document may be a Secret.
package manifest

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	gopath "path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// MaxFileMiB limits the size of a file, because a parsed document takes many times its size in memory.
const MaxFileMiB = 16

const maxFileBytes = MaxFileMiB << 20

// Options select what Read reads.
type Options struct {
	IsRecursive bool
	// Exclude has patterns of path.Match. A file or directory is skipped if one matches the last elements of its path.
	Exclude []string
	Stdin   io.Reader
}

// Read yields the documents of files and directories in order, and the items of a List as separate documents. The path
// "-" is stdin. A file or document that cannot be read yields a Document with Err, and reading continues.
func Read(paths []string, options Options) iter.Seq[*Document] {
	return func(yield func(*Document) bool) {
		r := reader{Options: options, isRead: map[string]bool{}, yield: yield}
		for _, path := range paths {
			if !r.readPath(path) {
				return
			}
		}
	}
}

// reader holds the state of Read. Its methods return false when the caller has stopped the iteration.
type reader struct {
	Options
	// isRead keeps overlapping paths from yielding an object twice.
	isRead map[string]bool
	yield  func(*Document) bool
}

func (r *reader) readPath(path string) bool {
	if path == "-" {
		return r.readStream("<stdin>", r.Stdin)
	}
	absolute, err := filepath.Abs(path)
	if err != nil {
		return r.reportError(path, err)
	}
	if r.isRead[absolute] || isToolConfiguration(path) || r.isExcluded(absolute) {
		return true
	}
	r.isRead[absolute] = true
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return r.readDirectory(path)
	}
	file, err := os.Open(path) //nolint:gosec // The user names the file.
	if err != nil {
		return r.reportError(path, err)
	}
	defer func() { _ = file.Close() }()
	return r.readStream(path, file)
}

// isToolConfiguration reports whether a file configures Kustomize, Helm or SOPS. It needs no apiVersion and kind, so only its name
// identifies it.
func isToolConfiguration(file string) bool {
	name := filepath.Base(file)
	if strings.HasPrefix(name, "values") && filepath.Ext(name) != "" {
		_, err := os.Stat(filepath.Join(filepath.Dir(file), "Chart.yaml"))
		return err == nil
	}
	return slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization", "Chart.yaml", ".sops.yaml"}, name)
}

func (r *reader) isExcluded(absolute string) bool {
	elements := strings.Split(filepath.ToSlash(absolute), "/")
	return slices.ContainsFunc(r.Exclude, func(pattern string) bool {
		pattern = gopath.Clean(filepath.ToSlash(pattern))
		pattern = strings.TrimPrefix(pattern, "**/")
		// The pattern is compared with as many elements as it has: charts/*.yaml with the last two.
		count := min(strings.Count(pattern, "/")+1, len(elements))
		tail := strings.Join(elements[len(elements)-count:], "/")
		isMatch, _ := gopath.Match(pattern, tail) // The command validates the pattern.
		return isMatch
	})
}

func (r *reader) readDirectory(path string) bool {
	entries, err := os.ReadDir(path)
	if err != nil {
		return r.reportError(path, err)
	}
	for _, entry := range entries {
		isManifest := !entry.IsDir() && slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(entry.Name()))
		isSearched := entry.IsDir() && r.IsRecursive && !strings.HasPrefix(entry.Name(), ".")
		if !isManifest && !isSearched {
			continue
		}
		if !r.readPath(filepath.Join(path, entry.Name())) {
			return false
		}
	}
	return true
}

func (r *reader) readStream(name string, stream io.Reader) bool {
	// Like kubectl, accept UTF-16 with a byte order mark, which is what Windows PowerShell writes.
	decoded := transform.NewReader(stream, unicode.BOMOverride(transform.Nop))
	text, err := io.ReadAll(io.LimitReader(decoded, maxFileBytes+1))
	if err != nil {
		return r.reportError(name, err)
	}
	if len(text) > maxFileBytes {
		return r.reportError(name, fmt.Errorf("it is larger than %d MiB; split it into several files", MaxFileMiB))
	}
	for part := range splitDocuments(text) {
		var shouldContinue bool
		if isTooLarge(part.text) {
			shouldContinue = yieldLargeList(part, name, r.yield)
		} else {
			shouldContinue = yieldPart(part, &Document{File: name}, r.yield)
		}
		if !shouldContinue {
			return false
		}
	}
	return true
}

func (r *reader) reportError(name string, err error) bool {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err // The document names the file.
	}
	return r.yield(&Document{File: name, Err: fmt.Errorf("cannot read the file: %w", err)})
}

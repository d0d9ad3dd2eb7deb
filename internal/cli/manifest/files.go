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
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// MaxFileMiB limits the size of a file, because a parsed document takes many times its size in memory.
const MaxFileMiB = 16

const maxFileBytes = MaxFileMiB << 20

// Read yields the documents of files and directories in order, and the items of a List as separate documents. The path
// "-" is stdin. A file or document that cannot be read yields a Document with Err, and reading continues.
func Read(paths []string, isRecursive bool, stdin io.Reader) iter.Seq[*Document] {
	return func(yield func(*Document) bool) {
		r := reader{isRecursive: isRecursive, stdin: stdin, isRead: map[string]bool{}, yield: yield}
		for _, path := range paths {
			if !r.readPath(path) {
				return
			}
		}
	}
}

// reader holds the state of Read. Its methods return false when the caller has stopped the iteration.
type reader struct {
	isRecursive bool
	stdin       io.Reader
	// isRead keeps overlapping paths from yielding an object twice.
	isRead map[string]bool
	yield  func(*Document) bool
}

func (r *reader) readPath(path string) bool {
	if path == "-" {
		return r.readStream("<stdin>", r.stdin)
	}
	absolute, err := filepath.Abs(path)
	if err != nil {
		return r.reportError(path, err)
	}
	// A kustomization needs no apiVersion and kind, so only its name identifies it.
	isKustomization := slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization"}, filepath.Base(path))
	if r.isRead[absolute] || isKustomization {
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

func (r *reader) readDirectory(path string) bool {
	entries, err := os.ReadDir(path)
	if err != nil {
		return r.reportError(path, err)
	}
	for _, entry := range entries {
		isManifest := !entry.IsDir() && slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(entry.Name()))
		isSearched := entry.IsDir() && r.isRecursive && !strings.HasPrefix(entry.Name(), ".")
		if (isManifest || isSearched) && !r.readPath(filepath.Join(path, entry.Name())) {
			return false
		}
	}
	return true
}

func (r *reader) readStream(name string, stream io.Reader) bool {
	// Like kubectl, accept UTF-16 with a byte order mark, which is what Windows PowerShell writes.
	text, err := io.ReadAll(io.LimitReader(transform.NewReader(stream, unicode.BOMOverride(transform.Nop)), maxFileBytes+1))
	if err != nil {
		return r.reportError(name, err)
	}
	if len(text) > maxFileBytes {
		return r.reportError(name, fmt.Errorf("it is larger than %d MiB; split it into several files", MaxFileMiB))
	}
	for part := range splitDocuments(text) {
		d := parseDocument(part)
		if d == nil {
			continue
		}
		d.File = name
		if !d.yieldObjects(r.yield) {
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

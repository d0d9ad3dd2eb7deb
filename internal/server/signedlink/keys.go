// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signedlink

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"
)

const (
	// initialKeyName is the name of the key that needs no date: there is none before it.
	initialKeyName = "key"
	// minKeyBytes is how many bytes a key has at least.
	minKeyBytes = 32
	// maxKeyBytes is how many bytes of a key are read.
	maxKeyBytes = 4096
)

// Key is a key that signs links.
type Key struct {
	// From is the day from which on it does; zero for the first key.
	From time.Time
	// Secret is the key.
	Secret []byte
}

// Keys are the keys that sign links, the oldest first.
type Keys []Key

// secretAt is the key for what was committed at a time. A key that is added for a day to come changes no
// signature of anything before.
func (k Keys) secretAt(t time.Time) []byte {
	for _, key := range slices.Backward(k) {
		if !t.Before(key.From) {
			return key.Secret
		}
	}
	return k[0].Secret
}

// ReadKeys reads keys from files, as a mounted Secret has them. The first one is called key, and each
// further one as the day from which on it counts, such as 2027-03-01. The error names those that cannot be
// used; the others are returned all the same.
func ReadKeys(dir fs.FS) (Keys, error) {
	entries, err := fs.ReadDir(dir, ".")
	if err != nil {
		return nil, fmt.Errorf("reading the keys for links: %w", err)
	}
	var keys Keys
	var errs []error
	for _, entry := range entries {
		name := entry.Name()
		if strings.HasPrefix(name, ".") {
			continue // The kubelet keeps the versions of a Secret there.
		}
		key := Key{}
		if name != initialKeyName {
			if key.From, err = time.Parse(time.DateOnly, name); err != nil {
				errs = append(errs, fmt.Errorf("the key %q for links must be called %s, or as the day from which on it counts, such as 2027-03-01", name, initialKeyName))
				continue
			}
		}
		if key.Secret, err = readKey(dir, name); errors.Is(err, fs.ErrNotExist) {
			continue // It is being removed.
		} else if err != nil {
			errs = append(errs, err)
			continue
		}
		keys = append(keys, key)
	}
	if len(keys) == 0 {
		return nil, errors.Join(append(errs, errors.New("there is no key for links"))...)
	}
	slices.SortFunc(keys, func(a, b Key) int { return a.From.Compare(b.From) })
	return keys, errors.Join(errs...)
}

func readKey(dir fs.FS, name string) ([]byte, error) {
	content, err := fs.ReadFile(dir, name)
	if err != nil {
		return nil, fmt.Errorf("reading a key for links: %w", err)
	}
	content = bytes.TrimSpace(content) // A file, and so a Secret, often ends with a line break.
	if len(content) < minKeyBytes || len(content) > maxKeyBytes {
		return nil, fmt.Errorf("the key %q for links has %d characters: it needs %d or more, at most %d; make one with: openssl rand -hex 32", name, len(content), minKeyBytes, maxKeyBytes)
	}
	return content, nil
}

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
	// initialKeyName is the file name of the first key, which needs no start date.
	initialKeyName = "key"
	// minKeyBytes and maxKeyBytes bound the length of a key.
	minKeyBytes = 32
	maxKeyBytes = 4096
)

// Key is a link signing key.
type Key struct {
	// From is the date on which the key takes effect. It is zero for the initial key.
	From time.Time
	// Secret is the HMAC key.
	Secret []byte
}

// Keys is a list of signing keys, oldest first.
type Keys []Key

// secretAt returns the secret for transitions committed at t. Adding a key with a future date therefore changes no
// existing signature.
func (k Keys) secretAt(t time.Time) []byte {
	for _, key := range slices.Backward(k) {
		if !t.Before(key.From) {
			return key.Secret
		}
	}
	return k[0].Secret
}

// ReadKeys reads the keys from a directory such as a mounted Secret. The initial key is named "key", and each later one
// after the date on which it takes effect, such as 2027-03-01. If some keys are invalid, ReadKeys returns the valid
// ones together with an error that names the others.
func ReadKeys(dir fs.FS) (Keys, error) {
	entries, err := fs.ReadDir(dir, ".")
	if err != nil {
		return nil, fmt.Errorf("reading the link signing keys: %w", err)
	}
	var keys Keys
	var errs []error
	for _, entry := range entries {
		name := entry.Name()
		if strings.HasPrefix(name, ".") {
			continue // The kubelet keeps Secret revisions in dot-prefixed entries.
		}
		key := Key{}
		if name != initialKeyName {
			key.From, err = time.Parse(time.DateOnly, name)
			if err != nil {
				errs = append(errs, fmt.Errorf("link signing key %q must be named %q or after its start date, such as 2027-03-01",
					name, initialKeyName))
				continue
			}
		}
		key.Secret, err = readKey(dir, name)
		if errors.Is(err, fs.ErrNotExist) {
			continue // The key is being removed.
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}
		keys = append(keys, key)
	}
	if len(keys) == 0 {
		errs = append(errs, errors.New("no valid link signing key found"))
		return nil, errors.Join(errs...)
	}
	slices.SortFunc(keys, func(a, b Key) int { return a.From.Compare(b.From) })
	return keys, errors.Join(errs...)
}

func readKey(dir fs.FS, name string) ([]byte, error) {
	content, err := fs.ReadFile(dir, name)
	if err != nil {
		return nil, fmt.Errorf("reading a link signing key: %w", err)
	}
	content = bytes.TrimSpace(content) // Key files often end with a newline.
	if len(content) < minKeyBytes || len(content) > maxKeyBytes {
		return nil, fmt.Errorf("link signing key %q has %d characters, but needs %d to %d; generate one with: openssl rand -hex 32",
			name, len(content), minKeyBytes, maxKeyBytes)
	}
	return content, nil
}

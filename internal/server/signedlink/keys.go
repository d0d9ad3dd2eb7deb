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

// secretAt returns the secret of the newest key that was in effect at issuedAt. Adding a key with a future date therefore
// does not change the signature of an existing link. k must not be empty.
func (k Keys) secretAt(issuedAt time.Time) []byte {
	for _, key := range slices.Backward(k) { // Newest first.
		if !issuedAt.Before(key.From) {
			return key.Secret
		}
	}
	return k[0].Secret // No key was in effect yet, so the oldest one applies.
}

// ReadKeys reads the keys from a directory such as a mounted Secret. The file of the initial key is named "key". The name
// of every other file is the date on which its key takes effect, such as 2027-03-01. If some keys are invalid, ReadKeys
// returns the valid ones together with an error that names the invalid ones.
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
		key, err := readKey(dir, name)
		if errors.Is(err, fs.ErrNotExist) {
			continue // The key was removed after the directory was listed.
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

// readKey reads one key. The name of the file gives its start date, and the content its secret.
func readKey(dir fs.FS, fileName string) (Key, error) {
	from, err := parseStartDate(fileName)
	if err != nil {
		return Key{}, err
	}
	content, err := fs.ReadFile(dir, fileName)
	if err != nil {
		return Key{}, fmt.Errorf("reading a link signing key: %w", err)
	}
	secret := bytes.TrimSpace(content) // Key files often end with a newline.
	if len(secret) < minKeyBytes || len(secret) > maxKeyBytes {
		return Key{}, fmt.Errorf("link signing key %q has %d characters, but needs %d to %d; generate one with: openssl rand -hex 32",
			fileName, len(secret), minKeyBytes, maxKeyBytes)
	}
	return Key{From: from, Secret: secret}, nil
}

// parseStartDate returns 00:00 UTC on the date in the name of a key file, or zero for the initial key.
func parseStartDate(fileName string) (time.Time, error) {
	if fileName == initialKeyName {
		return time.Time{}, nil
	}
	from, err := time.Parse(time.DateOnly, fileName)
	if err != nil {
		return time.Time{}, fmt.Errorf("link signing key %q must be named %q or after its start date, such as 2027-03-01",
			fileName, initialKeyName)
	}
	return from, nil
}

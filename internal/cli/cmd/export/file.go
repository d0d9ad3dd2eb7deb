// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package export

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// replaceFile writes a file atomically, so that a failure leaves the previous export intact and a web server never
// publishes half a calendar. It follows symbolic links, and keeps the permissions of an existing file.
func replaceFile(path string, content []byte) error {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	existing, err := os.Stat(path)
	mode := fs.FileMode(0o666) // As for a shell redirection, the umask applies.
	if err == nil {
		if !existing.Mode().IsRegular() {
			return errors.New("not a regular file; name a file, or omit --output-file to write to standard output")
		}
		mode = existing.Mode().Perm()
	}
	temporary := filepath.Join(filepath.Dir(path), ".export-"+rand.Text())
	file, err := os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode) //nolint:gosec // The user chose the directory.
	if err != nil {
		return errors.Unwrap(err) // The name of the temporary file would confuse.
	}
	defer os.Remove(temporary) //nolint:errcheck // After the rename, it no longer exists.
	_, err = file.Write(content)
	if err == nil && existing != nil {
		err = file.Chmod(mode)
	}
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return os.Rename(temporary, path)
}

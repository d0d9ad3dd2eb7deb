// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// ActionPage holds the address of the answer page and the key that signs links to it.
type ActionPage struct {
	// URL is the base URL of the page.
	URL string
	// Keys is the directory that contains the signing key.
	Keys string

	address string
}

// NewActionPage picks a free address and writes a signing key. A manager that runs the "answers" controller serves the
// page.
func (e *Env) NewActionPage() *ActionPage {
	e.T.Helper()
	address, err := launch.FreeAddress(e.T.Context())
	if err != nil {
		e.T.Fatal(err)
	}
	p := &ActionPage{URL: "http://" + address, Keys: e.T.TempDir(), address: address}
	if err := os.WriteFile(filepath.Join(p.Keys, "key"), []byte(strings.Repeat("k", 32)+"\n"), 0o600); err != nil {
		e.T.Fatal(err)
	}
	return p
}

// ReadKeys loads the signing keys.
func (p *ActionPage) ReadKeys() (signedlink.Keys, error) {
	return signedlink.ReadKeys(os.DirFS(p.Keys))
}

// WithActionPage makes a manager add answer links to its messages, and serve the page if it runs the "answers" controller.
func WithActionPage(p *ActionPage) ManagerOption {
	return func(c *managerConfig) {
		c.options.AnswerURL, c.options.AnswerKeyDir, c.options.AnswerAddress = p.URL, p.Keys, p.address
	}
}

// awaitActionPage waits until the manager listens for page requests. The listener starts independently of the caches,
// so an earlier request would fail to connect.
func (m *Manager) awaitActionPage() {
	m.env.T.Helper()
	m.env.Eventually("the answer page is served", Soon, func() error {
		if !strings.Contains(m.journal.String(), "Serving the answer page") {
			return errors.New("its address has not been logged")
		}
		return nil
	})
}

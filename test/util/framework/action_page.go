// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

// AnswerPage holds the address of the action page and the key that signs links to it.
type AnswerPage struct {
	// URL is the base URL of the page.
	URL string
	// Keys is the directory that contains the signing key.
	Keys string

	address string
}

// NewAnswerPage picks a free address and writes a signing key. A manager that runs the "answers" controller serves the
// page.
func (e *Env) NewAnswerPage() *AnswerPage {
	e.T.Helper()
	address, err := launch.FreeAddress(e.T.Context())
	if err != nil {
		e.T.Fatal(err)
	}
	p := &AnswerPage{URL: "http://" + address, Keys: e.T.TempDir(), address: address}
	if err := os.WriteFile(filepath.Join(p.Keys, "key"), []byte(strings.Repeat("k", 32)+"\n"), 0o600); err != nil {
		e.T.Fatal(err)
	}
	return p
}

// Read loads the signing keys.
func (p *AnswerPage) Read() (signedlink.Keys, error) { return signedlink.ReadKeys(os.DirFS(p.Keys)) }

// Linked makes a manager add answer links to its messages, and serve the page if it runs the "answers" controller.
func Linked(p *AnswerPage) ManagerOption {
	return func(c *managerConfig) {
		c.options.AnswerURL, c.options.AnswerKeyDir, c.options.AnswerAddress = p.URL, p.Keys, p.address
	}
}

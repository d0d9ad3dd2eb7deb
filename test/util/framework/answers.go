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

// AnswerPage is where people answer messages: an address, and a key for links to it.
type AnswerPage struct {
	// URL is its address.
	URL string
	// Keys is the directory with the key.
	Keys string

	address string
}

// NewAnswerPage chooses a free address and a key. A manager with the controller answers serves the page.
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

// Read are its keys.
func (p *AnswerPage) Read() (signedlink.Keys, error) { return signedlink.ReadKeys(os.DirFS(p.Keys)) }

// Linked has messages of a manager link to a page, and the manager serve it if it runs the controller answers.
func Linked(p *AnswerPage) ManagerOption {
	return func(c *managerConfig) {
		c.options.AnswerURL, c.options.AnswerKeyDir, c.options.AnswerAddress = p.URL, p.Keys, p.address
	}
}

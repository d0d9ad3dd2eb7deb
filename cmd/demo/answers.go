// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"path/filepath"
)

// prepareActionPage returns the manager flags that enable the answer page. Each run has a new key and a free port, so
// links from an earlier run do not work.
func (s *environment) prepareActionPage(ctx context.Context) ([]string, error) {
	keys := filepath.Join(s.root, "bin", "answer-keys")
	if err := os.MkdirAll(keys, 0o700); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(keys, "key"), []byte(rand.Text()+rand.Text()), 0o600); err != nil {
		return nil, err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("finding a free port: %w", err)
	}
	address := listener.Addr().String()
	if err := listener.Close(); err != nil {
		return nil, fmt.Errorf("releasing the port: %w", err)
	}
	return []string{
		"--answer-url=http://" + address, "--answer-bind-address=" + address, "--answer-key-dir=" + keys,
	}, nil
}

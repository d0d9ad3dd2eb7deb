// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deliverytest

import "testing"

// StartServer starts a Server and closes it when the test ends. It fails the test if the Server cannot start.
func StartServer(t *testing.T, opts ServerOptions) *Server {
	t.Helper()
	server, err := NewServer(opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server
}

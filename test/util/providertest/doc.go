// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providertest is the conformance suite that every provider type must pass.
//
// RunConformance verifies that a type's senders follow the contract of package delivery. A Subject describes the type's
// capabilities. For HTTP types, the suite supplies the receivers and runs additional tests. Other types supply their
// own receivers; socket_test.go has an example that writes to a Unix socket.
package providertest

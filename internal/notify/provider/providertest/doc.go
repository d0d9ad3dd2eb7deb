// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providertest is the suite that every type of provider has to pass.
//
// Exercise tests that the senders of a type keep the contract of package delivery. It is
// told what the type can do. For a type that calls by HTTP it brings the receivers, and tests
// more; any other brings receivers of its own. The package's own tests have such a type, which
// writes to a unix socket.
package providertest

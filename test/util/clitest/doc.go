// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package clitest runs plugin commands against a fake client and provides shared test fixtures.
//
// It imports every command, so tests that use it must be in an external test package.
package clitest

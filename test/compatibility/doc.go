// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package compatibility fails when the public surface of the previous release is removed or changed without an upgrade step.
// Additions pass, and descriptions and help texts are ignored. `make verify-compatibility` runs it.
//
// testdata has one directory, named for framework.PreviousRelease, with a text file for each part of the surface. A baseline is
// never edited: testdata/accepted.txt lists the accepted breaks. To record the working tree as the next baseline:
//
//	make verify-compatibility PROOF_FLAGS='-record COMMIT'
//
// imports has files, and the items that the previous release's plugin made of them. After adding a case, run:
//
//	make verify-compatibility PROOF_FLAGS=-record-imports
package compatibility

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package compatibility fails when the public surface of a release is removed or changed.
// Additions pass, and descriptions and help texts are ignored. `make verify-compatibility` runs it.
//
// testdata has a directory for the previous release, named for its Git commit or tag, with a text file for each part
// of the surface. apidiff compares the packages below api and controllers with that commit. To record
// the working tree as the baseline of a new release:
//
//	make verify-compatibility PROOF_FLAGS='-record v0.1.0'
//
// Baselines are never edited. testdata/accepted.txt lists findings that a reviewer has judged
// compatible, such as a pattern that was rewritten to accept more. A release that passes the check covers
// the one before it, so its baseline replaces the earlier one and the accepted findings.
//
// imports has files, and the items that the plugin of each release made of them. After adding a case or a release, run:
//
//	make verify-compatibility PROOF_FLAGS=-record-imports
package compatibility

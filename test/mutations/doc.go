// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Mutations checks that the tests can fail. It removes one mechanism of the operator at a time, each in a copy of the
// source tree, and expects the test that is named for it to fail. The mutations are listed in mutations.yaml.
//
// A mutation is caught if the mutated tree compiles and a named test fails. It survives if the named tests pass, which
// means that the mechanism could be removed unnoticed. Any other result is an error and is inconclusive: the text to
// replace does not occur exactly once, the tree does not compile, or the tests fail without the mutation, time out, do
// not exist or panic. Survivors and errors make the command fail.
//
// The copies are in a temporary directory. The checkout is read once, at the start, and never modified. A build overlay
// could not replace the copies, because one mutation changes a CRD and others run make demo.
package main

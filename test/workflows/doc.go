// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workflows checks the GitHub workflows without running them. Its tests follow each step through the Makefile
// and the scripts, and report what a job needs but does not set up.
package workflows

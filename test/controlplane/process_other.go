// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !unix

package controlplane

import "os/exec"

// ownProcessGroup does nothing on systems without process groups. Cancelling the context kills only the go command, and
// running compilers exit after their current package.
func ownProcessGroup(*exec.Cmd) {}

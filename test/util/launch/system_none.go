// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !unix

package launch

import "syscall"

// attributes returns nil, because this system has no process groups.
func attributes(bool) *syscall.SysProcAttr { return nil }

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !unix

package launch

import "syscall"

// processAttributes returns nil, because this system has no process groups.
func processAttributes(bool) *syscall.SysProcAttr { return nil }

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !unix

package launch

import "syscall"

// attributes are those of a manager's process: there are no process groups here.
func attributes(bool) *syscall.SysProcAttr { return nil }

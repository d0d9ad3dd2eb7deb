// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package launch

import "errors"

// listChildren is supported only on Linux.
func listChildren(int) (map[int][]string, error) { return nil, errors.ErrUnsupported }

// isStopped assumes that the signal has taken effect, because only Linux can report it.
func isStopped(int) bool { return true }

// ConnectedBy always returns 0, because it is supported only on Linux.
func ConnectedBy([]int, int, int) (int, error) { return 0, nil }

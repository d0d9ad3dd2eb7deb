// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package launch

import "errors"

// children is only known on Linux.
func children(int) (map[int][]string, error) { return nil, errors.ErrUnsupported }

// isStopped is only known on Linux; elsewhere a signal is taken for its effect.
func isStopped(int) bool { return true }

// ConnectedBy is only known on Linux; elsewhere it is 0, which is nobody.
func ConnectedBy([]int, int, int) (int, error) { return 0, nil }

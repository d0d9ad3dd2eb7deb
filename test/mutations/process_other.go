// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package main

import "os/exec"

// setNewSession is a no-op, because there is no portable way to find a process's descendants.
func setNewSession(*exec.Cmd) {}

// killSession is a no-op, so a killed test leaves its API server running.
func killSession(int) {}

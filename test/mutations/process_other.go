// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package main

import "os/exec"

// setNewSession does nothing here: there is no portable way to find what a process has started.
func setNewSession(*exec.Cmd) {}

// killSession does nothing here either: a test that is killed leaves the API server
// behind that it has started.
func killSession(int) {}

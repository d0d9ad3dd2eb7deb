// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package board implements the commands "board" and "team-board", which run the servers in internal/server/board.
// The commands read the flags and secrets, and create the clients.
package board

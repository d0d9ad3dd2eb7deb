// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package process implements "kubectl workitem process", the client of the trigger API.
package process

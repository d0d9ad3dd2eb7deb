// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package cmdutil provides what all commands share: the Factory, errors and exit codes, object names, prompts, and
// common flags.
package cmdutil

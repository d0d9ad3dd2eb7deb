// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package datetime parses the dates and periods that users and tools write, and converts local times to instants.
//
// WorkItemSources and the kubectl plugin share this parser. It never guesses: text with two plausible
// readings is an error that names the alternatives.
package datetime

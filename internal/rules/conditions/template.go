// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package conditions is the catalog of the condition messages that WorkItems and NotificationOutboxes recompute in
// every reconcile.
package conditions

import "regexp"

// Template is a message with the placeholders $1 to $9.
type Template string

var placeholder = regexp.MustCompile(`\$[1-9]`)

// With replaces the placeholders with the arguments. A placeholder in an argument stays as it is.
func (t Template) With(args ...string) string {
	return placeholder.ReplaceAllStringFunc(string(t), func(match string) string {
		digit := match[1] // The match is a placeholder such as "$2", which stands for args[1].
		return args[digit-'1']
	})
}

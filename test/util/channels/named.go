// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package channels

import (
	"regexp"
	"slices"
)

// ListNamed returns the items that a message names, sorted and without duplicates, regardless of the message's format.
// It finds names that consist of prefix and a number, such as "item-07" for the prefix "item-".
func ListNamed(message []byte, prefix string) []string {
	names := regexp.MustCompile(regexp.QuoteMeta(prefix)+`[0-9]+`).FindAllString(string(message), -1)
	slices.Sort(names)
	return slices.Compact(names)
}

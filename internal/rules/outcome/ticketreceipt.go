// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"regexp"
	"strings"
)

// ticketReceipt matches no other receipt that intents store, because those have either a slash or no "@".
var ticketReceipt = regexp.MustCompile(`^([^/@]+)@([0-9a-f]+)$`)

// FormatTicketReceipt returns the receipt of a ticket. urlHash identifies its tracker, in hexadecimal digits.
func FormatTicketReceipt(id, urlHash string) string { return id + "@" + urlHash }

// ParseTicketReceipt reverses FormatTicketReceipt. ok is false for the receipt of another provider type.
func ParseTicketReceipt(receipt string) (id, urlHash string, ok bool) {
	parts := ticketReceipt.FindStringSubmatch(receipt)
	if parts == nil {
		return "", "", false
	}
	return parts[1], parts[2], true
}

// UnreadSuffix ends the identity of a ticket until its creation or an update has read it. The token or a gateway may allow only
// writes, so a rejected read does not stop its updates.
const UnreadSuffix = ".unread"

// IsSameTicketIdentity reports whether two identities are equal, although the ticket may have been read in between.
func IsSameTicketIdentity(a, b string) bool {
	return strings.TrimSuffix(a, UnreadSuffix) == strings.TrimSuffix(b, UnreadSuffix)
}

// IsTicketLost reports whether a reason means that the provider's URL no longer has the ticket of a receipt.
func IsTicketLost(reason string) bool {
	return reason == ReasonTicketNotFound || reason == ReasonTicketMismatch
}

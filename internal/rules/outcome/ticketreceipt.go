// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import "regexp"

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

// IsTicketLost reports whether a reason means that the provider's URL no longer has the ticket of a receipt.
func IsTicketLost(reason string) bool {
	return reason == ReasonTicketNotFound || reason == ReasonTicketMismatch
}

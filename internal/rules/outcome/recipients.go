// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"crypto/sha256"
	"encoding/hex"
)

// RecipientState is the result of a delivery for one recipient.
type RecipientState string

// The recipient states, with the same values as in the API.
const (
	RecipientAccepted RecipientState = "Accepted"
	RecipientDeferred RecipientState = "Deferred"
	RecipientRejected RecipientState = "Rejected"
)

// Recipient is the delivery state of one of several recipients of a message.
type Recipient struct {
	// ID identifies the recipient across attempts, also where Address must not be stored.
	ID      string
	State   RecipientState
	Address string
	// Message is the server's error, redacted.
	Message string
}

// RecipientID returns the Recipient.ID of an address. The hash includes the message's idempotency key, so one address has a
// different ID in each message.
func RecipientID(key, address string) string {
	sum := sha256.Sum256([]byte(key + " " + address))
	return hex.EncodeToString(sum[:12])
}

// IsPartial reports whether a reason means that the message was delivered to only some recipients.
func IsPartial(reason string) bool {
	return reason == ReasonRecipientsDeferred || reason == ReasonPartiallyDelivered
}

// IsComplete reports whether the message has now been accepted for every recipient. The class alone does not show
// that, because a message that reached only some recipients is Accepted too.
func (r Result) IsComplete() bool { return r.Class == Accepted && !IsPartial(r.Reason) }

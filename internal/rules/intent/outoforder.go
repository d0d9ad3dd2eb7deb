// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

// ReasonSentOutOfOrder replaces the reason Sent of a Cleared that may have reached a webhook after a notification of the ongoing
// occurrence, and so may have resolved its alert. The intent keeps the reason until the item has sent a repeat, or needs none.
const ReasonSentOutOfOrder = "SentOutOfOrder"

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// RenewalDayDiffers is the message of the reason TimeZoneMismatch.
const RenewalDayDiffers = Template("renewals count from $1, although the item is due on $2; remove spec.renewal.timeZone")

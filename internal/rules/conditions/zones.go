// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// The messages of the reason TimeZoneMismatch.
const (
	RenewalDayDiffers  = Template("renewals count from $1, although the item is due on $2; remove spec.renewal.timeZone")
	ReminderDayDiffers = Template("the reminder $1 is sent on $2 instead of $3, because months count in UTC; replace it with $4")
)

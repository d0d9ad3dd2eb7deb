// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// isWaitingForGroup reports whether the first attempt of a notification may still be waiting for its group. The
// dispatcher does not record that wait.
func isWaitingForGroup(f outbox.Facts) bool {
	wait, _ := outbox.GroupingWait(f)
	if wait == 0 {
		return false
	}
	readySince := datetime.Later(outbox.EnqueueTime(f.Outbox).Time, FindQuietHoursEnd(f, wait))
	return f.Now.Before(readySince.Add(wait))
}

// FindQuietHoursEnd returns the end of the quiet hours that delayed a notification lookback ago, or zero if none did. The
// outbox does not record when they ended.
func FindQuietHoursEnd(f outbox.Facts, lookback time.Duration) time.Time {
	f.Now = f.Now.Add(-lookback)
	if d := outbox.Decide(f); d.Cause == outbox.CauseQuietHours {
		return d.At
	}
	return time.Time{}
}

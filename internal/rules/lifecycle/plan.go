// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ReportWithin is how long the result of a notification may wait to be batched with others into one status write.
const ReportWithin = time.Second

// Plan is the desired status of an item, and when to write it.
type Plan struct {
	// Status is the complete desired status.
	Status v1alpha1.WorkItemStatus
	// ShouldWrite is true if the status must be written now. Notification results alone may wait until ReportAt.
	ShouldWrite bool
	// IsResultsOnly is true if the write only records notification results or inherited values, so it may yield to more
	// urgent work.
	IsResultsOnly bool
	// ReportAt is the deadline for writing batched results, or zero if there are none.
	ReportAt time.Time
}

// NextStatus returns the status that follows from a decision, and when to write it. After that write, a second call with
// the same facts asks for no further write (guarantee I10).
func NextStatus(f Facts, d Decision) Plan {
	if f.HasOnlyInherited {
		// The edit of a class can affect thousands of items, whose writes must yield to transitions.
		return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true, IsResultsOnly: !d.IsUrgent(f.Item)}
	}

	// First ignore the delivery results, and that a provider is stalled. If the status differs even so, it is written at once,
	// and that write includes both.
	withoutStalls := f
	withoutStalls.StalledProviders = nil
	if differsWithoutResults(withoutStalls, d) {
		return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true}
	}

	// At most the delivery results have changed. They wait briefly, so that several results share one write. A stall counts as a
	// result, because an outage can affect thousands of items, whose writes must yield to transitions.
	reportAt := findReportTime(f)
	if len(f.StalledProviders) > 0 && differsWithoutResults(f, d) {
		reportAt = f.Now
	}
	if lacksDue(f.Item) || lacksRecords(f.Item) {
		reportAt = f.Now // An upgrade adds these fields to many items, so these writes must yield too.
	}
	if reportAt.IsZero() || f.Now.Before(reportAt) {
		return Plan{Status: f.Item.Status, ReportAt: reportAt}
	}
	return Plan{Status: buildStatus(f, d, withOutboxes), ShouldWrite: true, IsResultsOnly: true}
}

// differsWithoutResults reports whether the status must change even if no outbox has a new result.
func differsWithoutResults(f Facts, d Decision) bool {
	desired := buildStatus(f, d, withoutOutboxes)
	omitNewFields(&desired, f.Item)
	return !equality.Semantic.DeepEqual(desired, f.Item.Status)
}

// findReportTime returns the deadline for writing the notification results that are missing from the status, or zero
// if there are none. It finds them by comparing the phase that the status records for each intent with the current phase,
// which comes from the intent's outbox.
func findReportTime(f Facts) (at time.Time) {
	hasPending := false
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		ob := f.Outboxes[in.OutboxName]
		currentPhase := PhaseOf(in, ob)
		if intent.IsPending(currentPhase) {
			hasPending = true
		}
		if intent.IsPending(currentPhase) && intent.IsPending(in.Phase) {
			continue // There is no result yet. A change from Recorded to Pending only means that the outbox now exists.
		}
		// One result leaves the phase unchanged: the outbox of a superseded intent shows that an attempt may have arrived. The
		// status must then record the reason GivenUp, so that the intent is not revived and sent twice.
		hasNewResult := currentPhase != in.Phase || intent.IsGivenUp(&f.Item.Status, in, ob)
		if hasNewResult {
			at = apiutil.Earlier(at, reportDeadline(ob, f.Now))
		}
	}
	if !at.IsZero() && !hasPending {
		return f.Now // No other result is to come, so there is nothing to wait for.
	}
	return at
}

// reportDeadline returns the latest time to report the result of one outbox.
func reportDeadline(ob *v1alpha1.NotificationOutbox, now time.Time) time.Time {
	if ob == nil || ob.Status.FinishedTime == nil {
		return now // There is no finish time to count from, for example because a replay made the outbox pending again.
	}
	finished := ob.Status.FinishedTime
	if finished.After(now) {
		return now // Another replica's clock is ahead, which must not delay the report.
	}
	// finishedTime is rounded down to whole seconds. The extra second keeps that from shortening the wait.
	return finished.Add(time.Second + ReportWithin)
}

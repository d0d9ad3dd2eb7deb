// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
)

// FillDigest turns an item from NewItem into a digest with a summary that was taken at now.
func FillDigest(item *v1alpha1.WorkItem, summary digest.Summary, now time.Time) {
	item.Labels[v1alpha1.LabelDigest] = "true"
	item.Annotations[v1alpha1.AnnotationDigestTime] = now.UTC().Format(time.RFC3339)
	item.Spec.Title = summary.Title
	item.Spec.Description = summary.Description
	digest.RecordRows(item, summary.Rows)
}

const (
	// maxScheduleItems limits the items of one schedule that a digest counts. Three months of a daily schedule fit.
	maxScheduleItems = 100
	// maxScheduledItems limits those of all schedules, so that one namespace cannot exhaust the planner's memory.
	maxScheduledItems = 10_000
)

// AddScheduledWork adds the future items of schedules to the work that a digest reports. These items are due within the digest's
// period, but do not exist yet. A schedule that is invalid or has too many items is recorded in work.Omissions.
func AddScheduledWork(work *digest.Work, q *digest.Query, schedules []v1alpha1.WorkItemSchedule, existing ItemIndex, now time.Time) {
	maxItems := len(work.Items) + maxScheduledItems // The items that work already has do not count toward the limit.
	for i := range schedules {
		remaining := maxItems - len(work.Items)
		window := Window{Selector: q.Selector, To: q.Horizon(now), Limit: min(maxScheduleItems, remaining)}
		items, err := existing.ListScheduledItems(&schedules[i], window, now)
		work.Items = append(work.Items, items...)
		if err != nil {
			work.Omissions = append(work.Omissions, err)
		}
	}
}

// DigestState is the state of a digest that is neither completed nor cancelled.
type DigestState int

const (
	// DigestWaiting means that the digest has not been sent yet.
	DigestWaiting DigestState = iota
	// DigestSent means that every notification was sent, so the digest must be completed. Completing it any earlier
	// would supersede them.
	DigestSent
	// DigestReplaced means that the digest is unsent and a later one exists for its entry of spec.each, so it must be cancelled.
	DigestReplaced
	// DigestFailed means that a notification finished without being sent, or has no outbox. The digest stays open, so
	// that it can still be sent.
	DigestFailed
)

// ClassifyDigests returns the state of each open digest among the items of one schedule. Both maps are keyed by item name.
//
// It recognizes a digest by the item's label, and not by the schedule's spec.digest, because a user may have added or removed
// that field after the item was created.
func ClassifyDigests(items map[string]*v1alpha1.WorkItem) map[string]DigestState {
	// Find the latest digest for each entry of spec.each. Compare the due times in the names, because a user can edit spec.dueTime.
	latestByEntry := map[string]string{}
	for name, item := range items {
		if apiutil.IsDigest(item) {
			entry := item.Labels[v1alpha1.LabelEntry]
			latestByEntry[entry] = max(latestByEntry[entry], getDueTimeSuffix(name))
		}
	}
	states := map[string]DigestState{}
	for name, item := range items {
		if apiutil.IsDigest(item) && deadline.Of(item).IsActive() {
			entry := item.Labels[v1alpha1.LabelEntry]
			isLatest := getDueTimeSuffix(name) == latestByEntry[entry]
			states[name] = classifyDigest(item, isLatest)
		}
	}
	return states
}

// classifyDigest returns the state of an open digest. isLatest is false if a later digest exists for the same entry of spec.each.
func classifyDigest(item *v1alpha1.WorkItem, isLatest bool) DigestState {
	reason := notifiedReason(item)
	if reason == v1alpha1.ReasonAllSent {
		return DigestSent
	}
	if !isLatest {
		return DigestReplaced
	}
	// NotAllSent covers a notification that finished without being sent, and Ready=False covers one that cannot get its outbox.
	if reason == v1alpha1.ReasonNotAllSent || meta.IsStatusConditionFalse(item.Status.Conditions, v1alpha1.ConditionReady) {
		return DigestFailed
	}
	return DigestWaiting
}

// notifiedReason returns the reason of a digest's Notified condition, or "" if the condition is missing or may be out of date.
func notifiedReason(item *v1alpha1.WorkItem) string {
	if item.Status.Phase != v1alpha1.PhaseOverdue {
		return "" // If a user has reopened and snoozed the digest, the condition still describes the earlier notifications.
	}
	if item.Status.ObservedGeneration != item.Generation {
		return "" // The condition does not cover the latest edit, which may have added a provider.
	}
	notified := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionNotified)
	if notified == nil {
		return ""
	}
	return notified.Reason
}

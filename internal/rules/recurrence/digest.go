// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// FillDigest turns an item from NewItem into a digest with a summary that was taken at now.
func FillDigest(item *v1alpha1.WorkItem, summary digest.Summary, now time.Time) {
	item.Labels[v1alpha1.LabelDigest] = "true"
	item.Annotations[v1alpha1.AnnotationDigestTime] = now.UTC().Format(time.RFC3339)
	item.Spec.Title = summary.Title
	item.Spec.Description = summary.Description
}

const (
	// maxScheduleItems limits the items of one schedule that a digest counts. Three months of a daily schedule fit.
	maxScheduleItems = 100
	// maxScheduledItems limits those of all schedules, so that one namespace cannot exhaust the planner's memory.
	maxScheduledItems = 10_000
)

// AddScheduledWork adds the items that schedules will create within a digest's period.
func AddScheduledWork(work *digest.Work, q *digest.Query, schedules []v1alpha1.WorkItemSchedule, existing ItemIndex, now time.Time) {
	limit := len(work.Items) + maxScheduledItems
	for i := range schedules {
		remaining := limit - len(work.Items)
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
	// DigestReplaced means that the digest is unsent and its entry has a later one, so it must be cancelled.
	DigestReplaced
	// DigestFailed means that a notification finished without being sent, or has no outbox. The digest stays open, so
	// that it can still be sent.
	DigestFailed
)

// ClassifyDigests returns the state of each open digest by name. items are the items that belong to a schedule, by name.
// The schedule's spec plays no part: adding or removing spec.digest does not change what its existing items are.
func ClassifyDigests(items map[string]*v1alpha1.WorkItem) map[string]DigestState {
	// A user can edit the due time in the spec, but not the one at the end of the name, which sorts as text.
	dueOf := func(name string) string { return name[len(name)-len(nameTimeLayout):] }
	latest := map[string]string{} // The due time of each entry's latest digest.
	for name, item := range items {
		if apiutil.IsDigest(item) {
			entry := item.Labels[v1alpha1.LabelEntry]
			latest[entry] = max(latest[entry], dueOf(name))
		}
	}
	states := map[string]DigestState{}
	for name, item := range items {
		if apiutil.IsDigest(item) && lifecycle.IsActive(item) {
			entry := item.Labels[v1alpha1.LabelEntry]
			isLatest := dueOf(name) == latest[entry]
			states[name] = classifyDigest(item, isLatest)
		}
	}
	return states
}

// classifyDigest returns the state of an open digest. isLatest reports that its entry has no later one.
func classifyDigest(item *v1alpha1.WorkItem, isLatest bool) DigestState {
	// The Notified condition counts only while the digest is due: one that a user has reopened and snoozed still reports
	// its previous notifications.
	isDue := item.Status.Phase == v1alpha1.PhaseOverdue
	reason := notifiedReason(item)
	if isDue && reason == v1alpha1.ReasonAllSent {
		return DigestSent
	}
	if !isLatest {
		return DigestReplaced
	}
	if isDue && reason == v1alpha1.ReasonNotAllSent {
		return DigestFailed
	}
	if meta.IsStatusConditionFalse(item.Status.Conditions, v1alpha1.ConditionReady) {
		return DigestFailed
	}
	return DigestWaiting
}

// notifiedReason returns the reason of an item's Notified condition, or "" if the status is behind the spec, which may
// have gained a provider.
func notifiedReason(item *v1alpha1.WorkItem) string {
	notified := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionNotified)
	if notified == nil || item.Status.ObservedGeneration != item.Generation {
		return ""
	}
	return notified.Reason
}

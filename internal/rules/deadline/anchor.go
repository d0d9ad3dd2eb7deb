// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Renewal intervals count from an anchor, because a due time can be shifted: a monthly item that was due on 31 January is due on
// 28 February, and 02:30 becomes 03:30 when daylight saving time begins. Counting from such a due time would shift all later ones.

// Anchor returns the anchor of one of an item's due times. former is the anchor of the deadline before it, or nil.
func Anchor(item *v1alpha1.WorkItem, former, due *metav1.Time) *metav1.Time {
	every, ok := findInterval(item)
	if !ok || former == nil || due == nil {
		return due
	}
	zone := Zone(item, time.UTC)
	return apiutil.Timestamp(keepAnchor(item, every, former.In(zone), due.In(zone)))
}

// findAnchor returns the anchor of an item's current due time, in the zone of due.
func findAnchor(item *v1alpha1.WorkItem, every datetime.Interval, due time.Time) time.Time {
	anchor := due
	for _, former := range listFormerAnchors(item) {
		if former != nil {
			anchor = keepAnchor(item, every, anchor, former.In(due.Location()))
		}
	}
	return keepAnchor(item, every, anchor, due)
}

// listFormerAnchors returns the times from which an item's intervals have counted, oldest first. Some are nil.
func listFormerAnchors(item *v1alpha1.WorkItem) []*metav1.Time {
	anchors := []*metav1.Time{ManifestDueTime(item)} // After a restore without the status, only the spec is left.
	var observedDue *metav1.Time
	if h := item.Status.History; h != nil {
		observedDue = h.Observed.DueTime
		anchors = append(anchors, listRecordedAnchors(h)...)
	}
	completion := resolvedCompletion(item)
	if completion == nil || completion.DueTime.Before(observedDue) {
		return anchors
	}
	if completion.DueTime.Before(CurrentDueTime(item)) {
		anchors = append(anchors, completion.DueTime) // The controller has not recorded this renewal yet.
	}
	return anchors
}

func listRecordedAnchors(h *v1alpha1.History) []*metav1.Time {
	if LacksRecords(h) {
		return listLeftDueTimes(h)
	}
	if h.Deadlines == nil {
		return []*metav1.Time{h.Observed.DueTime}
	}
	current := &h.Deadlines.Current
	return []*metav1.Time{cmp.Or(current.AnchorTime, current.FirstDueTime, current.DueTime)}
}

// keepAnchor returns anchor if its intervals lead to due, and otherwise due. A series that a user has moved from the 31st to 30 March
// thus stays on the 30th.
func keepAnchor(item *v1alpha1.WorkItem, every datetime.Interval, anchor, due time.Time) time.Time {
	if !anchor.Before(due) {
		return due
	}
	if item.Spec.Renewal.From == v1alpha1.RenewFromCompletion {
		if datetime.AtTimeOfDay(due, anchor).Equal(due) {
			return anchor // Only its time of day counts.
		}
		return due
	}
	// The times of day can differ if a user in another time zone renewed the item across a change of daylight saving time.
	for _, candidate := range []time.Time{anchor, datetime.AtTimeOfDay(anchor, due)} {
		if newSeries(every, candidate, due).At(0).Equal(due) {
			return candidate
		}
	}
	return due
}

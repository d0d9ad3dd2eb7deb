// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package past

import (
	"cmp"
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

const (
	// maxEndedBytes keeps an item far below the size limit of etcd, whatever its notes and titles are.
	maxEndedBytes = 96 << 10
	// cutNoteLength is the number of characters that an old note keeps if the records are too large.
	cutNoteLength = 100
)

// trim enforces the limits of the lists. It cuts the oldest notes before it drops a record for its size.
func (l *ledger) trim() {
	if excess := len(l.FormerDueTimes) - v1alpha1.MaxFormerDueTimes; excess > 0 {
		l.FormerDueTimes = l.FormerDueTimes[excess:]
	}
	for len(l.Ended) > v1alpha1.MaxEndedDeadlines {
		l.dropOldest()
	}
	excess := -maxEndedBytes
	for i := range l.Ended {
		excess += sizeOf(&l.Ended[i])
	}
	for i := 0; i < len(l.Ended) && excess > 0; i++ {
		record := &l.Ended[i]
		excess -= sizeOf(record)
		record.Note = apiutil.Shorten(record.Note, cutNoteLength)
		excess += sizeOf(record)
	}
	for excess > 0 {
		excess -= sizeOf(&l.Ended[0])
		l.dropOldest()
	}
}

func sizeOf(record *v1alpha1.DeadlineRecord) int {
	encoded, _ := json.Marshal(record) // Marshaling this type cannot fail.
	return len(encoded)
}

func (l *ledger) dropOldest() {
	dropped := l.remove(0)
	last := apiutil.TimeOf(cmp.Or(dropped.DueTime, dropped.StartTime))
	if series := deadline.SkippedSeries(&dropped, time.UTC); series != nil {
		last = series.At(int(dropped.Skipped.Count))
	}
	l.markGap(last.Add(time.Second))
}

// markGapBefore records that actions were lost before one that names a due time. Work can be completed in advance, so a lost deadline
// can be later than that action.
func (l *ledger) markGapBefore(action *v1alpha1.ActionRecord, due *metav1.Time) {
	at := cmp.Or(history.TimeOf(action), apiutil.Timestamp(l.edit.Now))
	l.markGap(datetime.Later(at.Time, apiutil.TimeOf(due)))
}

func (l *ledger) markGap(end time.Time) {
	lastStorable := time.Date(9999, time.December, 31, 23, 59, 59, 0, time.UTC) // A certificate without an expiry has this date.
	end = datetime.Later(end, apiutil.TimeOf(l.GapEndTime))
	l.GapEndTime = apiutil.Timestamp(apiutil.Earlier(end, lastStorable))
}

// storableAnchor returns nil in place of an anchor that the API server would reject, together with the whole status. For example, an
// unset date of 1 January 1970 gets an earlier time of day.
func storableAnchor(anchor *metav1.Time) *metav1.Time {
	if anchor == nil || anchor.Unix() < 0 {
		return nil
	}
	return anchor
}

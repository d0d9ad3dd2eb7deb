// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

// trackedExpiries is the value of AnnotationTrackedExpiries.
type trackedExpiries struct {
	// Date shows whether the record is current. A stored item may have moved since.
	Date     string      `json:"date"`
	Expiries []time.Time `json:"expiries"`
}

// readTrackedExpiries returns the expiries from which an item's date was calculated. Without a record, that is the date itself.
func readTrackedExpiries(item *v1alpha1.WorkItem) (expiries []time.Time, isRecorded bool) {
	var record trackedExpiries
	err := json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationTrackedExpiries]), &record)
	if err == nil && record.Date == getItemDate(item) {
		return record.Expiries, true
	}
	date, err := parseDate(getItemDate(item), time.UTC)
	if err != nil {
		return nil, false
	}
	return []time.Time{date.at}, false
}

func writeTrackedExpiries(item *v1alpha1.WorkItem, task *Task) {
	if len(task.shiftedExpiries) == 0 {
		delete(item.Annotations, v1alpha1.AnnotationTrackedExpiries)
		return
	}
	record := trackedExpiries{Date: task.Date.String(), Expiries: task.shiftedExpiries}
	encoded, _ := json.Marshal(record) // The year of a certificate has four digits, so this cannot fail.
	item.Annotations[v1alpha1.AnnotationTrackedExpiries] = string(encoded)
}

// newReader returns a reader for an object's certificates. tracked has the expiries of the open item.
func (o *Object) newReader(tracked []time.Time) *certificate.Reader {
	// A server may still present an expired leaf, so that is skipped only after a user has finished an item.
	return &certificate.Reader{Now: o.now, Tracked: tracked, CanSkipLeaves: o.hasFinishedItem}
}

// dateResult is one evaluation of dueTimeExpression.
type dateResult struct {
	tasks  []*Task
	err    error
	reader *certificate.Reader
}

func (r dateResult) hasDate(date string) bool {
	return r.err == nil && r.tasks[0].Date.String() == date
}

// shiftedExpiries returns the results of certificateExpiry, unless the expression has returned one of them unchanged.
func (r dateResult) shiftedExpiries() []time.Time {
	for _, expiry := range r.reader.Found {
		if r.hasDate(newInstantDate(expiry).String()) {
			return nil
		}
	}
	return slices.SortedFunc(slices.Values(r.reader.Found), time.Time.Compare) // CEL iterates over a map in random order.
}

// evaluateDueTime runs dueTimeExpression without skipping the expired certificate of the open item, which must stay overdue.
func (s *Source) evaluateDueTime(o *Object) dateResult {
	if o.openItem == nil {
		return s.evaluateTracking(o, nil)
	}
	tracked, isRecorded := readTrackedExpiries(o.openItem)
	result := s.evaluateTracking(o, tracked)
	if isRecorded {
		return result
	}
	return s.recoverTrackedExpiry(o, result)
}

func (s *Source) evaluateTracking(o *Object, tracked []time.Time) dateResult {
	reader := o.newReader(tracked)
	tasks, err := s.date.evaluateDates(o, reader, s.zone)
	return dateResult{tasks: tasks, err: err, reader: reader}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// record describes what the last import wrote to an item. It is stored in v1alpha1.AnnotationLastImported, and is the base of a
// three-way merge, as in kubectl apply.
type record struct {
	// Cells and Flags have the hash of the value that each field last had in the file or in a flag.
	Cells map[string]string `json:"cells,omitempty"`
	Flags map[string]string `json:"flags,omitempty"`
	// LocalDue and LocalDone are the latest values of Entry.due.local and Entry.localDone.
	LocalDue  string `json:"localDue,omitempty"`
	LocalDone string `json:"localDone,omitempty"`
	// PlannedDone is the latest value of Entry.plannedDone.
	PlannedDone []string `json:"plannedDone,omitempty"`
	// TimeZone is the zone that a user chose for the import.
	TimeZone string `json:"timeZone,omitempty"`
	// HeaderZone is the zone that the header of the due column named.
	HeaderZone string `json:"headerZone,omitempty"`
	// DateStyle is the dateCell.style of the due cell, and DateOrder the order in which it was read. Both are empty for a cell
	// such as 2027-04-03, which needs no order, and if the order was not certain.
	DateStyle string    `json:"dateStyle,omitempty"`
	DateOrder DateOrder `json:"dateOrder,omitempty"`
	// Key is the key of the item's row, if it is not the item's name.
	Key string `json:"key,omitempty"`
	// CopiedID is the ID in the item's row, if another row has or had it too.
	CopiedID string `json:"copiedID,omitempty"`
	// RemovedTwins names the items that have the same title, day and owner, and no row.
	RemovedTwins []string `json:"removedTwins,omitempty"`
	// IsUndated is set if a row without a key no longer has the date in LocalDue.
	IsUndated bool `json:"undated,omitempty"`
	// IsMissing is set if the import cancelled the item because it had no row.
	IsMissing bool `json:"missing,omitempty"`
	// UnfinishedDue is a due time that the row has left for a much later one without being done.
	UnfinishedDue *metav1.Time `json:"unfinishedDue,omitempty"`
	Choices       choices      `json:"choices,omitzero"`
}

// isDone reports whether the last import read the row as done.
func (r *record) isDone() bool {
	return r.Cells[stateName] == hashText(string(v1alpha1.StateCompleted))
}

// findOrder returns the order of day and month in which the last import read the due cell. It returns unknownOrder if the cell
// is now written in another style, for example with dots instead of slashes.
func (r *record) findOrder(cell dateCell) DateOrder {
	if r.DateStyle != cell.style {
		return unknownOrder
	}
	return r.DateOrder
}

// inferOrder deduces the order of day and month in which the last import read a cell. It is needed for records without DateOrder,
// as in the format 3b38408. If the cell is 03/04/2027 and the record has 2027-04-03, the day came first. The
// result is unknownOrder if the cell is not ambiguous, or if no single order gives the recorded day.
func (r *record) inferOrder(cell dateCell) DateOrder {
	isAmbiguous := len(cell.readings) > 1
	if !isAmbiguous || r.LocalDue == "" {
		return unknownOrder
	}
	orders := filter(dateOrders, func(order DateOrder) bool {
		day, ok := cell.readDay(order)
		return ok && day == extractDay(r.LocalDue)
	})
	if len(orders) == 1 {
		return orders[0]
	}
	return unknownOrder
}

// isCancelledAsMissing reports whether --cancel-missing has cancelled an item, and no user has reopened it since.
func (r *record) isCancelledAsMissing(item *v1alpha1.WorkItem) bool {
	return r.IsMissing && item.Spec.State == v1alpha1.StateCancelled
}

func (r *record) writeTo(item *v1alpha1.WorkItem) {
	encoded, _ := json.Marshal(r) // This cannot fail for these types.
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, v1alpha1.AnnotationLastImported, string(encoded))
}

// rememberKey records how the next import finds the item of a row. Usually the row's ID, its key and the item's name are all the
// same, and nothing is recorded. The key differs from the name after --rename, for example. The ID differs from the key if
// another row has or had the same ID.
func (r *record) rememberKey(entry *Entry) {
	r.Key = ""
	if entry.key != entry.Item.Name {
		r.Key = entry.key
	}
	r.CopiedID = ""
	if entry.id != entry.key {
		r.CopiedID = entry.id
	}
	r.RemovedTwins = entry.removedTwins
	r.IsUndated = entry.isKeyless && entry.due.local == "" && r.LocalDue != ""
}

// rememberDue records the date in a row's due cell, and how it was read.
func (r *record) rememberDue(entry *Entry) {
	if entry.due.local == "" {
		return // The item keeps its due time if the cell is emptied, so the record does too.
	}
	r.LocalDue = entry.due.local
	r.DateOrder = entry.due.order
	r.DateStyle = ""
	if entry.due.order != unknownOrder {
		r.DateStyle = entry.dueCell.style
	}
}

// readRecord returns the record of an item. It is empty if the annotation is missing or invalid.
func readRecord(item *v1alpha1.WorkItem) record {
	var r record
	encoded := item.Annotations[v1alpha1.AnnotationLastImported]
	if err := json.Unmarshal([]byte(encoded), &r); err != nil {
		r = record{} // Without a record, every value in the file counts as changed.
	}
	if r.Cells == nil {
		r.Cells = map[string]string{}
	}
	if r.Flags == nil {
		r.Flags = map[string]string{}
	}
	return r
}

// rememberCell records that a field's value came from a cell.
func (r *record) rememberCell(name, hash string) {
	r.Cells[name] = hash
	delete(r.Flags, name)
}

// rememberFlag records that a field's value came from a flag.
func (r *record) rememberFlag(name, hash string) {
	r.Flags[name] = hash
	delete(r.Cells, name)
}

// FindTimeZone returns the time zone that a user chose with --time-zone in an earlier run of an import, or "". Each item records
// the zone. If the items disagree, the most common zone wins.
func (o *Options) FindTimeZone() string {
	var zones []string
	for _, item := range o.listOwnItems() {
		zones = append(zones, readRecord(item).TimeZone)
	}
	return mostCommon(zones)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// record is the value of v1alpha1.AnnotationLastImported: the base of a three-way merge, as in kubectl apply.
type record struct {
	// Cells and Flags have the hash of the value that each field last had in the file or in a flag.
	Cells map[string]string `json:"cells,omitempty"`
	Flags map[string]string `json:"flags,omitempty"`
	// LocalDue and LocalDone are the latest values of Entry.localDue and Entry.localDone.
	LocalDue  string `json:"localDue,omitempty"`
	LocalDone string `json:"localDone,omitempty"`
	// PlannedDone is the latest value of Entry.plannedDone.
	PlannedDone []string `json:"plannedDone,omitempty"`
	// TimeZone is the zone that a user chose for the import.
	TimeZone string `json:"timeZone,omitempty"`
	// HeaderZone is the zone that the header of the due column named.
	HeaderZone string `json:"headerZone,omitempty"`
	// DateStyle and DateOrder are how the due cell was written and read, if that matters and was certain.
	DateStyle string    `json:"dateStyle,omitempty"`
	DateOrder DateOrder `json:"dateOrder,omitempty"`
	// Key is the key of the item's row, if it is not the item's name.
	Key string `json:"key,omitempty"`
	// CopiedID is the ID in the item's row, if another row has or had it too.
	CopiedID string `json:"copiedID,omitempty"`
	// IsMissing is set if the import cancelled the item because it had no row.
	IsMissing bool `json:"missing,omitempty"`
}

// findOrder returns the order in which an earlier run read a due cell of this style, or unknownOrder.
func (r *record) findOrder(cell dateCell) DateOrder {
	if r.DateStyle != cell.style {
		return unknownOrder
	}
	return r.DateOrder
}

// inferOrder returns the only order in which an ambiguous cell has the recorded date, or unknownOrder. It serves the records
// that version 3b38408 wrote, which lack DateOrder.
func (r *record) inferOrder(cell dateCell) DateOrder {
	if r.LocalDue == "" || len(cell.readings) < 2 {
		return unknownOrder
	}
	if orders := cell.findOrders(r.LocalDue); len(orders) == 1 {
		return orders[0]
	}
	return unknownOrder
}

func (r *record) isCancelledAsMissing(item *v1alpha1.WorkItem) bool {
	return r.IsMissing && item.Spec.State == v1alpha1.StateCancelled
}

func (r *record) writeTo(item *v1alpha1.WorkItem) {
	encoded, _ := json.Marshal(r) // This cannot fail for these types.
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, v1alpha1.AnnotationLastImported, string(encoded))
}

// updateFromEntry records how a row identifies its item, and how its date was read.
func (r *record) updateFromEntry(e *Entry) {
	r.IsMissing = false
	r.CopiedID = ""
	if e.id != e.key {
		r.CopiedID = e.id
	}
	r.Key = ""
	if e.key != e.Item.Name {
		r.Key = e.key
	}
	if e.localDue == "" {
		return
	}
	r.LocalDue = e.localDue
	r.DateOrder = e.dateOrder
	r.DateStyle = ""
	if e.dateOrder != unknownOrder {
		r.DateStyle = e.date.style
	}
}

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

// merge applies the values of an entry that changed since the last import to an item. It returns the fields that differ from
// the entry because they were edited in the cluster.
func (im *Import) merge(item *v1alpha1.WorkItem, e *Entry) (kept []string) {
	r := readRecord(item)
	if item.Labels[v1alpha1.LabelImport] == "" {
		// The item is new or adopted. A record that remains after a user removed the label does not count.
		r = record{Cells: map[string]string{}, Flags: map[string]string{}}
	}
	if r.isCancelledAsMissing(item) {
		item.Spec.State = v1alpha1.StateActive // Its row has returned.
	}
	wanted := e.Item.DeepCopy()
	isDueUnchanged := e.localDue == r.LocalDue && !im.shouldApplyZone(item, &r)
	r.mergeCompletion(item, e)
	if im.columns.has(FieldCompletedAt) {
		r.PlannedDone = e.plannedDone
	}
	for _, f := range listFields(wanted) {
		value := f.format(wanted)
		lastHash := cmp.Or(r.Cells[f.name], r.Flags[f.name])
		isEditedInCluster := hashText(f.format(item)) != lastHash
		if value == "" {
			// An emptied cell clears its field, except for the deadline. An omitted flag or column changes nothing.
			isCellEmptied := im.columns.canSet(f.column) && r.Cells[f.name] != ""
			if !isCellEmptied || f.name == dueTimeName {
				continue
			}
			delete(r.Cells, f.name)
			if !isEditedInCluster {
				f.set(item, wanted)
			}
			continue
		}
		hash := hashText(value)
		isUnchangedInFile := hash == lastHash || (f.name == dueTimeName && isDueUnchanged)
		if isUnchangedInFile {
			if isEditedInCluster {
				kept = append(kept, f.name)
			}
			continue
		}
		f.set(item, wanted)
		if slices.Contains(e.filled, f.column) {
			r.rememberCell(f.name, hash)
		} else {
			r.rememberFlag(f.name, hash)
		}
	}
	r.updateFromEntry(e)
	r.HeaderZone = im.HeaderZone
	if im.Zone != time.Local {
		r.TimeZone = im.Zone.String()
	}
	r.writeTo(item)
	return kept
}

// shouldApplyZone reports whether the import's time zone may move an item whose due cell is unchanged. In another time zone, the
// same cell gives another time. That moves a deadline only if the user asks for it, with --time-zone or a new zone in the header.
func (im *Import) shouldApplyZone(item *v1alpha1.WorkItem, r *record) bool {
	if !lifecycle.IsActive(item) || item.IsRescheduled() {
		return false // A time zone is never a reason to reopen an item or to override a renewal.
	}
	if im.HeaderZone != "" {
		return im.HeaderZone != r.HeaderZone
	}
	return im.IsZoneChosen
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

// FindTimeZone returns the name of the zone that a user chose for most items of an import, or "".
func FindTimeZone(name string, items []v1alpha1.WorkItem) string {
	counts := map[string]int{}
	best := ""
	for i := range items {
		if items[i].Labels[v1alpha1.LabelImport] != name {
			continue
		}
		zone := readRecord(&items[i]).TimeZone
		if zone == "" {
			continue
		}
		counts[zone]++
		if counts[zone] > counts[best] {
			best = zone
		}
	}
	return best
}

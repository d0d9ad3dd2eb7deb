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

// findOrder returns the order in which an earlier run read a due cell of this style, or "".
func (r *record) findOrder(cell dateCell) DateOrder {
	if r.DateStyle != cell.style {
		return ""
	}
	return r.DateOrder
}

// inferOrder returns the only order in which an ambiguous cell has the recorded date, or "". 3b38408 does not record the order.
func (r *record) inferOrder(cell dateCell) DateOrder {
	if r.LocalDue == "" || len(cell.readings) < 2 {
		return ""
	}
	if orders := cell.findOrders(r.LocalDue); len(orders) == 1 {
		return orders[0]
	}
	return ""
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
	r.LocalDue, r.DateStyle, r.DateOrder = e.localDue, "", e.dateOrder
	if e.dateOrder != "" {
		r.DateStyle = e.date.style
	}
}

func readRecord(item *v1alpha1.WorkItem) record {
	var r record
	if json.Unmarshal([]byte(item.Annotations[v1alpha1.AnnotationLastImported]), &r) != nil {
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
		r = readRecord(&v1alpha1.WorkItem{})
	}
	if r.isCancelledAsMissing(item) {
		item.Spec.State = v1alpha1.StateActive
	}
	wanted := e.Item.DeepCopy()
	// In another time zone, the same cell gives another time. That is no reason to move a deadline unless the user asks for it,
	// and never a reason to reopen an item or to override a renewal.
	isZoneChosen := im.IsZoneChosen
	if im.HeaderZone != "" {
		isZoneChosen = im.HeaderZone != r.HeaderZone
	}
	isZoneApplied := isZoneChosen && lifecycle.IsActive(item) && !item.IsRescheduled()
	isDueUnchanged := e.localDue == r.LocalDue && !isZoneApplied
	r.mergeCompletion(item, e)
	if im.columns.has(FieldCompletedAt) {
		r.PlannedDone = e.plannedDone
	}
	for _, f := range listFields(wanted) {
		value, last := f.format(wanted), cmp.Or(r.Cells[f.name], r.Flags[f.name])
		isEdited := hashText(f.format(item)) != last
		isUnchanged := hashText(value) == last || (f.name == dueTimeName && isDueUnchanged)
		switch {
		case value == "":
			// An emptied cell clears its field, except for the deadline. An omitted flag or column changes nothing.
			if f.name == dueTimeName || !im.columns.canSet(f.column) || r.Cells[f.name] == "" {
				continue
			}
			if delete(r.Cells, f.name); !isEdited {
				f.set(item, wanted)
			}
		case !isUnchanged:
			f.set(item, wanted)
			r.remember(f.name, hashText(value), slices.Contains(e.filled, f.column))
		case isEdited:
			kept = append(kept, f.name)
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

func (r *record) remember(name, hash string, isFromCell bool) {
	origin, other := r.Flags, r.Cells
	if isFromCell {
		origin, other = other, origin
	}
	origin[name] = hash
	delete(other, name)
}

// FindTimeZone returns the name of the zone that a user chose for most items of an import, or "".
func FindTimeZone(name string, items []v1alpha1.WorkItem) string {
	counts, best := map[string]int{}, ""
	for i := range items {
		if items[i].Labels[v1alpha1.LabelImport] != name {
			continue
		}
		if zone := readRecord(&items[i]).TimeZone; zone != "" {
			if counts[zone]++; counts[zone] > counts[best] {
				best = zone
			}
		}
	}
	return best
}

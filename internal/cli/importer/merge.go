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
	// TimeZone is the zone that a user chose for the import.
	TimeZone string `json:"timeZone,omitempty"`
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
	if item.Labels[v1alpha1.LabelImport] != im.Name {
		r = readRecord(&v1alpha1.WorkItem{})
	}
	wanted := e.Item.DeepCopy()
	// In another time zone, the same cell gives another time. That is no reason to move a deadline unless the user asks for it,
	// and never a reason to reopen an item.
	isZoneApplied := im.IsZoneChosen && lifecycle.IsActive(item)
	isDueUnchanged := e.localDue == r.LocalDue && !isZoneApplied
	r.mergeCompletion(item, e)
	for _, f := range listFields(wanted) {
		value, last := f.format(wanted), cmp.Or(r.Cells[f.name], r.Flags[f.name])
		isEdited := hashText(f.format(item)) != last
		isUnchanged := hashText(value) == last || (f.name == dueTimeName && isDueUnchanged)
		switch {
		case value == "":
			// An emptied cell clears its field, except for the deadline. An omitted flag or column changes nothing.
			if f.name == dueTimeName || !im.columns.has(f.column) || r.Cells[f.name] == "" {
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
	r.LocalDue = cmp.Or(e.localDue, r.LocalDue)
	if im.Zone != time.Local {
		r.TimeZone = im.Zone.String()
	}
	encoded, _ := json.Marshal(r) // This cannot fail, because a record contains only strings.
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, v1alpha1.AnnotationLastImported, string(encoded))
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

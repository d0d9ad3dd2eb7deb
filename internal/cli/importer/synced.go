// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// isSynced reports whether a manifest defines an item that no import, schedule or source has. A sync that takes over an imported
// item can remove its label and its record, so nothing else shows that it had a row. item may be nil.
func (o *Options) isSynced(item *v1alpha1.WorkItem) bool {
	if item == nil || o.ShouldAdopt {
		return false
	}
	for _, label := range []string{v1alpha1.LabelImport, v1alpha1.LabelSchedule, v1alpha1.LabelSource} {
		if item.Labels[label] != "" {
			return false
		}
	}
	return slices.ContainsFunc(item.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Operation == metav1.ManagedFieldsOperationApply && apiutil.OwnedFields(entry).Has("spec", "title")
	})
}

// formatManifestDay returns the day on which an item's manifest is due, or "".
func (o *Options) formatManifestDay(item *v1alpha1.WorkItem) string {
	due := deadline.ManifestDueTime(item)
	if due == nil {
		return ""
	}
	return deadline.CalendarOf(item).InOwnZone(due.Time, o.Zone).Format(time.DateOnly)
}

// nameSyncedRows gives a row the name of the synced item that has its title, day and owner. That name can be any, as after --rename.
func (m *matcher) nameSyncedRows() {
	synced := map[traits][]string{}
	for i := range m.Existing {
		if item := &m.Existing[i]; m.isSynced(item) {
			task := traits{title: deriveName(item.Spec.Title), day: m.formatManifestDay(item), owner: m.foldOwner(item.Spec.Assignee)}
			synced[task] = append(synced[task], item.Name)
		}
	}
	rowsByKey := groupBy(m.Entries, (*Entry).rowKey)
	for _, r := range listFree(m.Entries) {
		task := r.withoutDetails()
		// An item that is named after the key of another row belongs to that row.
		at := slices.IndexFunc(synced[task], func(name string) bool { return name == r.key || r.isKeyless || rowsByKey[name] == nil })
		if at >= 0 {
			r.Item.Name = synced[task][at]
			synced[task] = slices.Delete(synced[task], at, at+1)
		}
	}
}

// isSyncedTask reports whether an item with a name that the import would give to a row is that row's. Its manifest may have
// changed the title or the day since.
func (m *matcher) isSyncedTask(r *Entry, item *v1alpha1.WorkItem) bool {
	return m.isSynced(item) && (deriveName(item.Spec.Title) == r.title || (r.day != "" && m.formatManifestDay(item) == r.day))
}

// skipSyncedRows removes the entries whose item a manifest defines.
func (p *parser) skipSyncedRows() {
	p.Entries = slices.DeleteFunc(p.Entries, func(entry *Entry) bool {
		item := p.existingByName[entry.Item.Name]
		if !p.isSynced(item) {
			return false
		}
		p.rowNotes.add(entry.Row, "skipped, because a manifest defines the item, such as %s; change it there, and delete the row", item.Name)
		if day := p.formatManifestDay(item); entry.due.local != "" && day != entry.due.day.Format(time.DateOnly) {
			p.rowWarnings.add(entry.Row, "the manifest has another date, such as %s for %s, and the date in the file sends no notification",
				spreadsheet.Quote(day), item.Name)
		}
		return true
	})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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
		description := m.columns.readCell(r.cells, FieldDescription)
		at := slices.IndexFunc(synced[task], func(name string) bool {
			// An item that is named after the key of another row belongs to that row. Tasks with a key can differ in their notes alone.
			isDescribed := hasNoValue(FieldDescription, description) || description.Text == m.existingByName[name].Spec.Description
			return name == r.key || r.isKeyless || (rowsByKey[name] == nil && isDescribed)
		})
		if at >= 0 {
			r.Item.Name = synced[task][at]
			synced[task] = slices.Delete(synced[task], at, at+1)
		}
	}
}

// isSyncedTask reports whether an item with a name that the import would give to a row is that row's. Its manifest may have
// changed the title or the day since.
func (o *Options) isSyncedTask(r *Entry, item *v1alpha1.WorkItem) bool {
	return o.isSynced(item) && (deriveName(item.Spec.Title) == r.title || (r.day != "" && o.formatManifestDay(item) == r.day))
}

// skipSyncedRows removes the entries whose item a manifest defines. It keeps an open row that is due after its item has ended, so that
// checkOwner rejects it: nothing would track that deadline.
func (p *parser) skipSyncedRows() {
	p.Entries = slices.DeleteFunc(p.Entries, func(entry *Entry) bool {
		item := p.existingByName[entry.Item.Name]
		if !p.isSyncedTask(entry, item) {
			return false
		}
		isLater := entry.due.local != "" && entry.due.day.Format(time.DateOnly) > p.formatManifestDay(item)
		if isLater && deadline.Of(entry.Item).IsActive() && !deadline.Of(item).IsActive() {
			return false
		}
		p.rowNotes.add(entry.Row, "skipped, because a manifest defines the item, such as %s; change it there, and delete the row", item.Name)
		if field := p.findDifference(entry, item); field != "" {
			p.rowWarnings.add(entry.Row, "the manifest has another "+field+", as for %s, and the "+field+" in the file is ignored", item.Name)
			p.DifferingRows = append(p.DifferingRows, entry.Row)
		}
		return true
	})
}

// findDifference names a value in which a row differs from the manifest of its item, and so may be another task, or returns "".
func (p *parser) findDifference(entry *Entry, item *v1alpha1.WorkItem) string {
	row := &entry.Item.Spec
	switch {
	case entry.due.local != "" && entry.due.day.Format(time.DateOnly) != p.formatManifestDay(item):
		return "date"
	case entry.due.local != "" && !entry.due.isAllDay && !entry.due.at.Equal(deadline.ManifestDueTime(item)):
		return "time"
	case deriveName(row.Title) != deriveName(item.Spec.Title):
		return "title"
	case row.Assignee != "" && !strings.EqualFold(row.Assignee, item.Spec.Assignee):
		return "owner"
	}
	return ""
}

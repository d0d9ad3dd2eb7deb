// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// findHandedOver returns the items that --adopt takes back after a user has removed their import label, for example to edit them on
// the board. It returns nil if the import still has an item, which then has its settings.
func (p *parser) findHandedOver() (items []*v1alpha1.WorkItem) {
	if !p.ShouldAdopt || len(p.listOwnItems()) > 0 {
		return nil
	}
	rowsByName := groupBy(p.Entries, func(entry *Entry) string { return entry.Item.Name })
	for i := range p.Existing {
		item := &p.Existing[i]
		wasImported := item.Annotations[v1alpha1.AnnotationLastImported] != ""
		if item.Labels[v1alpha1.LabelImport] == "" && wasImported && rowsByName[item.Name] != nil {
			items = append(items, item)
		}
	}
	return items
}

// resumeFrom restores the time zone and the choices with which items were imported. The flags of this run still win.
func (o *Options) resumeFrom(items []*v1alpha1.WorkItem) {
	o.resumed = items
	for _, item := range items {
		calendar := deadline.CalendarOf(item)
		if calendar.IsAllDay && !item.Spec.InheritsZone() && o.Zone == time.Local {
			o.Zone = calendar.Zone
		}
	}
}

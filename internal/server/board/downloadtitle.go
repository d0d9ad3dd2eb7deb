// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// describeSelection returns the description of the filters that is printed in a download, so that a reader knows that the file is
// only a selection. An example is "deadlines visible to ada · Status: Unfinished · Priority: High".
func (t *teamBoard) describeSelection(user *viewer, v *view) string {
	name := t.describeUser(user.Name)
	parts := []string{"deadlines visible to " + name}
	if user.isMineOnly {
		parts = []string{"deadlines owned by " + name}
	}
	if len(v.query.Namespaces) > 0 {
		parts = append(parts, "Team: "+strings.Join(v.query.Namespaces, ", "))
	}
	if v.params.Has(itemquery.ParamSearch) {
		parts = append(parts, "Search: "+v.params.Get(itemquery.ParamSearch))
	}
	defaultStatus := unfinishedPhases
	if v.query.IsPeriod() {
		defaultStatus = itemquery.AllPhases
	}
	for _, field := range listFields() {
		value := v.params.Get(field.Name)
		if field.Name == itemquery.ParamPhase && value == "" {
			value = defaultStatus
		}
		if value != "" && slices.Contains(filterParams, field.Name) {
			parts = append(parts, field.Label+": "+describeValue(fillField(field, value)))
		}
	}
	return strings.Join(parts, " · ")
}

// nameFile returns a name such as deadlines-finance-2027-04-01-to-2027-04-30.csv. Without a period, it has the day of the download.
func nameFile(file download, q *itemquery.Query) string {
	parts := append([]string{"deadlines"}, q.Namespaces...)
	if !q.HasDueRange() {
		parts = append(parts, "as-of", q.Now.Format(time.DateOnly))
	}
	if !q.DueFrom.IsZero() && q.DueTo.IsZero() {
		parts = append(parts, "from")
	}
	if !q.DueFrom.IsZero() {
		parts = append(parts, q.DueFrom.Format(time.DateOnly))
	}
	if !q.DueTo.IsZero() {
		parts = append(parts, "to", q.DueTo.Format(time.DateOnly))
	}
	return strings.Join(parts, "-") + path.Ext(file.path)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// ownerIndex is the index of the items' mirror whose values have the form NAMESPACE/ASSIGNEE.
const ownerIndex = "owner"

func indexOwner(obj any) ([]string, error) {
	item, ok := obj.(*mirroredItem)
	if !ok || item.Spec.Assignee == "" || !apiutil.IsTask(item.WorkItem) {
		return nil, nil
	}
	return []string{item.Namespace + "/" + item.Spec.Assignee}, nil
}

// listOwners returns the distinct assignees of a namespace's items and the user, sorted. Forms suggest them, and
// question any other name.
func (b *server) listOwners(namespace string, user *signin.User) []string {
	owners := map[string]bool{b.describeUser(user.Name): true}
	// The inventory would evaluate and sort all items first. It also has the work of schedules, which the user may not be allowed to read.
	for _, value := range b.items.IndexValues(ownerIndex) {
		if owner, ok := strings.CutPrefix(value, namespace+"/"); ok {
			owners[owner] = true
		}
	}
	return slices.Sorted(maps.Keys(owners))
}

// listOwnersOf returns the distinct owners of the listed deadlines, also of past ones, as the rows name them.
func (b *server) listOwnersOf(inv *inventory) []string {
	owners := map[string]bool{}
	add := func(entries []itemquery.Entry) {
		for _, entry := range entries {
			if entry.Assignee != "" && !owners[entry.Assignee] && inv.isListed(entry) {
				owners[entry.Assignee] = true
			}
		}
	}
	add(inv.entries)
	for _, timeline := range inv.timelines {
		add(timeline.Past)
	}
	delete(owners, report.UnknownAssignee)
	var names []string
	for owner := range owners {
		names = append(names, b.describeUser(owner))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// addOwnerAliases extends the owner filter to the other names of that person: the address for its first part, all names that
// "Mine" uses if it is the viewer, and each of these with the sign-in prefix.
func (t *teamBoard) addOwnerAliases(q *itemquery.Query, inv *inventory, user *viewer) {
	if q.Assignee == nil || *q.Assignee == "" {
		return
	}
	name := t.describeUser(*q.Assignee)
	names := []string{name}
	for _, owner := range slices.Concat(t.listOwnersOf(inv), user.Aliases) {
		if mailbox, _, isAddress := strings.Cut(owner, "@"); isAddress && apiutil.IsSameAssignee(mailbox, name) {
			names = append(names, owner)
		}
	}
	if slices.ContainsFunc(names, user.isNamed) {
		names = append(names, user.Aliases...)
	}
	for _, name := range names {
		q.Aliases = append(q.Aliases, name, t.userPrefix+name)
	}
}

// noteOtherOwners returns hints about the owner filter: no one has the name, or other owners may be the same person. The board
// knows all names only of the user who is signed in.
func noteOtherOwners(owners []string, v *view) (hints []ui.Note) {
	if v.query.Assignee == nil || *v.query.Assignee == "" {
		return nil // An empty name selects the unassigned items.
	}
	name := *v.query.Assignee
	isSelected := func(owner string) bool { return v.query.HasAssignee(itemquery.Entry{Assignee: owner}) }
	if !slices.ContainsFunc(owners, isSelected) {
		hints = append(hints, ui.Note{
			ID:   "assignee",
			Text: "No deadline has the owner “" + name + "”. Check the spelling, or search for part of a name.",
		})
	}
	similar := filter(owners, func(owner string) bool {
		return !isSelected(owner) && (isLikelyAddressOf(name, owner) || isLikelyAddressOf(owner, name))
	})
	const maxSuggestions = 3
	for i, owner := range similar[:min(len(similar), maxSuggestions)] {
		hints = append(hints, ui.Note{
			ID:       "similar-" + strconv.Itoa(i),
			Text:     "The owner “" + owner + "” may be the same person.",
			LinkText: "Show those deadlines",
			URL:      v.buildURL(v.path, map[string]string{itemquery.ParamAssignee: owner}),
		})
	}
	return hints
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// listQuery applies the filter, sort and limit flags of "list".
type listQuery struct {
	query itemquery.Query
	clock clock.PassiveClock
	limit uint
	// matched holds the items that matched when they were last seen.
	matched map[client.ObjectKey]bool
	// isAssigneeKnown is set once an item has passed the assignee filter.
	isAssigneeKnown bool
	// hasScheduled is the value of --scheduled.
	hasScheduled bool
	schedules    []v1alpha1.WorkItemSchedule
	existing     recurrence.ItemIndex
}

func addQueryFlags(cmd *cobra.Command) *listQuery {
	q := &listQuery{matched: map[client.ObjectKey]bool{}, existing: recurrence.ItemIndex{}}
	flags := cmd.Flags()
	flags.String(itemquery.ParamSearch, "", "filter by `words` that must all occur in the name, title, description or assignee")
	flags.StringSlice(itemquery.ParamPhase, nil, "filter by `phases`: "+itemquery.FormatChoices(itemquery.ItemPhases))
	flags.StringSlice(itemquery.ParamPriority, nil, "filter by `priorities`: "+itemquery.FormatChoices(itemquery.Priorities))
	flags.String(itemquery.ParamAssignee, "", "filter by assignee `name`; none selects unassigned items")
	flags.Bool(itemquery.ParamAcknowledged, false, "list only acknowledged items; --acknowledged=false lists the others")
	flags.String(itemquery.ParamDueFrom, "", "list items due at or after this `time`, such as 2027-03-01, today, now or -7d")
	flags.String(itemquery.ParamDueTo, "",
		"list items due at or before this `time`, such as 2027-03-31, 30d or 3mo; a date includes the whole day")
	flags.String(itemquery.ParamSortBy, "",
		"sort by `key`: "+itemquery.FormatChoices(itemquery.SortKeys)+"; a leading - reverses the order")
	flags.BoolVar(&q.hasScheduled, "scheduled", false,
		"also list the items that schedules will create: the next ones, or all up to --due-to")
	flags.UintVar(&q.limit, "limit", 0, "list at most this `number` of items, after sorting; 0 lists all")
	cmdutil.CompleteChoices(cmd, itemquery.ParamPhase, itemquery.ItemPhases...)
	cmdutil.CompleteChoices(cmd, itemquery.ParamPriority, itemquery.Priorities...)
	cmdutil.CompleteChoices(cmd, itemquery.ParamSortBy, itemquery.SortKeys...)
	return q
}

// parseFlags builds the query, or returns a usage error.
func (q *listQuery) parseFlags(flags *pflag.FlagSet, clk clock.PassiveClock) error {
	isWatching, _ := flags.GetBool("watch")
	if isWatching && q.hasScheduled {
		return cmdutil.UsageErrorf("--scheduled cannot be combined with --watch; use the board instead")
	}
	if isWatching && q.limit > 0 {
		return cmdutil.UsageErrorf("--limit cannot be combined with --watch, which prints every change; use a filter instead")
	}
	params := map[string][]string{}
	for _, name := range append(slices.Clone(itemquery.FilterParams), itemquery.ParamSortBy) {
		flag := flags.Lookup(name)
		if !flag.Changed {
			continue
		}
		params[name] = []string{flag.Value.String()}
		if list, ok := flag.Value.(pflag.SliceValue); ok {
			params[name] = list.GetSlice()
		}
	}
	var err error
	q.clock = clk
	phases := itemquery.ItemPhases
	if q.hasScheduled {
		phases = append(slices.Clone(phases), itemquery.PhaseScheduled)
	}
	q.query, err = itemquery.Parse(params, phases, clk.Now())
	if invalid, ok := errors.AsType[*itemquery.ValueError](err); ok {
		return cmdutil.UsageErrorf("invalid --%s value %q: %s", invalid.Param, invalid.Value, invalid.Remedy)
	}
	q.query.Exact.From = !datetime.IsDay(flags.Lookup(itemquery.ParamDueFrom).Value.String())
	q.query.Exact.To = !datetime.IsDay(flags.Lookup(itemquery.ParamDueTo).Value.String())
	return err
}

// shouldPrint reports whether an item matches or has just stopped matching. As with a label selector, a watch prints
// that last change, or a completed item would still appear overdue.
func (q *listQuery) shouldPrint(obj client.Object) bool {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return false
	}
	q.existing.Add(item)
	key := client.ObjectKeyFromObject(item)
	entry := itemquery.NewEntry(item, q.clock.Now())
	q.isAssigneeKnown = q.isAssigneeKnown || q.query.HasAssignee(entry)
	if q.query.IsMatch(entry) {
		q.matched[key] = true
		return true
	}
	wasMatch := q.matched[key]
	delete(q.matched, key)
	return wasMatch
}

// sortAndLimit orders and shortens the filtered list, and reports why it may be shorter than the user expects.
func (q *listQuery) sortAndLimit(f *cmdutil.Factory, list *v1alpha1.WorkItemList) {
	entries := make([]itemquery.Entry, len(list.Items))
	for i := range list.Items {
		entries[i] = itemquery.NewEntry(&list.Items[i], q.clock.Now())
	}
	if q.query.SortBy == "" {
		slices.SortFunc(entries, compareByPhaseAndDue)
	} else {
		slices.SortFunc(entries, q.query.Compare)
	}
	if q.limit > 0 && uint(len(entries)) > q.limit {
		fmt.Fprintf(f.MessageWriter(), "Showing %d of %d items because of --limit.\n", q.limit, len(entries))
		entries = entries[:q.limit]
	}
	list.Items = make([]v1alpha1.WorkItem, len(entries))
	for i, entry := range entries {
		list.Items[i] = *entry.Item
	}
	// Assignees are free text, so a misspelled one cannot be told apart from one who has no items.
	assignee := q.query.Assignee
	isNameGiven := assignee != nil && *assignee != "" // An empty name selects the unassigned items.
	if isNameGiven && !q.isAssigneeKnown {
		fmt.Fprintf(f.MessageWriter(),
			"Warning: no item is assigned to %q; check the spelling, or use --search for part of a name\n", *assignee)
	}
}

// compareByPhaseAndDue is the default order: by the phase that the table shows, then by due time, namespace and name.
func compareByPhaseAndDue(a, b itemquery.Entry) int {
	return cmp.Or(
		itemquery.RankPhase(displayPhase(a))-itemquery.RankPhase(displayPhase(b)),
		itemquery.CompareDue(a, b),
		strings.Compare(a.Item.Namespace, b.Item.Namespace),
		strings.Compare(a.Item.Name, b.Item.Name),
	)
}

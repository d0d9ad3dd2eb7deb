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
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/view/report"
)

// listQuery applies the filter, sort and limit flags of "list".
type listQuery struct {
	query itemquery.Query
	clock clock.PassiveClock
	limit uint
	// entries are the matching deadlines of the items that were listed. isWatching is set after they were printed.
	entries    []itemquery.Entry
	isWatching bool
	// hasPast is set if the filters ask for the past deadlines of items too.
	hasPast bool
	// gaps counts the items whose history may lack matching deadlines, and truncated those with too many renewals.
	gaps, truncated int
	// matched holds the items that matched when they were last seen.
	matched map[client.ObjectKey]bool
	// isAssigneeKnown is set once an item has passed the assignee filter.
	isAssigneeKnown bool
	// hasScheduled is the value of --scheduled.
	hasScheduled bool
	schedules    []v1alpha1.WorkItemSchedule
	existing     recurrence.ItemIndex
}

// listPhases are the values of --phase. --scheduled adds another.
var listPhases = slices.Concat(itemquery.ItemPhases, itemquery.PastPhases)

func addQueryFlags(cmd *cobra.Command) *listQuery {
	q := &listQuery{matched: map[client.ObjectKey]bool{}, existing: recurrence.ItemIndex{}}
	flags := cmd.Flags()
	flags.String(itemquery.ParamSearch, "", "filter by `words` that must all occur in the name, title, description or assignee")
	flags.StringSlice(itemquery.ParamPhase, nil, "filter by `phases`: "+itemquery.FormatChoices(listPhases))
	flags.StringSlice(itemquery.ParamPriority, nil, "filter by `priorities`: "+itemquery.FormatChoices(itemquery.Priorities))
	flags.String(itemquery.ParamAssignee, "", "filter by assignee `name`; none selects unassigned items")
	flags.Bool(itemquery.ParamAcknowledged, false, "list only acknowledged items; --acknowledged=false lists the others")
	flags.String(itemquery.ParamDueFrom, "", "list items due at or after this `time`, such as 2027-03-01, today, now or -7d")
	flags.String(itemquery.ParamDueTo, "",
		"list items due at or before this `time`, such as 2027-03-31, 30d or 3mo; a date includes the whole day")
	flags.String(itemquery.ParamSortBy, "",
		"sort by `key`: "+itemquery.FormatChoices(itemquery.SortKeys)+"; a leading - reverses the order")
	flags.BoolVar(&q.hasScheduled, "scheduled", false,
		"also list the next items that schedules will create, or all scheduled items and renewals up to --due-to")
	flags.UintVar(&q.limit, "limit", 0, "list at most this `number` of items, after sorting; 0 lists all")
	cmdutil.CompleteChoices(cmd, itemquery.ParamPhase, listPhases...)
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
	phases := listPhases
	if q.hasScheduled {
		phases = append(slices.Clone(phases), itemquery.PhaseScheduled)
	}
	q.query, err = itemquery.Parse(params, phases, clk.Now())
	if invalid, ok := errors.AsType[*itemquery.ValueError](err); ok {
		return cmdutil.UsageErrorf("invalid --%s value %q: %s", invalid.Param, invalid.Value, invalid.Remedy)
	}
	q.query.HasForecast = !q.query.DueTo.IsZero()
	q.hasPast = asksForPast(&q.query)
	if !q.hasPast && len(q.query.Phases) == 0 {
		q.query.Phases = append(slices.Clone(itemquery.ItemPhases), itemquery.PhaseScheduled)
	}
	return err
}

// asksForPast reports whether a query is about deadlines instead of items. A range such as "up to 30d" is about the work to do.
func asksForPast(q *itemquery.Query) bool {
	isFinished := func(phase v1alpha1.WorkItemPhase) bool { return slices.Contains(itemquery.FinishedPhases, phase) }
	return q.IsPeriod() || slices.ContainsFunc(q.Phases, isFinished)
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
	q.query.Now = q.clock.Now()
	newTimeline := itemquery.NewTimeline
	if q.hasPast {
		newTimeline = report.NewTimeline
	}
	timeline := newTimeline(item, q.query.Now)
	if !q.isWatching {
		q.addDeadlines(&timeline)
	}
	if q.query.IsMatch(timeline.Current) {
		q.matched[key] = true
		return true
	}
	wasMatch := q.matched[key]
	delete(q.matched, key)
	return wasMatch
}

func (q *listQuery) addDeadlines(timeline *itemquery.Timeline) {
	selected := q.query.Select(timeline)
	q.entries = append(q.entries, selected.Entries...)
	if !selected.OmittedFrom.IsZero() {
		q.truncated++
	}
	if q.hasPast && q.query.MayLack(timeline) {
		q.gaps++
	}
	isAssigned := q.query.HasAssignee(timeline.Current) || slices.ContainsFunc(timeline.Past, q.query.HasAssignee)
	q.isAssigneeKnown = q.isAssigneeKnown || isAssigned
}

// sortAndLimit fills the list with the matching deadlines, and reports why it may be shorter than the user expects.
func (q *listQuery) sortAndLimit(f *cmdutil.Factory, list *v1alpha1.WorkItemList, isTable bool) {
	entries := q.entries
	q.entries = nil
	q.isWatching = true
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
		list.Items[i] = toListedItem(entry, q.query.Now.Location())
		if isTable {
			list.Items[i].Spec.Assignee = entry.Assignee // A finished item may have been reassigned since.
		}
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

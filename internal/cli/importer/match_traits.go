// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// traits are the cells that identify a row without a key. The case and the punctuation of a title do not matter.
type traits struct {
	title, day, owner string
	// details has the time of day and the description.
	details string
}

func (t traits) rowTitle() string       { return t.title }
func (t traits) all() traits            { return t }
func (t traits) withoutDetails() traits { return traits{title: t.title, day: t.day, owner: t.owner} }
func (t traits) titleAndDay() traits    { return traits{title: t.title, day: t.day} }
func (t traits) onlyTitle() traits      { return traits{title: t.title} }

// candidate is an item with the traits that its row had in the last import.
type candidate struct {
	traits
	item *v1alpha1.WorkItem
	last record
	key  string
	// isKeyless is set if key comes from a title or a row number.
	isKeyless bool
	// isSettled is set if --rename has decided about the item.
	isSettled bool
	match     *Entry
}

func (e *Entry) rowKey() string     { return e.key }
func (c *candidate) rowKey() string { return c.key }
func (e *Entry) isFree() bool       { return e.match == nil }
func (c *candidate) isFree() bool   { return c.match == nil }

func newMatcher(p *parser, skipped []*Entry) *matcher {
	m := &matcher{parser: p, skipped: skipped}
	// A record has only the hashes of the cells, and a user may have edited the item. So prefer the text of a row with that hash.
	titles, owners := map[string]string{}, map[string]string{}
	isPlaceholder := map[string]bool{}
	for _, r := range slices.Concat(m.Entries, m.skipped) {
		r.isKeyless = r.isIDReplaced || m.isTitleColumn(r.keyField) || m.choices.Numbering.isByRow()
		r.title = deriveName(m.readTitle(r))
		owner := collapseWhitespace(m.columns.readCell(r.cells, FieldAssignee).Text)
		r.owner = m.foldOwner(owner)
		titles[hashText(m.readTitle(r))] = r.title
		titles[r.title] = r.title
		owners[hashText(owner)] = r.owner
		if description := m.columns.readCell(r.cells, FieldDescription); hasNoValue(FieldDescription, description) {
			isPlaceholder[hashText(description.Text)] = true
		}
	}
	p.existingByName = map[string]*v1alpha1.WorkItem{}
	for i := range p.Existing {
		item := &p.Existing[i]
		p.existingByName[item.Name] = item
		c := &candidate{item: item, last: readRecord(item)}
		c.key = c.last.findKey(item)
		c.title = cmp.Or(titles[c.last.Cells[titleName]], titles[c.key], deriveName(item.Spec.Title))
		owner, isInFile := owners[cmp.Or(c.last.Cells[assigneeName], c.last.Flags[assigneeName])]
		if !isInFile && c.last.Cells[assigneeName] != "" {
			owner = m.foldOwner(item.Spec.Assignee)
		}
		c.owner = owner
		if !c.last.IsUndated {
			c.day = extractDay(c.last.LocalDue)
			c.details = c.last.LocalDue
		}
		if description := c.last.Cells[string(FieldDescription)]; !isPlaceholder[description] {
			c.details += description
		}
		c.isKeyless = c.key == c.title || m.hadRowNumber(c)
		if p.owns(item) {
			m.items = append(m.items, c)
		} else if item.Labels[v1alpha1.LabelImport] != "" || len(c.last.Cells) > 0 {
			m.outside = append(m.outside, c)
		}
	}
	m.addAdoptable()
	slices.SortFunc(m.items, func(a, b *candidate) int { return cmp.Compare(a.item.Name, b.item.Name) })
	m.readDays()
	return m
}

// addAdoptable lets the rows without a key find the items that --adopt takes over, whose names need not be their titles.
func (m *matcher) addAdoptable() {
	if !m.ShouldAdopt {
		return
	}
	rowsByTitle := groupBy(m.Entries, (*Entry).rowTitle)
	ownByTitle := groupBy(m.items, (*candidate).rowTitle)
	for _, c := range m.outside {
		rows := rowsByTitle[c.title]
		if c.isKeyless && rows != nil && rows[0].isKeyless && len(ownByTitle[c.title]) < len(rows) {
			m.items = append(m.items, c)
		}
	}
}

// foldOwner returns "" for a placeholder and for the value of --assignee, because an empty cell gives the same item.
func (m *matcher) foldOwner(owner string) string {
	if !m.columns.has(FieldAssignee) || noValuePattern.MatchString(owner) || strings.EqualFold(owner, m.Defaults.Spec.Assignee) {
		return ""
	}
	return strings.ToLower(owner)
}

// readDays completes the traits of the rows. If the order of 03/04/2027 is unknown, it takes the day that an item with the title has.
func (m *matcher) readDays() {
	column := m.readDateColumn(FieldDue)
	column.earlierOrders = map[string]DateOrder{}
	for _, c := range m.items {
		column.earlierOrders[c.last.DateStyle] = c.last.DateOrder
	}
	stored := groupBy(m.items, (*candidate).titleAndDay)
	localTimes := map[string]string{} // The rows of a long list share their days.
	for _, r := range m.Entries {
		text, _, err := column.resolve(r.dueCell, unknownOrder)
		if err == nil && text != "" {
			if localTimes[text] == "" {
				localTimes[text] = formatLocalTime(text, m.TimeOfDay)
			}
			r.details = localTimes[text]
			r.day = extractDay(r.details)
		} else {
			for _, day := range r.dueCell.listDays() {
				if r.day == "" || stored[traits{title: r.title, day: day}] != nil {
					r.day = day
				}
			}
		}
		if description := m.columns.readCell(r.cells, FieldDescription); !hasNoValue(FieldDescription, description) {
			r.details += hashText(description.Text)
		}
	}
}

func groupBy[T any, K comparable](values []T, keyOf func(T) K) map[K][]T {
	groups := map[K][]T{}
	for _, value := range values {
		key := keyOf(value)
		groups[key] = append(groups[key], value)
	}
	return groups
}

func filter[T any](values []T, shouldKeep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(values), func(value T) bool { return !shouldKeep(value) })
}

// mostCommon returns the value that occurs most often and is not empty, or "".
func mostCommon[T ~string](values []T) (best T) {
	counts := map[T]int{}
	for _, value := range values {
		counts[value]++
		if value != "" && (best == "" || counts[value] > counts[best]) {
			best = value
		}
	}
	return best
}

func listFree[T interface{ isFree() bool }](values []T) []T { return filter(values, T.isFree) }

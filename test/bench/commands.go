// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/test/util/launch"
)

const (
	caseCommands = "commands"
	// targetItems is the size from which the ratios to kubectl have targets. With fewer items, process startup dominates.
	targetItems = 10000
)

// commandOptions are the flags of the commands case.
type commandOptions struct {
	only *regexp.Regexp
	seed uint64
	// otherPlugin, if set, is a plugin binary to compare with.
	otherPlugin string
}

// task is something that a user waits for.
type task struct {
	name string
	// line has the plugin's arguments, or a path of the team board. See commandsCase.expand for its variables.
	line string
	// want is a part of the output, so that a task that fails cannot look fast.
	want string
	// target applies to the ratio of the task's time to that of kubectl.
	target string
}

func (t task) isPage() bool { return strings.HasPrefix(t.line, "/") }

// comparison is a kubectl command and the tasks to which it is the nearest.
type comparison struct {
	kubectl string
	tasks   []task
	// isAboutOneItem means that the time should not grow with the number of items.
	isAboutOneItem bool
	// createsItems gives each run a new namespace, $imported.
	createsItems bool
	// needsImport is the import whose namespace the tasks read.
	needsImport string
	// prepare, if set, runs after that import.
	prepare func(*commandsCase, context.Context) error
}

const (
	importLine      = "import items.csv -n $imported --notify prompt --remind 7d --time-zone UTC --yes"
	classImportLine = "import items.csv -n $imported --class " + benchClassName + " --yes"
)

// comparisons has the imports last, because the board would also show their items.
var comparisons = []comparison{
	{kubectl: "get workitems -n $used -o json", tasks: []task{
		{"list", "list -n $used", "$last", "<= 0.5"},
		{"export csv", "export -n $used -o csv", "$last", "<= 0.5"},
		{"export xlsx", "export -n $used -o xlsx", "xl/workbook.xml", "<= 0.5"},
		{"export json", "export -n $used -o json", "$last", "<= 0.5"},
		{"export ics", "export -n $used -o ics", "END:VEVENT", "<= 0.5"},
		{"export html", "export -n $used -o html", "$last", "<= 0.5"},
		{"board list", "/", "/used-", "<= 0.1"},
		{"board months", "/months", "<table", "<= 0.1"},
		{"download csv", "/report.csv?phase=All", "$last", ""},
		{"download xlsx", "/report.xlsx?phase=All", "xl/workbook.xml", ""},
		{"download ics", "/calendar.ics?phase=All", "END:VEVENT", ""},
		{"download html", "/report.html?phase=All", "$last", ""},
	}},
	{kubectl: "get workitems -n $used -o name", tasks: []task{
		{"completion", "__complete explain -n $used used-", "$last", "<= 0.25"},
	}},
	{kubectl: "describe workitem $first -n $used", isAboutOneItem: true, tasks: []task{
		{"explain", "explain $first -n $used", "$first", ""},
		{"board item", "/items/$used/$first", "payment processor", ""},
	}},
	{kubectl: `patch workitem $first -n $used --type merge -p {"spec":{"assignee":"$user"}}`, isAboutOneItem: true, tasks: []task{
		{"action", "assign $first -n $used --to $user", "assigned to", ""},
	}},
	{kubectl: "annotate workitems -n $used -l team=team-1 --field-selector status.phase!=Completed --overwrite owner=$user", tasks: []task{
		{"bulk action", "assign -n $used -l team=team-1 --to $user", "assigned to", ""},
	}},
	{kubectl: "create -n $used -f items.yaml --dry-run=client", tasks: []task{
		{"validate", "validate -f items.yaml --known-provider prompt", "", "<= 1"},
	}},
	{kubectl: "create -n $used -f heirs.yaml --dry-run=client", tasks: []task{
		{"validate with a class", "validate -f heirs.yaml --known-provider prompt", "", "<= 1"},
	}},
	{kubectl: "apply -n $imported -f items.yaml --server-side", createsItems: true, tasks: []task{
		{"first import", importLine, " created\n", "<= 0.5"},
	}},
	{kubectl: "get workitems -n $imported -o json", needsImport: importLine, tasks: []task{
		{"unchanged import of new items", importLine, " unchanged\n", "<= 0.5"},
	}},
	{kubectl: "get workitems -n $imported -o json", needsImport: importLine, prepare: (*commandsCase).addHistories, tasks: []task{
		{"unchanged import", importLine, " unchanged\n", "<= 0.5"},
	}},
	{kubectl: "get workitems -n $imported -o json", needsImport: classImportLine, prepare: (*commandsCase).addInherited, tasks: []task{
		{"list with a class", "list -n $imported -o wide", "reminder", "<= 0.5"},
		{"export csv with a class", "export -n $imported -o csv", benchClassZone, "<= 0.5"},
		{"unchanged import with a class", classImportLine, " unchanged\n", "<= 0.5"},
	}},
	{kubectl: "get workitems -n $imported -o json", prepare: (*commandsCase).storeFullRecords, tasks: []task{
		{"export csv of 128 records", "export -n $imported -o csv", oldestNote, ""},
		{"export xlsx of 128 records", "export -n $imported -o xlsx", "xl/workbook.xml", ""},
		{"export html of 128 records", "export -n $imported -o html", "$first", ""},
	}},
}

// commandCases returns a case for each number of items. counts is in ascending order.
func commandCases(counts []int, o commandOptions) []benchCase {
	var out []benchCase
	for _, n := range counts {
		out = append(out, benchCase{nameCommandsCase(n), func(ctx context.Context, l *lab, s sizes, r *report) error {
			c := &commandsCase{commandOptions: o, report: r, items: n, fewestItems: counts[0], pairs: s.pairs}
			return c.run(ctx, l)
		}})
	}
	return out
}

func nameCommandsCase(items int) string { return fmt.Sprintf("%s, %d items", caseCommands, items) }

// commandsCase measures the tasks with one number of items.
type commandsCase struct {
	commandOptions
	*fixture

	report             *report
	items, fewestItems int
	pairs              int
	// plugins has the binary of this version first.
	plugins []string
	// boards has the team board of each plugin, once a task has needed it.
	boards map[string]*teamBoard
	// imported is the namespace of the last run that created items. lastImport is its command line.
	imported   *fixture
	lastImport string
	// runs counts the command lines, so that each action can name a new user.
	runs int
}

func (c *commandsCase) run(ctx context.Context, l *lab) (err error) {
	c.plugins = []string{filepath.Join(l.dir, "kubectl-workitem")}
	if err := launch.BuildCached(ctx, l.root, "kubectl-workitem", c.plugins[0]); err != nil {
		return err
	}
	if c.otherPlugin != "" {
		c.plugins = append(c.plugins, c.otherPlugin)
	}
	if err := c.fill(ctx, l); err != nil {
		return err
	}
	c.boards = map[string]*teamBoard{}
	defer func() { err = errors.Join(err, c.stopBoards()) }()
	for _, group := range comparisons {
		group.tasks = slices.DeleteFunc(slices.Clone(group.tasks), func(t task) bool { return !c.only.MatchString(t.name) })
		if len(group.tasks) == 0 {
			continue
		}
		if err := c.compareWithKubectl(ctx, group); err != nil {
			return err
		}
	}
	return nil
}

// expand replaces the variables of a task.
func (c *commandsCase) expand(text string) string {
	values := map[string]string{
		"used": c.namespace, "first": usedName(0), "last": usedName(c.items - 1), "user": fmt.Sprint("user-", c.runs),
	}
	if c.imported != nil {
		values["imported"] = c.imported.namespace
	}
	return os.Expand(text, func(name string) string { return values[name] })
}

// contestant is a task with the binary that performs it, and the cost of each run.
type contestant struct {
	task
	binary string
	costs  []cost
}

// compareWithKubectl runs kubectl and each task with each plugin, once for each pair, and reports the results.
func (c *commandsCase) compareWithKubectl(ctx context.Context, group comparison) error {
	kubectl := &contestant{name: "kubectl " + strings.Fields(group.kubectl)[0], line: group.kubectl, binary: c.plane.KubectlPath()}
	var contestants []*contestant
	for _, t := range group.tasks {
		for _, plugin := range c.plugins {
			contestants = append(contestants, &contestant{task: t, binary: plugin})
		}
	}
	if err := c.prepareFor(ctx, group); err != nil {
		return err
	}
	order := append([]*contestant{kubectl}, contestants...)
	for range c.countPairs(group) {
		for _, next := range order {
			if group.createsItems {
				if err := c.replaceImported(ctx); err != nil {
					return err
				}
				c.lastImport = next.line
			}
			spent, err := c.measureTask(ctx, next.binary, next.task)
			if err != nil {
				return fmt.Errorf("%s: %w", next.name, err)
			}
			c.logf("%s (%s): %.2f s", next.name, filepath.Base(next.binary), spent.wall)
			next.costs = append(next.costs, spent)
		}
		// The speed of the machine drifts. Alternating the order cancels that out.
		slices.Reverse(order)
	}
	for _, done := range contestants {
		c.addResults(group, done, kubectl)
	}
	return nil
}

func (c *commandsCase) countPairs(group comparison) int {
	const shortRunFactor = 5
	if group.isAboutOneItem {
		return shortRunFactor * c.pairs // These runs are short, so noise weighs more.
	}
	if group.createsItems && c.items >= targetItems {
		return 1 // A run takes minutes.
	}
	return c.pairs
}

// prepareFor starts the boards, or imports the items, if the tasks need that.
func (c *commandsCase) prepareFor(ctx context.Context, group comparison) error {
	if slices.ContainsFunc(group.tasks, task.isPage) {
		return c.startBoards(ctx)
	}
	// A board watches all items, which would slow down the writes.
	if err := c.stopBoards(); err != nil {
		return err
	}
	if group.needsImport != "" && group.needsImport != c.lastImport {
		if err := c.replaceImported(ctx); err != nil {
			return err
		}
		if _, err := c.measureTask(ctx, c.plugins[0], task{line: group.needsImport}); err != nil {
			return err
		}
		c.lastImport = group.needsImport
	}
	if group.prepare != nil {
		return group.prepare(c, ctx)
	}
	return nil
}

// replaceImported deletes the items of the last import, and creates the namespace for the next one.
func (c *commandsCase) replaceImported(ctx context.Context) (err error) {
	if c.imported != nil {
		if err := c.imported.deleteDeliveries(ctx); err != nil {
			return err
		}
	}
	c.lastImport = ""
	c.imported, err = c.newFixture(ctx)
	if err != nil {
		return err
	}
	_, err = c.imported.createProvider(ctx, "prompt", c.receiver.base+pathPrompt)
	return err
}

// addResults adds the medians of a task, and their growth since the case with the fewest items.
func (c *commandsCase) addResults(group comparison, done, kubectl *contestant) {
	suffix := ", " + done.name
	if done.binary == c.otherPlugin {
		suffix += ", " + filepath.Base(done.binary)
	}
	name := nameCommandsCase(c.items) + suffix
	target := ""
	if c.items >= targetItems {
		target = done.target
	}
	var runs [][]figure
	for pair, spent := range done.costs {
		base := kubectl.costs[pair]
		runs = append(runs, []figure{
			{name, "time", 1000 * spent.wall, "ms", ""},
			{name, "client CPU", 1000 * spent.cpu, "ms", ""},
			{name, "API server CPU", 1000 * spent.serverCPU, "ms", ""},
			{name, "memory", spent.peakMiB, "MiB", ""},
			{name, "time of " + kubectl.name, 1000 * base.wall, "ms", ""},
			{name, "client CPU of " + kubectl.name, 1000 * base.cpu, "ms", ""},
			{name, "memory of " + kubectl.name, base.peakMiB, "MiB", ""},
			{name, "ratio to " + kubectl.name, spent.wall / base.wall, "", target},
		})
	}
	c.report.addMedians(runs)
	if c.items == c.fewestItems {
		return
	}
	limit := math.Round(120*float64(c.items)/float64(c.fewestItems)) / 100 // 12 for ten times the items.
	grown := []string{"time", "memory"}
	if group.isAboutOneItem {
		limit = 1.5
		grown = []string{"time"} // The memory of a board is that of all items.
	}
	for _, measured := range grown {
		base := c.report.findValue(nameCommandsCase(c.fewestItems)+suffix, measured)
		if base > 0 { // Without /proc, the memory is 0.
			growth := c.report.findValue(name, measured) / base
			c.report.add(figure{name, fmt.Sprintf("%s, relative to %d items", measured, c.fewestItems), growth, "", fmt.Sprint("<= ", limit)})
		}
	}
}

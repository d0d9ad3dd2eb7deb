// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

var seriesCount = flag.Int("import-series", 6, "number of random series of weekly imports for each kind of ID")

// task is what a row means to the owner of the sheet. The import sees its serial only if the sheet has real keys.
type task struct {
	serial       int
	title, owner string
	due          time.Time
}

func (t task) looksLike(other task) bool { return t.title == other.title && t.due.Equal(other.due) }

// series is a sheet that is edited and imported every week.
type series struct {
	t      *testing.T
	shell  *clitest.Shell
	random *rand.Rand
	ids    string
	// titles is "unique", "repeated", or "steps" for titles that follow the position of their rows.
	titles string
	tasks  []task
	serial int
	// taskOf has, by the name of each item, the task as it was last imported. isActedOn has the items that a user has acted on.
	taskOf    map[string]task
	isActedOn map[string]bool
	counts    map[string]int
}

func (s *series) newTask() task {
	s.serial++
	title := fmt.Sprint("Task ", s.serial)
	if s.titles == "repeated" {
		title = []string{"Backup", "Review", "Audit"}[s.random.IntN(3)]
	}
	due := clitest.Now.AddDate(0, 2, 7*s.random.IntN(26))
	return task{serial: s.serial, title: title, owner: []string{"ana", "ben"}[s.random.IntN(2)], due: due}
}

// edit inserts, deletes, reorders, retitles or postpones rows.
func (s *series) edit() {
	before := slices.Clone(s.tasks)
	i := s.random.IntN(len(s.tasks))
	switch s.random.IntN(5) {
	case 0:
		s.tasks = slices.Insert(s.tasks, i, s.newTask())
	case 1:
		s.tasks = slices.Delete(s.tasks, i, i+1)
	case 2:
		s.random.Shuffle(len(s.tasks), func(i, j int) { s.tasks[i], s.tasks[j] = s.tasks[j], s.tasks[i] })
	case 3:
		s.tasks[i].title = s.newTask().title
	case 4:
		s.tasks[i].due = s.tasks[i].due.AddDate(0, 0, 7)
	}
	s.numberSteps()
	if len(s.tasks) == 0 || s.hasEqualRows() {
		s.tasks = before
	}
}

func (s *series) numberSteps() {
	for i := range s.tasks {
		if s.titles == "steps" {
			s.tasks[i].title = fmt.Sprint("Step ", i+1)
		}
	}
}

func (s *series) hasEqualRows() bool {
	rows := map[task]bool{}
	for _, row := range s.tasks {
		row.serial = 0
		rows[row] = true
	}
	return len(rows) < len(s.tasks)
}

func (s *series) format() string {
	var file strings.Builder
	file.WriteString(map[string]string{"keys": "ID,", "row numbers": "ID,"}[s.ids] + "Title,Due,Owner\n")
	for i, row := range s.tasks {
		id := map[string]string{"keys": fmt.Sprintf("OPS-%d,", row.serial), "row numbers": fmt.Sprintf("%d,", i+1)}[s.ids]
		fmt.Fprintf(&file, "%s%s,%s,%s\n", id, row.title, row.due.Format(time.DateOnly), row.owner)
	}
	return file.String()
}

var namedItemPattern = regexp.MustCompile(`(?:may be|already has) the item ([a-z0-9-]+)`)

// importSheet returns the names of the rows' items. After a refusal, it tries the printed commands, and then says what happened to
// the items that they name.
func (s *series) importSheet() []string {
	s.shell.Input = s.format()
	s.counts["imports"]++
	command := importInZone + " -o name"
	out, message, code := s.shell.Run(command)
	if code != cmdutil.ExitOK {
		s.counts["refusals"]++
		if len(findCommands(message)) != 2 {
			s.t.Fatalf("want two commands for\n%s\ngot\n%s", s.shell.Input, message)
		}
	}
	// The truth can raise a question about another item, which then needs a flag too.
	for code != cmdutil.ExitOK {
		commands := findCommands(message)
		for _, printed := range commands {
			runImport(s.t, s.shell, printed+" --dry-run=server", s.shell.Input, cmdutil.ExitOK)
		}
		asked := command
		for _, match := range namedItemPattern.FindAllStringSubmatch(message, -1) {
			if rename := " --rename " + match[1] + "="; !strings.Contains(command, rename) {
				command += rename + s.findRow(match[1])
			}
		}
		if command == asked {
			s.t.Fatalf("want the flags to settle\n%s\ngot\n%s", s.shell.Input, message)
		}
		out, message, code = s.shell.Run(command)
	}
	return strings.Fields(strings.ReplaceAll(out, "workitem.workitem.dev/", ""))
}

func (s *series) findRow(item string) string {
	for i, row := range s.tasks {
		if row.serial == s.taskOf[item].serial {
			return fmt.Sprintf("%s@%d", strings.ReplaceAll(row.title, " ", "-"), i+2)
		}
	}
	return ""
}

// countMisplaced finds the actions that now count for another task, or no longer for their own, and counts them by their cause.
func (s *series) countMisplaced(names []string) {
	for _, name := range slices.Sorted(maps.Keys(s.isActedOn)) {
		was := s.taskOf[name]
		holder := slices.Index(names, name)
		own := slices.IndexFunc(s.tasks, func(row task) bool { return row.serial == was.serial })
		if holder == own {
			continue
		}
		delete(s.isActedOn, name)
		s.counts["misplaced"]++
		s.counts["misplaced: "+s.explain(was, holder, own, names)]++
	}
	for i, name := range names {
		for other, was := range s.taskOf {
			if was.serial == s.tasks[i].serial {
				was.serial = 0 // The task has left this item.
				s.taskOf[other] = was
			}
		}
		s.taskOf[name] = s.tasks[i]
	}
}

// explain names the edit that no import can tell from another one. holder is the row that has got the item, and own is the row
// of its task. Either can be -1.
func (s *series) explain(was task, holder, own int, names []string) string {
	if holder >= 0 && s.tasks[holder].looksLike(was) {
		return "another task has the same title and day"
	}
	if own >= 0 && s.tasks[own].looksLike(s.taskOf[names[own]]) {
		return "the task has the title and day of another item"
	}
	isDayVacant := own < 0 || !s.tasks[own].due.Equal(was.due)
	if holder >= 0 && s.tasks[holder].title == was.title && isDayVacant {
		return "another task has the title, and no row the day"
	}
	if holder < 0 && isDayVacant && s.tasks[own].title != was.title {
		return "both the title and the day changed"
	}
	if holder < 0 && isDayVacant && s.titles == "repeated" {
		return "a finished task with a repeated title got another day"
	}
	s.t.Errorf("want the action on %+v to stay with its task, got the items %v for\n%safter %+v", was, names, s.shell.Input, s.taskOf)
	return "unexplained"
}

func (s *series) run() {
	for len(s.tasks) < 6 {
		s.tasks = append(s.tasks, s.newTask())
		s.numberSteps()
		if s.hasEqualRows() {
			s.tasks = s.tasks[:len(s.tasks)-1]
		}
	}
	for range 6 {
		names := s.importSheet()
		s.countMisplaced(names)
		name := names[s.random.IntN(len(names))]
		action := []string{"complete ", "ack "}[s.random.IntN(2)]
		if _, _, code := s.shell.Run(action + name); code == cmdutil.ExitOK {
			s.isActedOn[name] = true
			s.counts["actions"]++
		}
		s.shell.Clock.Step(7 * 24 * time.Hour)
		for range 1 + s.random.IntN(2) {
			s.edit()
		}
	}
}

func TestImport_WeeklyEditsLeaveActionsWithTheirTasks(t *testing.T) {
	t.Parallel()
	for _, ids := range []string{"keys", "row numbers", "no IDs"} {
		t.Run(ids, func(t *testing.T) {
			t.Parallel()
			counts := map[string]int{}
			for seed := range *seriesCount {
				s := &series{
					t: t, shell: clitest.NewShell(t, clitest.FakeOperator(nil)), random: rand.New(rand.NewPCG(uint64(seed), 2)),
					ids: ids, titles: []string{"unique", "repeated", "steps"}[seed%3],
					taskOf: map[string]task{}, isActedOn: map[string]bool{}, counts: counts,
				}
				s.run()
			}
			t.Log(counts)
			if ids == "keys" && counts["refusals"]+counts["misplaced"] > 0 {
				t.Errorf("want no refusal and no misplaced action with real keys, got %v", counts)
			}
		})
	}
}

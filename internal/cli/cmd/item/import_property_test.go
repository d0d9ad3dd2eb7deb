// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// sheetRow is a task as its owner sees it, whatever its title is.
type sheetRow struct {
	id, title string
	due       time.Time
	// done is the date of completion.
	done time.Time
	// seenItem and seenDone are the row's item and date of completion since the import at seenAt.
	seenItem         string
	seenDone, seenAt time.Time
	// isUS is set if the due cell is in the wrong order.
	isUS bool
	// hasCopiedID is set if the row got the ID of another.
	hasCopiedID bool
	// isCompletedByUser is set if a user has completed the task in the cluster, and wasFinished if its item was finished after the last import.
	isCompletedByUser, wasFinished bool
}

// sheet is a file that its owner edits, and the cluster that it is imported into.
type sheet struct {
	t      *testing.T
	shell  *clitest.Shell
	random *rand.Rand
	rows   []*sheetRow
	// idHeader is "Ref" while the IDs are ignored.
	idHeader, dueHeader string
	serial              int
}

func (s *sheet) pickRow() *sheetRow { return s.rows[s.random.IntN(len(s.rows))] }

// edit adds, removes, sorts or changes rows.
func (s *sheet) edit() {
	s.serial++
	switch action := s.random.IntN(8); {
	case action < 3 || len(s.rows) < 2:
		// Few dates, so that rows share them. Most are ambiguous.
		due := time.Date(2027, time.Month(1+s.random.IntN(3)), []int{4, 5, 20}[s.random.IntN(3)], 9, 0, 0, 0, time.UTC)
		isUS := due.Day() > 12 && s.random.IntN(3) == 0
		s.rows = append(s.rows, &sheetRow{id: fmt.Sprint("T", s.serial), title: fmt.Sprint("Task ", s.serial), due: due, isUS: isUS})
	case action == 3:
		i := s.random.IntN(len(s.rows))
		s.rows = slices.Delete(s.rows, i, i+1)
	case action == 4:
		s.random.Shuffle(len(s.rows), func(i, j int) { s.rows[i], s.rows[j] = s.rows[j], s.rows[i] })
	case action == 5:
		// After a row's ID has been repeated, only its title shows which item is its own.
		if row := s.pickRow(); !row.hasCopiedID {
			row.title = fmt.Sprint("Renamed ", s.serial)
		}
	default:
		s.enterCompletion(s.pickRow())
	}
}

// enterCompletion enters last year's date, a recent one or a planned one.
func (s *sheet) enterCompletion(row *sheetRow) {
	today := s.shell.Clock.Now().Truncate(24 * time.Hour)
	row.done = today.AddDate(0, 0, []int{-365, -1, 0, 1, 20}[s.random.IntN(5)])
}

// spoilID empties the ID of a row, or repeats that of another row. It must be the last edit before an import, because an ID that
// moves to another row rightly takes its item along.
func (s *sheet) spoilID() {
	row := s.pickRow()
	row.id = []string{"", s.pickRow().id}[s.random.IntN(2)]
	row.hasCopiedID = row.id != ""
}

func (s *sheet) hasWrongOrder() bool {
	return slices.ContainsFunc(s.rows, func(r *sheetRow) bool { return r.isUS })
}

func (s *sheet) format() string {
	var file strings.Builder
	fmt.Fprintf(&file, "%s,Title,%s,Date completed\n", s.idHeader, s.dueHeader)
	for _, row := range s.rows {
		layout := "02/01/2006"
		if row.isUS {
			layout = "01/02/2006"
		}
		done := ""
		if !row.done.IsZero() {
			done = row.done.Format(time.DateOnly)
		}
		fmt.Fprintf(&file, "%s,%s,%s,%s\n", row.id, row.title, row.due.Format(layout), done)
	}
	return file.String()
}

// isDone reports whether the file shows beyond doubt that a row's work is done.
func (s *sheet) isDone(row *sheetRow) bool {
	if row.done.IsZero() || s.dueHeader == "Expires" {
		return false
	}
	wasPlanned := row.done.After(row.seenAt)
	isLongBefore := row.done.AddDate(0, 0, 181).Before(row.due)
	return !wasPlanned && !isLongBefore
}

// clearDoubts clears the past dates of completion that may not end their tasks, and reports whether there were any.
func (s *sheet) clearDoubts() (isCleared bool) {
	for _, row := range s.rows {
		isPast := !row.done.IsZero() && !row.done.After(s.shell.Clock.Now())
		if isPast && (s.dueHeader == "Expires" || row.done.AddDate(0, 0, 181).Before(row.due)) {
			row.done = time.Time{}
			isCleared = true
		}
	}
	return isCleared
}

func TestImport_RandomEditsMoveSilenceAndRepeatNothing(t *testing.T) {
	t.Parallel()
	sheets := uint64(40)
	if testing.Short() {
		sheets = 6 // One for each combination of the header and --cancel-missing.
	}
	for seed := range sheets {
		s := &sheet{
			t: t, shell: clitest.NewShell(t, interceptor.Funcs{}), random: rand.New(rand.NewPCG(seed, 1)),
			rows:     []*sheetRow{{id: "T0", title: "Task 0", due: time.Date(2027, 2, 10, 9, 0, 0, 0, time.UTC)}},
			idHeader: "Ref", dueHeader: []string{"Due", "Due", "Expires"}[seed%3],
		}
		runImport(t, s.shell, importInZone+" --date-format DMY", s.format(), cmdutil.ExitOK)
		firstWithID := s.random.IntN(24)
		command := importInZone + []string{"", " --cancel-missing"}[seed%2]
		for step := range 16 {
			if step == firstWithID {
				s.idHeader = []string{"ID", "Issue key", "Issue key"}[s.random.IntN(3)]
			}
			for range 1 + s.random.IntN(3) {
				s.edit()
			}
			if s.idHeader == "Issue key" && !s.hasWrongOrder() && s.random.IntN(3) == 0 {
				s.spoilID()
			}
			s.importAndCheck(command, fmt.Sprintf("seed %d, step %d", seed, step))
		}
	}
}

// importAndCheck imports the sheet, and again after some days have passed.
func (s *sheet) importAndCheck(command, step string) {
	s.shell.Input = s.format()
	_, output, code := s.shell.Run(command)
	if len(findCommands(output)) > 0 {
		_, output, code = s.shell.Run(command + s.settle(output))
	}
	where := fmt.Sprintf("%s, on %s:\n%s%s", step, s.shell.Clock.Now().Format(time.DateOnly), s.shell.Input, output)
	if code == cmdutil.ExitUsage && !s.hasWrongOrder() && strings.Contains(output, "if the column ends the task") && s.clearDoubts() {
		s.importAndCheck(command, step)
		return
	}
	shouldReject := s.hasWrongOrder()
	if isRejected := code != cmdutil.ExitOK; isRejected != shouldReject {
		s.t.Fatalf("exit code %d at %s", code, where)
	}
	if shouldReject {
		for _, row := range s.rows {
			row.isUS = false
		}
		return
	}
	var list v1alpha1.WorkItemList
	if err := s.shell.Client.List(s.t.Context(), &list); err != nil {
		s.t.Fatal(err)
	}
	for i := range s.rows {
		s.checkRow(i, list.Items, output, where)
	}

	before := listItemVersions(s.t, s.shell)
	s.shell.Clock.SetTime(s.shell.Clock.Now().AddDate(0, 0, s.random.IntN(25)))
	_, output, code = s.shell.Run(command)
	if diff := cmp.Diff(before, listItemVersions(s.t, s.shell)); diff != "" || code != cmdutil.ExitOK {
		s.t.Fatalf("the unchanged file gave exit code %d and changed items later:\n%s%s\nafter %s", code, diff, output, where)
	}
}

// settle returns the flags that give the items in a refusal their true rows.
func (s *sheet) settle(refusal string) (flags string) {
	for _, match := range namedItemPattern.FindAllStringSubmatch(refusal, -1) {
		flags += " --rename " + match[1] + "="
		if i := slices.IndexFunc(s.rows, func(r *sheetRow) bool { return r.seenItem == match[1] }); i >= 0 {
			flags += strings.ReplaceAll(s.rows[i].title, " ", "-")
		}
	}
	return flags
}

// checkRow compares a row with its item, and sometimes completes the item.
func (s *sheet) checkRow(i int, all []v1alpha1.WorkItem, output, where string) {
	row := s.rows[i]
	items := slices.DeleteFunc(slices.Clone(all), func(item v1alpha1.WorkItem) bool { return item.Spec.Title != row.title })
	if len(items) != 1 || !deadline.ManifestDueTime(&items[0]).Time.Equal(row.due) {
		s.t.Fatalf("%s has the items %+v at %s", row.title, items, where)
	}
	item := items[0]
	isNew := strings.Contains(output, fmt.Sprintf("Warning: row %d (", i+2))
	hasNewItem := item.Name != row.seenItem
	if hasNewItem || !row.done.Equal(row.seenDone) {
		row.seenItem = item.Name
		row.seenDone = row.done
		row.seenAt = s.shell.Clock.Now()
	}
	isActive := deadline.Wanted(&item) == v1alpha1.StateActive
	isReopened := strings.Contains(output, fmt.Sprintf("%s (row %d): ", item.Name, i+2)) && strings.Contains(output, `"Completed" -> "Active"`)
	switch {
	case !isActive && !row.isCompletedByUser && !s.isDone(row):
		s.t.Fatalf("%s is silenced at %s", row.title, where)
	case isActive && s.isDone(row):
		s.t.Fatalf("%s is done, but notifies at %s", row.title, where)
	case isActive && row.isCompletedByUser && !isNew:
		s.t.Fatalf("%s loses a user's completion without a warning at %s", row.title, where)
	case isActive && row.wasFinished && !isNew && !isReopened:
		s.t.Fatalf("%s notifies again, but is not listed at %s", row.title, where)
	}
	row.wasFinished = !isActive
	if isActive || hasNewItem {
		row.isCompletedByUser = false
	}
	if isActive && s.random.IntN(4) == 0 {
		row.isCompletedByUser = true
		editItem(s.t, s.shell, item.Name, func(spec *v1alpha1.WorkItemSpec) { spec.State = v1alpha1.StateCompleted })
	}
}

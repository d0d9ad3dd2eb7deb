// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/term"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// inDays returns the time that is the given number of days after 1 December 2026.
func inDays(days int) *metav1.Time { return clitest.MetaTime(clitest.Now.AddDate(0, 0, days)) }

// newViewStage returns a stage with a reconciled item x that is due in the given number of days.
func newViewStage(days int) *stage.Stage {
	item := wrappers.MakeWorkItem("x", "ops").Due(inDays(days).Time).Notify("hook").Obj()
	return stage.New(clitest.Now, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
}

func byAda(s *stage.Stage) deadline.Author { return deadline.Author{By: "ada", Time: s.Now} }

func snoozeUntil(s *stage.Stage, until *metav1.Time) {
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { deadline.SetSnooze(item, until) })
}

func renewTo(s *stage.Stage, next *metav1.Time) {
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { deadline.Renew(item, next, byAda(s)) })
}

func completeItem(s *stage.Stage) {
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { deadline.Complete(item, deadline.CurrentDueTime(item), byAda(s)) })
}

// runView returns the output of a command, with each gap between columns replaced by " | ".
func runView(t *testing.T, s *stage.Stage, command string) string {
	t.Helper()
	out, errOut, code := clitest.NewShellFromStage(t, s, interceptor.Funcs{}).Run(command)
	if code != cmdutil.ExitOK {
		t.Fatalf("%s: exit code %d, want success: %s", command, code, errOut)
	}
	return regexp.MustCompile(` {2,}`).ReplaceAllString(out, " | ")
}

func expectView(t *testing.T, s *stage.Stage, command string, wanted ...string) {
	t.Helper()
	out := runView(t, s, command)
	for _, want := range wanted {
		if !strings.Contains(out, want) {
			t.Errorf("%s: want %q in:\n%s", command, want, out)
		}
	}
}

func TestViews_AgreeOnTheDeadlineBeforeAndAfterReconciliation(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		dueInDays               int
		edit                    func(*stage.Stage)
		list, explain, timeline []string
	}{
		"late and snoozed": {
			dueInDays: -13,
			edit:      func(s *stage.Stage) { snoozeUntil(s, inDays(7)) },
			list:      []string{"x | Open | Normal | 13d ago, snoozed | ", "| 2026-12-08T09:00:00Z | 0/0 | Title of x | "},
			explain:   []string{"due time is 2026-11-18T09:00:00Z", "snoozed until 2026-12-08T09:00:00Z", "13d late"},
			timeline:  []string{"2026-11-18T09:00:00Z | Due", "13d late", "2026-12-08T09:00:00Z | SnoozeEnd"},
		},
		"snoozed past a future due time": {
			dueInDays: 3,
			edit:      func(s *stage.Stage) { snoozeUntil(s, inDays(7)) },
			list:      []string{"| in 3d, snoozed | ", "| 2026-12-08T09:00:00Z | "},
			explain:   []string{"due time is 2026-12-04T09:00:00Z", "snoozed until 2026-12-08T09:00:00Z"},
			timeline:  []string{"2026-12-04T09:00:00Z | Due", "2026-12-08T09:00:00Z | SnoozeEnd"},
		},
		"snoozed until before the due time": {
			dueInDays: 7,
			edit:      func(s *stage.Stage) { snoozeUntil(s, inDays(3)) },
			list:      []string{"| in 7d, snoozed | ", "| 2026-12-04T09:00:00Z | "},
			explain:   []string{"due time is 2026-12-08T09:00:00Z", "snoozed until 2026-12-04T09:00:00Z"},
			timeline:  []string{"2026-12-08T09:00:00Z | Due", "2026-12-04T09:00:00Z | SnoozeEnd"},
		},
		"snooze has ended": {
			dueInDays: -13,
			edit:      func(s *stage.Stage) { snoozeUntil(s, inDays(-1)) },
			list:      []string{"x | Overdue | Normal | 13d ago | "},
			explain:   []string{"2026-11-18T09:00:00Z, 13d ago"},
			timeline:  []string{"2026-11-18T09:00:00Z | Due", "2026-11-30T09:00:00Z | SnoozeEnd"},
		},
		"renewed": {
			dueInDays: -13,
			edit:      func(s *stage.Stage) { renewTo(s, inDays(30)) },
			list:      []string{"x | Open | Normal | in 30d | "},
			explain:   []string{"is due at 2026-12-31T09:00:00Z", "previous due time, 2026-11-18T09:00:00Z, was completed by ada"},
			timeline:  []string{"2026-12-31T09:00:00Z | Due", "Done | - | wi | for the due time 2026-11-18T09:00:00Z"},
		},
		"completed": {
			dueInDays: -13,
			edit:      completeItem,
			list:      []string{"x | Completed | "},
			explain:   []string{"The item is completed"},
			timeline:  []string{"| Completed | "},
		},
		"renewal dropped by a correction": {
			dueInDays: -13,
			edit: func(s *stage.Stage) {
				renewTo(s, inDays(365))
				s.Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = inDays(-11) })
			},
			list:     []string{"x | Overdue | Normal | 11d ago | ", "| DueTimeDropped | "},
			explain:  []string{"2026-11-20T09:00:00Z", "dropped the due time 2027-12-01T09:00:00Z", "complete x --next 2027-12-01T09:00:00Z"},
			timeline: []string{"2026-11-20T09:00:00Z | Due", "dropped the due time 2027-12-01T09:00:00Z"},
		},
		"earlier date dropped by a manifest": {
			dueInDays: 20,
			edit: func(s *stage.Stage) {
				s.UpdateSpec(func(item *v1alpha1.WorkItem) { deadline.Reschedule(item, inDays(3), s.Now) })
				s.Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = inDays(21) })
			},
			list:     []string{"| in 21d | ", "| DueTimeDropped | "},
			explain:  []string{"is due at 2026-12-22T09:00:00Z", "dropped the due time 2026-12-04T09:00:00Z"},
			timeline: []string{"2026-12-22T09:00:00Z | Due", "dropped the due time 2026-12-04T09:00:00Z"},
		},
		"completion reverted by a manifest": {
			dueInDays: -13,
			edit: func(s *stage.Stage) {
				completeItem(s)
				s.Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateActive })
			},
			list:     []string{"x | Overdue | Normal | 13d ago | "},
			explain:  []string{"completion by ada no longer applies, because spec.state was set to Active"},
			timeline: []string{"no longer applies, because spec.state was set to Active"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newViewStage(c.dueInDays)
			c.edit(s)
			for range 2 {
				expectView(t, s, "list -o wide", c.list...)
				expectView(t, s, "explain x", c.explain...)
				expectView(t, s, "timeline x", c.timeline...)
				s.Reconcile()
			}
		})
	}
}

func TestExplain_DoesNotCallARenewedItemCompleted(t *testing.T) {
	t.Parallel()
	s := newViewStage(-1)
	completeItem(s)
	s.Reconcile().Dispatch("hook").Reconcile()
	renewTo(s, inDays(30))
	s.Reconcile()
	for _, command := range []string{"explain x", "timeline x"} {
		out := runView(t, s, command)
		if !strings.Contains(out, "WorkItemCompleted") || strings.Contains(out, "WorkItem was completed") {
			t.Errorf("%s: want the reason, but no claim that the item is completed:\n%s", command, out)
		}
	}
}

func TestTimeline_ShowsWhatWasUndone(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"ack x":                        "Undone | - | wi | acknowledgement released",
		"snooze x --for 2d":            "Undone | - | wi | snooze undone",
		"complete x --next 2027-12-01": "Undone | - | wi | renewal undone",
		"complete x":                   "Reopened | - | wi | completion undone",
		"cancel x --yes":               "Reopened | - | wi | cancellation undone",
	} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			s := newViewStage(-1)
			for _, step := range []string{command, "reopen x"} {
				shell := clitest.NewShellFromStage(t, s.AdvanceTime(time.Minute), interceptor.Funcs{})
				if _, errOut, code := shell.Run(step); code != cmdutil.ExitOK {
					t.Fatalf("%s: exit code %d, want success: %s", step, code, errOut)
				}
				s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec = shell.GetItem("x").Spec }).Reconcile()
			}
			expectView(t, s, "timeline x", want)
			expectView(t, s, "timeline x -o json", `"what": "Reopened"`)
		})
	}
}

func TestList_ShowsProblems(t *testing.T) {
	t.Parallel()
	withCondition := func(conditionType string, status metav1.ConditionStatus, reason string) *stage.Stage {
		s := newViewStage(30)
		s.Item.Status.Conditions = []metav1.Condition{{Type: conditionType, Status: status, Reason: reason}}
		return s
	}
	misspell := func(item *v1alpha1.WorkItem) { item.Spec.Notify[0].ProviderName = "hok" }
	remindInMinutes := func(item *v1alpha1.WorkItem) { item.Spec.Reminders = []v1alpha1.Reminder{{Before: "3m"}} }
	for want, s := range map[string]*stage.Stage{
		"<none>":             newViewStage(30),
		"ProviderNotFound":   withCondition(v1alpha1.ConditionProviderMissing, metav1.ConditionTrue, v1alpha1.ReasonProviderNotFound),
		"OutboxRefused":      withCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonOutboxRefused),
		"IncidentUnresolved": withCondition(v1alpha1.ConditionIncidentUnresolved, metav1.ConditionTrue, v1alpha1.ReasonHeld),
		"Misleading":         newViewStage(30).UpdateSpec(remindInMinutes).Reconcile(),
		"NotWatched":         newViewStage(1).AdvanceTime(48 * time.Hour),
		"ProviderNotFound,Misleading": newViewStage(30).UpdateSpec(misspell).UpdateSpec(remindInMinutes).
			AdvanceTime(31 * 24 * time.Hour).Reconcile(),
	} {
		expectView(t, s, "list", "| "+want+"\n")
		expectView(t, s, "list -o wide", "| "+want+" | <none>\n")
	}
}

func TestList_HasMoreColumnsWithWide(t *testing.T) {
	t.Parallel()
	s := newViewStage(1)
	expectView(t, s, "list", "NAME | PHASE | TITLE | DUE | ASSIGNEE | NOTIFIED | PROBLEM\n")
	expectView(t, s, "list -o wide", "| AGE | DUE TIME | SNOOZED UNTIL | ESCALATIONS | TITLE | ACK EXPIRES | PROBLEM | DUE DAY\n")
}

func TestList_PrintsATitleAsOneLineOfText(t *testing.T) {
	t.Parallel()
	s := newViewStage(1)
	s.Item.Spec.Title = "Pay\tthe\nrent\x1b[2J\u202e 家賃"
	expectView(t, s, "list", "| Pay the rent[2J 家賃 | ")
	expectView(t, s, "list -o wide", "| Pay the rent[2J 家賃 | ")
}

func TestList_ShortensTheTitleToTheTerminal(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]string{
		strings.Repeat("x", 20):  strings.Repeat("x", 20),
		strings.Repeat("x", 200): strings.Repeat("x", 19) + "…",
		strings.Repeat("家", 15):  strings.Repeat("家", 9) + "…",
	} {
		s := newViewStage(1)
		s.Item.Spec.Title = title
		shell := clitest.NewShellFromStage(t, s, interceptor.Funcs{})
		const before, after = "x      Open    ", "   in 24h   <none>     NotDue     <none>"
		shell.Width = len(before) + 20 + len(after) + 1 // The last header is wider than its cell.
		out, _, _ := shell.Run("list")
		header, row, _ := strings.Cut(out, "\n")
		if row != before+want+after+"\n" || strings.Index(header, "DUE") != term.MeasureWidth(before+want+"   ") {
			t.Errorf("want the title %q, and aligned columns after it:\n%s", want, out)
		}
	}
}

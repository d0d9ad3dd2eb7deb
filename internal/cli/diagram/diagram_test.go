// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagram_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/diagram"
	"github.com/workitem-operator/workitem-operator/internal/cli/explain"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const (
	here  = "here_11111111-2222"
	there = "there_33333333-4444"
)

// newOverdueStage returns a stage whose item has just become overdue and notifies two providers.
func newOverdueStage() *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook", "mail").Obj()
	provider := func(name string) *v1alpha1.NotificationProvider {
		return wrappers.MakeProvider(name, "ops").Keyed(24 * time.Hour).Obj()
	}
	return stage.New(noon.Add(-time.Hour), item, provider("hook"), provider("mail")).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

// draw builds the diagram of a stage, and checks that it runs from left to right and stays within its frame.
func draw(t *testing.T, s *stage.Stage) ([]ui.Step, []ui.Process) {
	t.Helper()
	explained := explain.Build(&s.Snapshot)
	steps, processes, more := diagram.Build(&s.Snapshot, &explained)
	if more != 0 {
		t.Errorf("%d steps are left out", more)
	}
	for _, step := range steps {
		for _, strip := range step.Strips {
			last := 0.0
			for _, m := range strip.Marks {
				x := parsePercent(t, m.X)
				if x <= last || x > 100 {
					t.Errorf("the marks %v are not in order", strip.Marks)
				}
				last = x
			}
			for i, h := range strip.Holds {
				end := parsePercent(t, h.X) + parsePercent(t, h.Width)
				if end > 100 || (i+1 < len(strip.Holds) && end > parsePercent(t, strip.Holds[i+1].X)+.01) {
					t.Errorf("the claims %v are not one after the other", strip.Holds)
				}
			}
		}
	}
	return steps, processes
}

func parsePercent(t *testing.T, percent string) float64 {
	t.Helper()
	x, err := strconv.ParseFloat(strings.TrimSuffix(percent, "%"), 64)
	if err != nil || x < 0 {
		t.Fatalf("%q is no place in a drawing", percent)
	}
	return x
}

// summarize returns a compact text form of a strip.
func summarize(s ui.Timeline) string {
	var marks, holds, gaps []string
	for _, m := range s.Marks {
		marks = append(marks, m.Sign)
	}
	for _, h := range s.Holds {
		holds = append(holds, h.Letter)
	}
	for _, g := range s.Gaps {
		gaps = append(gaps, g.Length)
	}
	return fmt.Sprintf("%s %s %v %v %v again=%t taken=%t", s.Provider, s.State, marks, holds, gaps, s.Repeated, s.Taken)
}

func TestCrashDuringAttemptShowsBothReplicas(t *testing.T) {
	t.Parallel()
	s := newOverdueStage()
	s.RunAttempt(here, "mail", httpcall.FromStatus(200), 0)
	s.BeginAttempt(here, "hook")
	s.AdvanceTime(70*time.Second).RunAttempt(there, "hook", httpcall.FromStatus(200), 0).Reconcile()
	steps, processes := draw(t, s)
	if len(steps) != 1 || steps[0].Name != "Overdue" || len(steps[0].Strips) != 2 {
		t.Fatalf("got the steps %+v", steps)
	}
	got := []string{summarize(steps[0].Strips[0]), summarize(steps[0].Strips[1])}
	want := []string{"hook Sent [? ✓] [A B] [70s] again=true taken=true", "mail Sent [✓] [A] [] again=false taken=false"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the drawing is another one (-want +got):\n%s", diff)
	}
	if want := "2 calls, first by A, taken over by B after 70s"; steps[0].Strips[0].Says != want {
		t.Errorf("a screen reader says %q, want %q", steps[0].Strips[0].Says, want)
	}
	if diff := cmp.Diff([]ui.Process{{Letter: "A", Name: "here_11111111"}, {Letter: "B", Colour: 1, Name: "there_33333333"}}, processes); diff != "" {
		t.Errorf("the processes are others (-want +got):\n%s", diff)
	}
	if call := steps[0].Strips[0].Calls[0]; !call.At.Equal(noon) || !strings.HasPrefix(call.Says, "ended Ambiguous (HolderLost)") {
		t.Errorf("the first call is told as %+v", call)
	}
}

func TestEveryStateOfADeliveryIsDrawn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		play func(*stage.Stage)
		want string
	}{
		"a lost answer": {func(s *stage.Stage) {
			s.RunAttempt(here, "hook", outcome.NoResponse(outcome.ReasonConnectionLost, "no answer came"), 3*time.Second)
			s.AdvanceTime(time.Minute).RunAttempt(here, "hook", httpcall.FromStatus(200), 0).Reconcile()
		}, "hook Sent [? ✓] [A] [63s] again=true taken=false"},
		"a refusal":   {func(s *stage.Stage) { s.RunAttempt(here, "hook", httpcall.FromStatus(400), 0).Reconcile() }, "hook DeadLettered [✕] [A] [] again=false taken=false"},
		"a call":      {func(s *stage.Stage) { s.BeginAttempt(here, "hook"); s.AdvanceTime(time.Second) }, "hook Claimed […] [A] [] again=false taken=false"},
		"nothing yet": {func(*stage.Stage) {}, "hook Expected [] [] [] again=false taken=false"},
		"its outbox gone": {func(s *stage.Stage) {
			s.RunAttempt(here, "mail", httpcall.FromStatus(200), 0).RunAttempt(here, "hook", httpcall.FromStatus(200), 0).AdvanceTime(time.Second).Reconcile().DeleteOutboxes()
		}, "hook Sent [] [] [] again=false taken=false"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newOverdueStage()
			c.play(s)
			steps, _ := draw(t, s)
			strips := steps[0].Strips
			at := slices.IndexFunc(strips, func(s ui.Timeline) bool { return s.Provider == "hook" })
			if got := summarize(strips[at]); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestOnlyTheLatestRepeatsAreDrawn(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Obj()
	item.Spec.RepeatEvery = "1h"
	s := stage.New(noon, item, wrappers.MakeProvider("hook", "ops").Obj()).Reconcile()
	for range 14 {
		s.RunAttempt(here, "hook", httpcall.FromStatus(200), 0).AdvanceTime(time.Hour).Reconcile()
	}
	explained := explain.Build(&s.Snapshot)
	steps, _, more := diagram.Build(&s.Snapshot, &explained)
	if len(steps) != 10 || more != 5 || steps[0].Name != "Told again, repetition 14" {
		t.Errorf("got %d steps and %d more, the first is %q", len(steps), more, steps[0].Name)
	}
}

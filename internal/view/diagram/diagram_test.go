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
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/diagram"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const (
	replicaA = "here_11111111-2222"
	replicaB = "there_33333333-4444"
)

// newOverdueStage returns a stage whose item has just become overdue and notifies two providers.
func newOverdueStage() *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook", "mail").Obj()
	provider := func(name string) *v1alpha1.NotificationProvider {
		return wrappers.MakeProvider(name, "ops").Keyed(24 * time.Hour).Obj()
	}
	return stage.New(noon.Add(-time.Hour), item, provider("hook"), provider("mail")).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

// buildDiagram builds the diagram of a stage, and checks that it runs from left to right and stays within its frame.
func buildDiagram(t *testing.T, s *stage.Stage) ([]diagram.Step, []diagram.Process) {
	t.Helper()
	explanation := explain.Build(&s.Snapshot)
	steps, processes, omitted := diagram.Build(&s.Snapshot, &explanation)
	if omitted != 0 {
		t.Errorf("%d steps were omitted", omitted)
	}
	for _, step := range steps {
		for _, strip := range step.Timelines {
			last := 0.0
			for _, m := range strip.Marks {
				x := parsePercent(t, m.X)
				if x <= last || x > 100 {
					t.Errorf("marks are out of order: %v", strip.Marks)
				}
				last = x
			}
			for i, h := range strip.Claims {
				end := parsePercent(t, h.X) + parsePercent(t, h.Width)
				if end > 100 || (i+1 < len(strip.Claims) && end > parsePercent(t, strip.Claims[i+1].X)+.01) {
					t.Errorf("claims overlap or exceed the frame: %v", strip.Claims)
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
		t.Fatalf("%q is not a valid position", percent)
	}
	return x
}

// summarize returns a compact text form of a strip.
func summarize(s diagram.Timeline) string {
	var marks, claims, gaps []string
	for _, m := range s.Marks {
		marks = append(marks, m.Symbol)
	}
	for _, h := range s.Claims {
		claims = append(claims, h.Letter)
	}
	for _, g := range s.Gaps {
		gaps = append(gaps, g.Duration)
	}
	return fmt.Sprintf("%s %s %v %v %v retried=%t takenOver=%t", s.Provider, s.State, marks, claims, gaps, s.WasRetried, s.WasTakenOver)
}

func TestCrashDuringAttemptShowsBothReplicas(t *testing.T) {
	t.Parallel()
	s := newOverdueStage()
	s.RunAttempt(replicaA, "mail", httpcall.FromStatus(200), 0)
	s.BeginAttempt(replicaA, "hook")
	s.AdvanceTime(70*time.Second).RunAttempt(replicaB, "hook", httpcall.FromStatus(200), 0).Reconcile()
	steps, processes := buildDiagram(t, s)
	if len(steps) != 1 || steps[0].Name != "Overdue" || len(steps[0].Timelines) != 2 {
		t.Fatalf("unexpected steps: %+v", steps)
	}
	got := []string{summarize(steps[0].Timelines[0]), summarize(steps[0].Timelines[1])}
	want := []string{"hook Sent [? ✓] [A B] [70s] retried=true takenOver=true", "mail Sent [✓] [A] [] retried=false takenOver=false"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("unexpected diagram (-want +got):\n%s", diff)
	}
	if want := "2 attempts, first by A, taken over by B after 70s"; steps[0].Timelines[0].AltText != want {
		t.Errorf("got alt text %q, want %q", steps[0].Timelines[0].AltText, want)
	}
	if diff := cmp.Diff([]diagram.Process{{Letter: "A", Name: "here_11111111"}, {Letter: "B", Color: 1, Name: "there_33333333"}}, processes); diff != "" {
		t.Errorf("unexpected processes (-want +got):\n%s", diff)
	}
	if attempt := steps[0].Timelines[0].Attempts[0]; !attempt.At.Equal(noon) || !strings.HasPrefix(attempt.Description, "ended Ambiguous (HolderLost)") {
		t.Errorf("unexpected first attempt: %+v", attempt)
	}
}

func TestEachDeliveryStateIsDrawn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		setup func(*stage.Stage)
		want  string
	}{
		"lost response": {func(s *stage.Stage) {
			s.RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonConnectionLost, "no response"), 3*time.Second)
			s.AdvanceTime(time.Minute).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
		}, "hook Sent [? ✓] [A] [63s] retried=true takenOver=false"},
		"rejected":       {func(s *stage.Stage) { s.RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0).Reconcile() }, "hook DeadLettered [✕] [A] [] retried=false takenOver=false"},
		"in flight":      {func(s *stage.Stage) { s.BeginAttempt(replicaA, "hook"); s.AdvanceTime(time.Second) }, "hook Claimed […] [A] [] retried=false takenOver=false"},
		"no attempt yet": {func(*stage.Stage) {}, "hook Expected [] [] [] retried=false takenOver=false"},
		"outbox deleted": {func(s *stage.Stage) {
			s.RunAttempt(replicaA, "mail", httpcall.FromStatus(200), 0).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).AdvanceTime(time.Second).Reconcile().DeleteOutboxes()
		}, "hook Sent [] [] [] retried=false takenOver=false"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newOverdueStage()
			c.setup(s)
			steps, _ := buildDiagram(t, s)
			strips := steps[0].Timelines
			at := slices.IndexFunc(strips, func(s diagram.Timeline) bool { return s.Provider == "hook" })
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
		s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).AdvanceTime(time.Hour).Reconcile()
	}
	explanation := explain.Build(&s.Snapshot)
	steps, _, omitted := diagram.Build(&s.Snapshot, &explanation)
	if len(steps) != 10 || omitted != 5 || steps[0].Name != "Repeat 14" {
		t.Errorf("got %d steps and %d more, the first is %q", len(steps), omitted, steps[0].Name)
	}
}

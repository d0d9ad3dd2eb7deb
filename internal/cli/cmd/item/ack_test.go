// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAck_RecordsObservedPhaseAndOccurrence(t *testing.T) {
	t.Parallel()
	soon := wrappers.MakeWorkItem("soon", "ops").UID("uid-1").Due(clitest.Now.Add(2 * time.Hour)).Phase(v1alpha1.PhaseOpen).Occurrence(2)
	for command, want := range map[string]struct {
		operation, note string
		ack             v1alpha1.Acknowledgement
	}{
		"ack late":              {"acknowledged until 2026-12-02T09:00:00Z", "", v1alpha1.Acknowledgement{Occurrence: 2, Phase: v1alpha1.PhaseOverdue, Until: clitest.MetaTime(clitest.Now.Add(24 * time.Hour))}},
		"ack late 4h --note CA": {"acknowledged until 2026-12-01T13:00:00Z", "", v1alpha1.Acknowledgement{Occurrence: 2, Phase: v1alpha1.PhaseOverdue, Until: clitest.MetaTime(clitest.Now.Add(4 * time.Hour)), Note: "CA"}},
		"ack late --until 2d":   {"acknowledged until 2026-12-03T09:00:00Z", "", v1alpha1.Acknowledgement{Occurrence: 2, Phase: v1alpha1.PhaseOverdue, Until: clitest.MetaTime(clitest.Now.Add(48 * time.Hour))}},
		"acknowledge soon":      {"acknowledged until 2026-12-01T11:00:00Z", "soon is due 2026-12-01T11:00:00Z; the overdue notification", v1alpha1.Acknowledgement{Occurrence: 3, Phase: v1alpha1.PhaseOpen}},
		"ack soon --for 1h":     {"acknowledged until 2026-12-01T10:00:00Z", "", v1alpha1.Acknowledgement{Occurrence: 3, Phase: v1alpha1.PhaseOpen, Until: clitest.MetaTime(clitest.Now.Add(time.Hour))}},
		"ack soon --until 1w":   {"acknowledged until 2026-12-01T11:00:00Z", "soon is due 2026-12-01T11:00:00Z; the overdue notification", v1alpha1.Acknowledgement{Occurrence: 3, Phase: v1alpha1.PhaseOpen, Until: clitest.MetaTime(clitest.Now.Add(7 * 24 * time.Hour))}},
		"ack unseen":            {"acknowledged", "acknowledge it again once it is", v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOpen}},
		"ack never":             {"acknowledged", "", v1alpha1.Acknowledgement{Occurrence: 1, Phase: v1alpha1.PhaseOpen}},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), clitest.MakeOverdueItem("late").Obj(), soon.Obj(), wrappers.MakeWorkItem("never", "ops").UID("uid-1").Obj(),
			wrappers.MakeWorkItem("unseen", "ops").UID("uid-1").Due(clitest.Now.Add(-time.Second)).Obj())
		out, errOut, code := s.Run(command)
		name := strings.Fields(command)[1]
		if line := "workitem.workitem.dev/" + name + " " + want.operation + "\n"; code != cmdutil.ExitOK || out != line || !strings.Contains(errOut, want.note) || (errOut == "") != (want.note == "") {
			t.Errorf("%s: exit code %d\n%s%s", command, code, out, errOut)
		}
		want.ack.By, want.ack.Time, want.ack.UID, want.ack.DueTime = "anna", clitest.MetaTime(clitest.Now), "uid-1", s.GetItem(name).Spec.DueTime
		if diff := cmp.Diff(&want.ack, s.GetItem(name).Spec.Acknowledgement); diff != "" {
			t.Errorf("%s (-want +got)\n%s", command, diff)
		}
	}
}

func TestAck_ReportsResult(t *testing.T) {
	t.Parallel()
	unchanged := func(*v1alpha1.Acknowledgement) {}
	done := clitest.MakeOverdueItem("x").State(v1alpha1.StateCompleted).Obj()
	done.Spec.Completion = &v1alpha1.Completion{By: "ada", Time: clitest.MetaTime(clitest.Now.Add(-time.Minute)), Note: "serial"}
	const acknowledged = "workitem.workitem.dev/x acknowledged until 2026-12-02T09:00:00Z\n"
	for name, tc := range map[string]struct {
		item         *v1alpha1.WorkItem
		command      string
		out, wantErr string
	}{
		"acknowledged by another user":  {clitest.MakeAcknowledgedItem("ada", unchanged), "ack x", "", "work item x was already acknowledged by ada 5m ago (waiting); use --take-over to replace the acknowledgement"},
		"with --take-over":              {clitest.MakeAcknowledgedItem("ada", unchanged), "ack x --take-over", acknowledged, ""},
		"acknowledged by the same user": {clitest.MakeAcknowledgedItem("anna", unchanged), "ack x", "workitem.workitem.dev/x unchanged\n", "x was already acknowledged by you 5m ago (waiting)"},
		"same user, new end time":       {clitest.MakeAcknowledgedItem("anna", unchanged), "ack x --for 1h", "workitem.workitem.dev/x acknowledged until 2026-12-01T10:00:00Z\n", ""},
		"expired acknowledgement":       {clitest.MakeAcknowledgedItem("ada", func(a *v1alpha1.Acknowledgement) { a.Until = clitest.MetaTime(clitest.Now) }), "ack x", acknowledged, ""},
		"earlier occurrence":            {clitest.MakeAcknowledgedItem("ada", func(a *v1alpha1.Acknowledgement) { a.Occurrence = 1 }), "ack x", acknowledged, ""},
		"acknowledged before due time":  {clitest.MakeAcknowledgedItem("ada", func(a *v1alpha1.Acknowledgement) { a.Phase = v1alpha1.PhaseOpen }), "ack x", acknowledged, ""},
		"copied from another item":      {clitest.MakeAcknowledgedItem("ada", func(a *v1alpha1.Acknowledgement) { a.UID = "uid-2" }), "ack x", acknowledged, ""},
		"completed":                     {done, "ack x", "", "work item x was completed by ada 60s ago (serial), so it cannot be acknowledged"},
		"cancelled":                     {clitest.MakeOverdueItem("x").State(v1alpha1.StateCancelled).Obj(), "ack x", "", "work item x is Cancelled, so it cannot be acknowledged"},
		"undone by reopen":              {clitest.MakeAcknowledgedItem("anna", unchanged), "reopen x", "workitem.workitem.dev/x reopened\n", "x is no longer acknowledged"},
	} {
		s := clitest.NewShell(t, clitest.FakeOperator(nil), tc.item)
		out, errOut, code := s.Run(tc.command)
		if out != tc.out || !strings.Contains(errOut, tc.wantErr) || (errOut == "") != (tc.wantErr == "") || (code == cmdutil.ExitOK) != (tc.out != "") {
			t.Errorf("%s: exit code %d\n%s%s", name, code, out, errOut)
		}
	}
}

func TestAck_ReportsConcurrentChange(t *testing.T) {
	t.Parallel()
	for wantErr, write := range map[string]func(c client.Client, item *v1alpha1.WorkItem) error{
		"was already acknowledged by ada": func(c client.Client, item *v1alpha1.WorkItem) error {
			item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 2}
			item.Generation++ // The fake client does not increment it.
			return c.Update(t.Context(), item)
		},
		"was completed by ada": func(c client.Client, item *v1alpha1.WorkItem) error {
			item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{By: "ada"}
			item.Generation++
			return c.Update(t.Context(), item)
		},
		"became Open during the update": func(c client.Client, item *v1alpha1.WorkItem) error {
			item.Status.Phase = v1alpha1.PhaseOpen
			return c.Status().Update(t.Context(), item)
		},
	} {
		funcs := writeBeforeFirstPatch(t, write)
		funcs.Create = clitest.FakeOperator(nil).Create
		s := clitest.NewShell(t, funcs, clitest.MakeOverdueItem("x").Obj())
		if out, errOut, code := s.Run("ack x"); code != cmdutil.ExitFailed || out != "" || !strings.Contains(errOut, wantErr) {
			t.Errorf("%s: exit code %d\n%s%s", wantErr, code, out, errOut)
		}
		if a := s.GetItem("x").Spec.Acknowledgement; a != nil && a.By == "anna" {
			t.Errorf("%s: the item was acknowledged despite the concurrent change", wantErr)
		}
	}
}

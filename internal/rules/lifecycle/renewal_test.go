// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func parseDay(t *testing.T, day string) *metav1.Time {
	t.Helper()
	at, err := time.Parse(time.DateOnly, day)
	if err != nil {
		t.Fatal(err)
	}
	return &metav1.Time{Time: at.Add(9 * time.Hour)}
}

func TestDefaultNextDueTime(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		renewal            v1alpha1.Renewal
		due, today, wanted string
	}{
		"early":             {v1alpha1.Renewal{Every: "1y"}, "2027-01-10", "2026-12-01", "2028-01-10 2029-01-10"},
		"years late":        {v1alpha1.Renewal{Every: "1y"}, "2020-01-10", "2026-12-01", "2027-01-10 2028-01-10"},
		"end of the month":  {v1alpha1.Renewal{Every: "1mo"}, "2027-01-31", "2027-01-01", "2027-02-28 2027-03-31 2027-04-30 2027-05-31"},
		"leap day":          {v1alpha1.Renewal{Every: "1y"}, "2028-02-29", "2028-01-01", "2029-02-28 2030-02-28 2031-02-28 2032-02-29"},
		"from a completion": {v1alpha1.Renewal{Every: "90d", From: v1alpha1.RenewFromCompletion}, "2027-01-10", "2027-01-01", "2027-04-01"},
	} {
		item, now := wrappers.MakeWorkItem("x", "ops").Due(parseDay(t, tc.due).Time).Obj(), parseDay(t, tc.today).Add(3*time.Hour)
		item.Spec.Renewal = &tc.renewal
		for want := range strings.FieldsSeq(tc.wanted) {
			next := deadline.DefaultNextDueTime(item, now)
			if !next.Equal(parseDay(t, want)) {
				t.Fatalf("%s: got %v, want %s", name, next, want)
			}
			lifecycle.Action{Time: now}.Renew(item, next)
		}
	}
}

func TestDefaultNextDueTimeKeepsTheLocalTimeOfDay(t *testing.T) {
	t.Parallel()
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	due := time.Date(2027, time.January, 1, 0, 0, 0, 0, berlin)
	item := wrappers.MakeWorkItem("x", "ops").Due(due.UTC()).Obj()
	item.Spec.Renewal = &v1alpha1.Renewal{Every: "6mo"}
	if got := deadline.DefaultNextDueTime(item, due); !got.Time.Equal(due.AddDate(0, 6, 0)) {
		t.Errorf("got %s, want midnight on 1 July", got.In(berlin))
	}
}

// A user in Berlin has renewed from 31 January to 30 April, which moved the time of day in UTC.
func TestDefaultNextDueTimeReturnsToTheEndOfTheMonthInAnotherZone(t *testing.T) {
	t.Parallel()
	item, now := wrappers.MakeWorkItem("x", "ops").Due(parseDay(t, "2027-01-31").Time).Obj(), parseDay(t, "2027-01-01").Time
	item.Spec.Renewal = &v1alpha1.Renewal{Every: "3mo"}
	lifecycle.Action{Time: now}.Renew(item, &metav1.Time{Time: parseDay(t, "2027-04-30").Add(-time.Hour)})
	if got, want := deadline.DefaultNextDueTime(item, now), parseDay(t, "2027-07-31").Add(-time.Hour); !got.Time.Equal(want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Each item is first due in 2027. A step is an action with a year, and is followed by a reconcile.
func TestManifestsAndRenewalsDecideTheDueTime(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]string{
		"renew:2028 sync:2027":                      "Open 2028",
		"renew:2028 sync:2028":                      "Open 2028",
		"renew:2028 sync:2030":                      "Open 2030",
		"renew:2028 renew:2029 sync:2028":           "Open 2029 DueTimeCompleted",
		"renew:2028 renew:2029 sync:2028 sync:2029": "Open 2029",
		"renew:2028 renew:2029 sync:2028 complete":  "Completed 2029",
		"renew:2028 sync:2030 sync:2027":            "Open 2028 DueTimeCompleted",
		"renew:2028 move:2029 sync:2026":            "Open 2029 DueTimeCompleted",
		"move:2028 sync:2030 sync:2027":             "Open 2027",
		"move:2028 sync:2030 sync:2027 move:2028":   "Open 2028",
		"renew:2028 reopen":                         "Open 2027",
		"renew:2028 renew:2029 reopen":              "Open 2028",
		"move:2028 renew:2029 reopen":               "Open 2028",
		"move:2028 complete reopen":                 "Open 2028",
		"move:2028 old-complete":                    "Open 2028 CompletionOutdated",
		"renew:2028 old-complete":                   "Open 2028 CompletionOutdated",
		"yearly complete":                           "Completed 2027 NotRenewed",
		"yearly complete renew:2028":                "Open 2028",
	} {
		item, now := wrappers.MakeWorkItem("x", "ops").Due(parseDay(t, "2027-01-10").Time).Obj(), parseDay(t, "2026-01-01").Time
		for step := range strings.FieldsSeq(steps) {
			now = now.Add(time.Minute)
			applyDueTimeStep(t, item, step, lifecycle.Action{By: "ada", Time: now})
			item.Generation++
			item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		}
		got := string(item.Status.Phase) + item.CurrentDueTime().Format(" 2006")
		if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionMisleading); c != nil {
			got += " " + c.Reason
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", steps, got, want)
		}
	}
}

func applyDueTimeStep(t *testing.T, item *v1alpha1.WorkItem, step string, user lifecycle.Action) {
	t.Helper()
	switch action, year, _ := strings.Cut(step, ":"); action {
	case "renew":
		user.Renew(item, parseDay(t, year+"-01-10"))
	case "move":
		user.Reschedule(item, parseDay(t, year+"-01-10"))
	case "sync":
		item.Spec.DueTime = parseDay(t, year+"-01-10")
	case "complete":
		user.Complete(item)
	case "old-complete":
		item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{DueTime: item.Spec.DueTime, Time: &metav1.Time{Time: user.Time}}
	case "reopen":
		user.Reopen(item)
	case "yearly":
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
	default:
		t.Fatalf("unknown step %s", step)
	}
}

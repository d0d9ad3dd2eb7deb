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
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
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
			applyDueTimeStep(t, item, step, deadline.Author{By: "ada", Time: now})
			item.Generation++
			item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now)).Status
		}
		got := string(item.Status.Phase) + deadline.CurrentDueTime(item).Format(" 2006")
		if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionMisleading); c != nil {
			got += " " + c.Reason
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", steps, got, want)
		}
	}
}

func applyDueTimeStep(t *testing.T, item *v1alpha1.WorkItem, step string, user deadline.Author) {
	t.Helper()
	switch verb, year, _ := strings.Cut(step, ":"); verb {
	case "renew":
		deadline.Renew(item, parseDay(t, year+"-01-10"), user)
	case "move":
		deadline.Reschedule(item, parseDay(t, year+"-01-10"), user.Time)
	case "sync":
		item.Spec.DueTime = parseDay(t, year+"-01-10")
	case "complete":
		deadline.Complete(item, deadline.CurrentDueTime(item), user)
	case "old-complete":
		item.Spec.State, item.Spec.Completion = v1alpha1.StateCompleted, &v1alpha1.Completion{DueTime: item.Spec.DueTime, Time: &metav1.Time{Time: user.Time}}
	case "reopen":
		item.Spec = *action.Apply(item, action.Request{Action: action.Reopen{}, Actor: action.User{}, Time: user.Time}).Spec
	case "yearly":
		item.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
	default:
		t.Fatalf("unknown step %s", step)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// dayZero is when each item is first due, and when the steps are applied.
var dayZero = time.Date(2027, 1, 10, 9, 0, 0, 0, time.UTC)

// applySteps returns an item after some steps, such as "renew:365". A number counts days from dayZero. The step "."
// is a reconcile.
func applySteps(t *testing.T, steps string) *v1alpha1.WorkItem {
	t.Helper()
	item := &v1alpha1.WorkItem{
		Name: "contract", Namespace: "ops", UID: "uid-1", Generation: 1,
		Spec: v1alpha1.WorkItemSpec{DueTime: apiutil.Timestamp(dayZero), State: v1alpha1.StateActive},
	}
	user := deadline.Author{By: "ada", Time: dayZero}
	for step := range strings.FieldsSeq(". " + steps) {
		user.Time = user.Time.Add(time.Second)
		if step == "." {
			decision := lifecycle.Evaluate(item, nil, user.Time)
			item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: user.Time}, decision).Status
			continue
		}
		item.Generation++
		verb, number, _ := strings.Cut(step, ":")
		days, _ := strconv.Atoi(number)
		at := apiutil.Timestamp(dayZero.AddDate(0, 0, days))
		switch verb {
		case "renew":
			deadline.Renew(item, at, user)
		case "move":
			deadline.Reschedule(item, at, user.Time)
		case "complete":
			deadline.Complete(item, deadline.CurrentDueTime(item), user)
		case "snooze":
			deadline.SetSnooze(item, at)
		case "sync":
			item.Spec.DueTime = at
		case "undate":
			item.Spec.DueTime = nil
		case "activate":
			item.Spec.State = v1alpha1.StateActive
		case "cancel":
			item.Spec.State = v1alpha1.StateCancelled
		case "older-manager":
			item.Status.Conditions = nil
		default:
			t.Fatalf("unknown step %s", step)
		}
	}
	return item
}

func formatDay(at *metav1.Time) string {
	if at == nil {
		return "none"
	}
	return strconv.Itoa(int(at.Sub(dayZero) / (24 * time.Hour)))
}

func TestSnoozeChangesNeitherTheDueTimeNorTheState(t *testing.T) {
	t.Parallel()
	now := dayZero.Add(time.Hour)
	for steps, want := range map[string]string{
		"":                   "Missed Manifest due 0 alerts 0",
		"snooze:7":           "Missed Manifest due 0 alerts 7",
		"move:9 snooze:7":    "Upcoming Moved due 9 alerts 9",
		"snooze:7 renew:5":   "Upcoming Renewed due 5 alerts 5",
		"undate snooze:7":    "Undated Manifest due none alerts none",
		"snooze:7 complete":  "Completed Manifest due 0 alerts 0",
		"complete sync:365":  "Upcoming Manifest due 365 alerts 365",
		"renew:365 complete": "Completed Moved due 365 alerts 365",
		"cancel":             "Cancelled Manifest due 0 alerts 0",
	} {
		d := deadline.Of(applySteps(t, steps))
		got := string(d.StateAt(now)) + " " + string(d.Origin) + " due " + formatDay(d.Due) + " alerts " + formatDay(d.AlertTime)
		if got != want {
			t.Errorf("%q: got %q, want %q", steps, got, want)
		}
	}
}

func TestDroppedDueTimeIsNamedInACondition(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]string{
		"renew:365 . sync:2":                     "365, then the default",
		"renew:365 sync:2":                       "365, then the default",
		"renew:365 . sync:2 . sync:3":            "365, then the default",
		"renew:365 . sync:2 . older-manager":     "365, then the default",
		"renew:365 . sync:360":                   "365",
		"renew:365 . sync:730":                   "365",
		"renew:365 . undate":                     "365",
		"renew:365 . sync:-1 . sync:400":         "365",
		"sync:20 . move:5 . sync:21":             "5",
		"move:9 . sync:20 . sync:0":              "9",
		"complete . sync:9 . move:0 . sync:20":   "0",
		"move:9 . complete . sync:365":           "none",
		"move:9 . complete . sync:5":             "none",
		"renew:365 . sync:-1":                    "none",
		"renew:365 . sync:365":                   "none",
		"sync:20 . move:15 . sync:15 . sync:380": "none",
		"renew:365 . sync:2 . sync:365":          "none",
		"renew:365 . sync:365 . sync:730":        "none",
		"renew:365 . sync:2 . move:2":            "none",
		"renew:365 . sync:2 . renew:365":         "none",
		"renew:365 . sync:2 . sync:0 . sync:365": "none",
	} {
		item := applySteps(t, steps+" . .")
		dropped := deadline.Of(item).Dropped
		got := formatDay(dropped)
		if deadline.FindDroppedRenewal(item) != nil {
			got += ", then the default"
		}
		if got != want {
			t.Errorf("%q: the dropped day is %q, want %q", steps, got, want)
		}
		condition := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDueTimeDropped)
		isNamed := condition != nil && strings.Contains(condition.Message, apiutil.FormatTimestamp(dropped))
		if isNamed != (dropped != nil) {
			t.Errorf("%q: got the condition %+v, want one only if it names a dropped time", steps, condition)
		}
	}
}

func TestCompletionThatAManifestRevertedIsReported(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]bool{"complete activate": true, "complete": false, "renew:365 activate": false} {
		if got := deadline.Of(applySteps(t, steps)).Reverted != nil; got != want {
			t.Errorf("%q: reverted is %t, want %t", steps, got, want)
		}
	}
}

func TestDroppedDueTimeConditionHasACompleteCommand(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]string{
		"move:9 . sync:20":   "reschedule contract --to 2027-01-19T09:00:00Z`; to confirm the current due time",
		"renew:365 . sync:2": "complete contract --next 2028-01-10T09:00:00Z`; to confirm the current due time",
	} {
		condition := meta.FindStatusCondition(applySteps(t, steps+" .").Status.Conditions, v1alpha1.ConditionDueTimeDropped)
		if condition == nil || !strings.Contains(condition.Message, want) {
			t.Errorf("%q: got the condition %+v, want one with %q", steps, condition, want)
		}
	}
}

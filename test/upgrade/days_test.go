// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPreviousReleaseNotifiesOfWholeDaysAtTheSameTimes(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	env.Provider("accepting", nil)
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old})
	create := func(name, zone string, dueIn time.Duration) {
		env.Item(name, wrappers.Notify("accepting"), wrappers.DueIn(dueIn), func(item *v1alpha1.WorkItem) {
			item.Spec.AllDay = true
			item.Spec.TimeZone = zone
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
			item.Spec.Escalations = []v1alpha1.EscalationStep{{After: metav1.Duration{Duration: time.Hour}, Notify: item.Spec.Notify}}
		})
	}
	// Each item is just after one of its times, or shortly before one.
	create("quiet", "Pacific/Kiritimati", 24*time.Hour+20*time.Minute)
	create("reminded", "Pacific/Pago_Pago", 24*time.Hour)
	create("not-yet-due", "Australia/Sydney", 20*time.Minute)
	create("due", "Australia/Sydney", 0)
	create("misspelled", "Australia/Sidney", 0)
	create("escalated", "Australia/Sydney", -time.Hour)
	env.EventuallyItem("quiet", "Open", framework.Later, isInPhase(v1alpha1.PhaseOpen))
	for name, transition := range map[string]v1alpha1.Transition{
		"reminded": v1alpha1.TransitionReminder, "not-yet-due": v1alpha1.TransitionReminder, "due": v1alpha1.TransitionOverdue,
		"misspelled": v1alpha1.TransitionOverdue, "escalated": v1alpha1.TransitionEscalated,
	} {
		env.AwaitIntent(name, "accepting", transition, v1alpha1.NotificationSent)
	}
	before := env.Items()

	env.StartProcessWith(launch.Options{Name: "current", Proxy: current})
	env.EventuallyItem("misspelled", "reports its zone", framework.Later, func(item *v1alpha1.WorkItem) bool {
		degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
		return degraded != nil && degraded.Reason == v1alpha1.ReasonTimeZoneUnknown
	})
	checkOnlyItemsAreRewritten(t, env, old, current)
	for _, was := range before {
		if got := env.GetItem(was.Name).Status.Notifications; len(got) != len(was.Status.Notifications) {
			t.Errorf("%s has the notifications %+v, want only those of the previous release", was.Name, got)
		}
	}
	if item := env.GetItem("quiet"); !item.Spec.AllDay || len(item.Status.Notifications) > 0 {
		t.Errorf("want an all-day item without notifications, got %+v", item)
	}
}

// The fifth release imports a day as a time.
func TestImportGainsWholeDaysWithoutNotifying(t *testing.T) {
	t.Parallel()
	skipOlderReleases(t, fifthRelease)
	env := framework.New(t)
	env.Provider("accepting", nil)
	file := filepath.Join(t.TempDir(), "sydney.csv")
	soon := time.Now().AddDate(0, 0, 10).Format(time.DateOnly)
	if err := os.WriteFile(file, []byte("Title,Due\nMissed,2024-01-15\nSoon,"+soon+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	runReleased := newReleasedPlugin(t, fifthRelease, env.Kubeconfig(), env.Namespace)
	runReleased("import", file, "--yes", "--notify", "accepting", "--remind", "30d", "--time-zone", "Australia/Sydney")
	env.StartManager()
	before := []*v1alpha1.WorkItem{
		env.AwaitReported("missed", v1alpha1.NotificationSent, 1), env.AwaitReported("soon", v1alpha1.NotificationSent, 1),
	}

	newCurrentPlugin(env, clock.RealClock{})("import", file, "--yes")
	for _, was := range before {
		env.EventuallyItem(was.Name, "is reconciled as a day in Sydney", framework.Later, func(item *v1alpha1.WorkItem) bool {
			return item.Spec.AllDay && item.Spec.TimeZone == "Australia/Sydney" && item.Status.ObservedGeneration == item.Generation
		})
		is := env.GetItem(was.Name)
		if !is.Spec.DueTime.Equal(was.Spec.DueTime) || len(is.Status.Notifications) != 1 || is.Status.ReminderCatchUpTime != nil {
			t.Errorf("want the due time %s and no new notification, got %+v", was.Spec.DueTime, is)
		}
	}
}

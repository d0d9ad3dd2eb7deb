// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	day = 24 * time.Hour
	// mainSource is the recorded source that has an item in every state.
	mainSource = "expiries"
	// adopter is the new name of a renamed schedule, and of a renamed source.
	adopter = "renamed"
	// editedTitle is the title that a user gave to an item of mainSource.
	editedTitle = "Edited by a user"
)

func (r *recorder) createSchedule(name string, spec v1alpha1.WorkItemScheduleSpec) {
	r.T.Helper()
	spec.Template.Spec.Title = cmp.Or(spec.Template.Spec.Title, "Review "+name) // Equal schedules would share their items.
	if spec.Template.Spec.Notify == nil {
		spec.Template.Spec.Notify = wrappers.Targets([]string{"plain"})
	}
	r.Create(&v1alpha1.WorkItemSchedule{Namespace: r.Namespace, Name: name, Spec: spec})
}

// missDueTimes creates a schedule and lets two of its due times pass. No manager may run yet.
func (r *recorder) missDueTimes() {
	r.T.Helper()
	first := time.Now().UTC().Add(70 * time.Second).Truncate(time.Minute)
	if first.Minute() == 59 { // One cron expression can only name both if they are in the same hour.
		first = first.Add(time.Minute)
	}
	second := first.Add(time.Minute)
	r.createSchedule("missed", v1alpha1.WorkItemScheduleSpec{Schedule: first.Format("4,") + second.Format("4 15 2 1 *")})
	time.Sleep(time.Until(second)) // The clock of a released binary cannot be set.
}

// recordSchedules creates schedules in each state, with open, overdue, completed and deleted items.
func (r *recorder) recordSchedules() {
	r.T.Helper()
	yearly := time.Now().Add(3 * day).Format("0 9 2 1 *")
	r.createSchedule("waiting", v1alpha1.WorkItemScheduleSpec{Schedule: yearly})
	r.createSchedule("run-early", v1alpha1.WorkItemScheduleSpec{Schedule: yearly})
	r.createSchedule("suspended", v1alpha1.WorkItemScheduleSpec{Schedule: yearly, Suspend: true})
	r.createSchedule("invalid", v1alpha1.WorkItemScheduleSpec{Schedule: yearly})
	r.awaitCondition(v1alpha1.KindWorkItemSchedule, "invalid", v1alpha1.ReasonReconciled)
	framework.Change(r.Env, &v1alpha1.WorkItemSchedule{}, "invalid", func(s *v1alpha1.WorkItemSchedule) { s.Spec.Schedule = "0 25 * * *" })
	r.createSchedule("interval", v1alpha1.WorkItemScheduleSpec{
		Recurrence: &v1alpha1.Recurrence{Every: "90d", Start: time.Now().Add(3*day).Format(time.DateOnly) + "T09:00"},
	})
	r.createSchedule("started", v1alpha1.WorkItemScheduleSpec{
		Schedule: yearly, TimeZone: "Europe/Berlin", KeepFinished: "52w",
		Each:     []v1alpha1.ScheduledFor{{Name: "open", Assignee: "ada"}, {Name: "completed"}, {Name: "deleted"}},
		Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Reminders: []v1alpha1.Reminder{{Before: "7d"}}}},
	})
	for name, reason := range map[string]string{
		"waiting": v1alpha1.ReasonReconciled, "started": v1alpha1.ReasonReconciled, "suspended": v1alpha1.ReasonSuspended,
		"invalid": v1alpha1.ReasonScheduleInvalid, "missed": v1alpha1.ConditionMissedTimes,
	} {
		r.awaitCondition(v1alpha1.KindWorkItemSchedule, name, reason)
	}
	r.runPlugin("schedule", "run-now", "run-early")
	for _, stem := range []string{"missed", "started-open", "started-completed", "started-deleted"} {
		r.AwaitReported(awaitPlannedItem(r.Env, stem), v1alpha1.NotificationSent, 1)
	}
	r.runPlugin("complete", awaitPlannedItem(r.Env, "started-completed"))
	r.deleteObject(r.GetItem(awaitPlannedItem(r.Env, "started-deleted")))
}

// recordDigests leaves one digest that was sent, and one that waits for its provider.
func (r *recorder) recordDigests() {
	r.T.Helper()
	due := time.Now().UTC().Add(70 * time.Second).Truncate(time.Minute)
	for name, provider := range map[string]string{"digest-sent": "plain", "digest-pending": "suspended"} {
		r.createSchedule(name, v1alpha1.WorkItemScheduleSpec{
			Schedule: due.Format("4 15 2 1 *"), Digest: &v1alpha1.Digest{Within: "7d"},
			Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Notify: wrappers.Targets([]string{provider})}},
		})
	}
	time.Sleep(time.Until(due)) // The clock of a released binary cannot be set.
	r.EventuallyItem(awaitPlannedItem(r.Env, "digest-sent"), "Completed", framework.Soon, isInPhase(v1alpha1.PhaseCompleted))
	r.OutboxOf(awaitPlannedItem(r.Env, "digest-pending"), "suspended")
}

// createSource creates a source of the ConfigMaps that are labelled with its name.
func (r *recorder) createSource(name string, changes ...func(*v1alpha1.WorkItemSourceSpec)) *v1alpha1.WorkItemSource {
	r.T.Helper()
	source := &v1alpha1.WorkItemSource{Name: name, Spec: v1alpha1.WorkItemSourceSpec{
		Resource:           v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"},
		Selector:           &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"source": v1alpha1.LabelValue(name)}},
		DueTimeExpression:  "object.metadata.annotations['expires']",
		TitleExpression:    "'Renew ' + object.metadata.name",
		AssigneeExpression: "object.metadata.annotations['owner']",
		Template:           v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Notify: wrappers.Targets([]string{"plain"})}},
	}}
	for _, change := range changes {
		change(&source.Spec)
	}
	r.Create(source)
	return source
}

// recordSourceItems brings an item of mainSource into each state. Each is named after its ConfigMap.
func (r *recorder) recordSourceItems() {
	r.T.Helper()
	date := func(d time.Duration) string { return time.Now().Add(d).UTC().Format(time.RFC3339) }
	createOpen := func(name string) string {
		createConfigMap(r.Env, mainSource, name, date(30*day))
		return awaitPlannedItem(r.Env, name)
	}
	createOverdue := func(name string) string {
		createConfigMap(r.Env, mainSource, name, date(-time.Hour))
		return r.AwaitReported(awaitPlannedItem(r.Env, name), v1alpha1.NotificationSent, 1).Name
	}
	r.createSource(mainSource)
	createOpen("cm-earlier-template-open")
	createOverdue("cm-earlier-template-overdue")
	framework.Change(r.Env, &v1alpha1.WorkItemSource{}, mainSource, func(s *v1alpha1.WorkItemSource) {
		s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{
			Priority: v1alpha1.PriorityHigh, Notify: wrappers.Targets([]string{"tracker"}), Reminders: []v1alpha1.Reminder{{Before: "7d"}},
		}
	})
	awaitSource(r.Env, "has the new template", func(s *v1alpha1.WorkItemSource) bool { return s.Status.ObservedGeneration == s.Generation })

	createOpen("cm-open")
	createOverdue("cm-overdue")
	createConfigMap(r.Env, mainSource, "cm-reminded", time.Now().Add(3*day).Format(time.DateOnly))
	r.AwaitReported(awaitPlannedItem(r.Env, "cm-reminded"), v1alpha1.NotificationSent, 1)
	createConfigMap(r.Env, mainSource, "cm-failing", "soon")
	createConfigMap(r.Env, mainSource, "cm-undated", "")
	r.runPlugin("ack", createOverdue("cm-acknowledged"))
	r.runPlugin("snooze", createOverdue("cm-snoozed"), "--for=1d")
	r.runPlugin("complete", createOverdue("cm-completed"))
	r.runPlugin("cancel", "--yes", createOverdue("cm-cancelled"))
	r.ChangeItem(createOpen("cm-edited"), func(item *v1alpha1.WorkItem) {
		item.Spec.Title, item.Spec.Assignee, item.Spec.Notify = editedTitle, "carol", wrappers.Targets([]string{"accepting"})
	})
	createOverdue("cm-reassigned")
	annotateConfigMap(r.Env, "cm-reassigned", "owner", "bob")
	for _, name := range []string{"cm-moved", "cm-moved-completed"} {
		createOverdue(name)
		annotateConfigMap(r.Env, name, "expires", date(90*day))
	}
	for _, name := range []string{"cm-snoozed", "cm-completed", "cm-cancelled", "cm-moved", "cm-moved-completed"} {
		r.AwaitReported(awaitPlannedItem(r.Env, name), v1alpha1.NotificationSent, 2)
	}
	r.runPlugin("complete", awaitPlannedItem(r.Env, "cm-moved-completed"))

	r.recordWithdrawnItems()

	// The Cleared notifications of these withdrawn items stay undelivered.
	withdrawn := createOverdue("cm-withdrawn")
	createOverdue("cm-deleted")
	r.services.endpoints["tracker"].SetScript(deliverytest.AlwaysStatus(http.StatusBadRequest))
	framework.Change(r.Env, &corev1.ConfigMap{}, "cm-withdrawn", func(cm *corev1.ConfigMap) { delete(cm.Annotations, "expires") })
	r.EventuallyItem(withdrawn, "has a dead letter", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return in.Phase == v1alpha1.NotificationDeadLettered })
	})
	r.suspendProvider("tracker")
	r.deleteObject(&corev1.ConfigMap{Namespace: r.Namespace, Name: "cm-deleted"})
	r.awaitCondition(v1alpha1.KindWorkItemSource, mainSource, v1alpha1.ConditionObjectsFailed)
}

// recordRetainedItem deletes the object of an overdue item, which its source then keeps for reports.
func (r *recorder) recordRetainedItem() {
	r.T.Helper()
	r.createSource("retaining", func(s *v1alpha1.WorkItemSourceSpec) { s.KeepWithdrawn = "100d" })
	createConfigMap(r.Env, "retaining", "cm-retained", formatDateIn(-3*day))
	r.AwaitReported(awaitPlannedItem(r.Env, "cm-retained"), v1alpha1.NotificationSent, 1)
	r.deleteObject(&corev1.ConfigMap{Namespace: r.Namespace, Name: "cm-retained"})
}

// awaitItemsOfDeletedObjects waits until the sources have stopped waiting for a successor, and withdrawn those items.
func (r *recorder) awaitItemsOfDeletedObjects() {
	r.T.Helper()
	const successorWait = 2 * time.Minute
	for _, object := range []string{"cm-retained", "cm-deleted"} {
		r.EventuallyItem(awaitPlannedItem(r.Env, object), "Cancelled", successorWait+framework.Soon, isInPhase(v1alpha1.PhaseCancelled))
	}
}

// recordWithdrawnItems makes mainSource withdraw an item that a user acknowledged, and one that a user edited.
func (r *recorder) recordWithdrawnItems() {
	r.T.Helper()
	createConfigMap(r.Env, mainSource, "cm-withdrawn-acknowledged", time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	acknowledged := awaitPlannedItem(r.Env, "cm-withdrawn-acknowledged")
	r.AwaitReported(acknowledged, v1alpha1.NotificationSent, 1)
	r.actOn(acknowledged, "ack")

	createConfigMap(r.Env, mainSource, "cm-withdrawn-edited", time.Now().Add(30*day).UTC().Format(time.RFC3339))
	edited := awaitPlannedItem(r.Env, "cm-withdrawn-edited")
	editAndAwait(r.Env, edited, func(item *v1alpha1.WorkItem) { item.Spec.Title = editedTitle })

	for object, item := range map[string]string{"cm-withdrawn-acknowledged": acknowledged, "cm-withdrawn-edited": edited} {
		framework.Change(r.Env, &corev1.ConfigMap{}, object, func(cm *corev1.ConfigMap) { delete(cm.Annotations, "expires") })
		r.EventuallyItem(item, "Cancelled", framework.Soon, isInPhase(v1alpha1.PhaseCancelled))
		r.awaitDelivered(item)
	}
}

// recordSourceConditions creates sources in the other states, and the item of a deleted source.
func (r *recorder) recordSourceConditions() {
	r.T.Helper()
	for name, source := range map[string]string{"cm-limited-a": "limited", "cm-limited-b": "limited", "cm-suspended": "suspended", "cm-orphaned": "deleted"} {
		createConfigMap(r.Env, source, name, time.Now().Add(30*day).Format(time.DateOnly))
	}
	r.createSource("limited", func(s *v1alpha1.WorkItemSourceSpec) {
		s.LimitPerNamespace, s.DueAt, s.TimeZone = 1, "09:00", "Europe/Berlin"
	})
	r.createSource("suspended", func(s *v1alpha1.WorkItemSourceSpec) { s.Suspend = true })
	r.createSource("invalid", func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "object." })
	r.createSource("not-installed", func(s *v1alpha1.WorkItemSourceSpec) { s.Resource.Group, s.Resource.Resource = "example.com", "widgets" })
	deleted := r.createSource("deleted")
	awaitPlannedItem(r.Env, "cm-orphaned")
	r.deleteObject(deleted)
	for name, reason := range map[string]string{
		"limited": v1alpha1.ConditionLimitReached, "suspended": v1alpha1.ReasonSuspended,
		"invalid": v1alpha1.ReasonExpressionInvalid, "not-installed": v1alpha1.ReasonKindNotInstalled,
	} {
		r.awaitCondition(v1alpha1.KindWorkItemSource, name, reason)
	}
}

// recordAdoptedItems renames a schedule and a source, each with an item that has notified.
func (r *recorder) recordAdoptedItems() {
	r.T.Helper()
	schedule := v1alpha1.WorkItemScheduleSpec{
		Schedule: time.Now().Add(5 * day).Format("0 9 2 1 *"),
		Template: v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Title: "Audit", Reminders: []v1alpha1.Reminder{{Before: "7d"}}}},
	}
	r.createSchedule("former", schedule)
	scheduled := r.AwaitReported(awaitPlannedItem(r.Env, "former"), v1alpha1.NotificationSent, 1).Name
	r.deleteObject(&v1alpha1.WorkItemSchedule{Namespace: r.Namespace, Name: "former"})
	r.createSchedule(adopter, schedule)

	source := r.createSource("former")
	createConfigMap(r.Env, "former", "cm-adopted", formatDateIn(-3*day))
	tracked := r.AwaitReported(awaitPlannedItem(r.Env, "cm-adopted"), v1alpha1.NotificationSent, 1).Name
	r.deleteObject(source)
	r.Create(&v1alpha1.WorkItemSource{Name: adopter, Spec: source.Spec})

	for name, label := range map[string]string{scheduled: v1alpha1.LabelSchedule, tracked: v1alpha1.LabelSource} {
		r.EventuallyItem(name, "is adopted", framework.Soon, func(item *v1alpha1.WorkItem) bool { return item.Labels[label] == adopter })
	}
}

func (r *recorder) deleteObject(obj client.Object) {
	r.T.Helper()
	if err := r.Client.Delete(r.T.Context(), obj); err != nil {
		r.T.Fatal(err)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// joinDetails joins the non-empty parts with semicolons.
func joinDetails(parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == "" }), "; ")
}

// formatTime formats a time for Fact.Detail.
func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

func (t *builder) itemSource(field string) Source {
	return Source{Kind: v1alpha1.KindWorkItem, Name: t.Item.Name, Field: field}
}

// addItemLifecycle adds the item's creation, due times, user actions and phase.
func (t *builder) addItemLifecycle() {
	item := t.Item
	created := Fact{Time: item.CreationTimestamp, What: Created, Source: t.itemSource("metadata.creationTimestamp")}
	// The title's manager is known to be the creator only if it has not written since.
	if w, ok := snapshot.LastWrite(item, "spec", "title"); ok && w.Time.Equal(item.CreationTimestamp.Time) {
		created.By = w.Manager
	}
	if len(item.Status.PreviousUIDs) > 0 {
		created.Detail = "restored from a backup"
	}
	t.addFact(created)
	t.addEarlierDueTime()
	t.addDueTime()
	t.addSnoozeEnd()
	t.addDroppedDueTime()
	t.addUserActions()
	t.addHistory()
	t.addPhase()
}

// addUserActions adds the snooze and the completion.
func (t *builder) addUserActions() {
	if w, ok := t.findSnoozeWrite(); ok && !t.isSnoozeInHistory() {
		t.addFact(Fact{
			Time: toFactTime(w.Time), What: Snoozed, Source: t.itemSource("spec.snoozedUntil"), By: w.Manager,
			Detail: "until " + formatTime(t.deadline.SnoozeEnd.Time),
		})
	}
	done := deadline.LastCompletion(t.Item)
	if done == nil || done.Time == nil {
		return
	}
	f := Fact{
		Time: *done.Time, What: Done, Source: t.itemSource("spec.completion"), By: done.By,
		Detail: describeNote(done.By, done.LinkUser, done.Note), actionNumber: t.numberInSpec(v1alpha1.ActionCompleted),
	}
	if t.deadline.Previous != nil {
		f.Detail = joinDetails("for the due time "+formatTime(done.DueTime.Time), f.Detail)
	}
	if t.deadline.Reverted != nil {
		f.Detail = joinDetails(snapshot.RevertedCompletionClause, f.Detail)
	}
	t.addFact(f)
}

// findSnoozeWrite returns the write that snoozed the item. ok is false if its time is unknown.
//
// managedFields has one timestamp per manager, covering all fields that it owns or has removed. The timestamp may
// therefore be that of a later write to another field.
func (t *builder) findSnoozeWrite() (w snapshot.Write, ok bool) {
	until := t.deadline.SnoozeEnd
	if until == nil {
		return w, false
	}
	w, ok = snapshot.LastWrite(t.Item, "spec", "snoozedUntil")
	if !ok {
		return w, false
	}
	if t.wasSnoozedWhileOverdue() && isNear(toFactTime(w.Time), *t.Item.Status.TransitionTime) {
		return w, true // The snooze of an overdue item was written just before that transition.
	}
	if w.Time.After(until.Time) {
		return w, false // No snooze is written after its own end.
	}
	for _, field := range w.OtherFields {
		// An active state does not matter, because reactivating an item either ends a snooze or starts one in the same write.
		isActiveState := field == "state" && t.Item.Spec.State == v1alpha1.StateActive
		if !isActiveState {
			return w, false
		}
	}
	return w, true
}

// wasSnoozedWhileOverdue reports whether a snooze returned the item to Open after its due time had passed.
func (t *builder) wasSnoozedWhileOverdue() bool {
	st := &t.Item.Status
	wasOverdue := st.Occurrence > 0
	if st.Phase != v1alpha1.PhaseOpen || !wasOverdue {
		return false
	}
	due := t.deadline.Due
	if due == nil || st.TransitionTime == nil {
		return false
	}
	return !due.After(st.TransitionTime.Time)
}

// describeSpecChange describes who changed a spec field after the item was created, or returns "" if that is unknown. A
// manager that also owns the title may have set both at creation.
func (t *builder) describeSpecChange(field string) string {
	w, ok := snapshot.LastWrite(t.Item, "spec", field)
	if !ok || !w.Time.After(t.Item.CreationTimestamp.Time) || slices.Contains(w.OtherFields, "title") {
		return ""
	}
	return "set by " + w.Manager + " no later than " + formatTime(w.Time)
}

// addPhase adds the current phase unless it is Overdue, which addTransitions covers, and any requested state that the
// controller has not applied yet.
func (t *builder) addPhase() {
	st := &t.Item.Status
	if !t.isStateApplied() {
		t.addFact(Fact{
			Time: toFactTime(snapshot.LastSpecWriteTime(t.Item)), What: FactType(deadline.Wanted(t.Item)), Source: t.itemSource("spec.state"),
			Detail: "requested, not yet applied by the operator",
		})
	}
	if st.TransitionTime == nil || st.Phase == v1alpha1.PhaseOverdue {
		return
	}
	f := Fact{Time: *st.TransitionTime, What: FactType(st.Phase), Source: t.itemSource("status.phase")}
	f.By = t.findStatusWriter("phase", string(st.Phase), f.Time)
	switch {
	case st.Phase != v1alpha1.PhaseOpen:
		f.Detail = "overdue notifications stopped"
		if done := t.deadline.Completion; done == nil || done.Time == nil { // Otherwise the Done fact has the author and time.
			f.Detail = joinDetails(f.Detail, t.describeSpecChange("state"))
		}
	case t.wasSnoozedWhileOverdue():
		f.Detail = "snoozed after the due time"
	case st.Occurrence > 0:
		f.Detail = "open again" // It was reopened, renewed or rescheduled.
	default:
		f.Detail = "first reconciled by the operator"
	}
	t.addFact(f)
}

// findStatusWriter returns the manager of a status field, plus its host if a matching Event still exists; managedFields
// name only the client. If field is empty, only Events are used.
func (t *builder) findStatusWriter(field, reason string, at metav1.Time) string {
	var w snapshot.Write
	if field != "" {
		w, _ = snapshot.LastWrite(t.Item, "status", field)
	}
	for i := range t.Events {
		ev := &t.Events[i]
		if ev.InvolvedObject.UID != t.Item.UID || ev.Reason != reason || !isNear(snapshot.EventTime(ev), at) {
			continue
		}
		host := strings.TrimPrefix(ev.ReportingInstance, ev.ReportingController+"-")
		return cmp.Or(w.Manager, ev.ReportingController) + " on " + host
	}
	return w.Manager
}

// step identifies an Overdue transition (level 0) or an escalation.
type step struct{ occurrence, level int32 }

// isOverdueOrEscalated reports whether a transition starts an occurrence or an escalation step. Other transitions only
// send notifications.
func isOverdueOrEscalated(t v1alpha1.Transition) bool {
	return t == v1alpha1.TransitionOverdue || t == v1alpha1.TransitionEscalated
}

// addTransitions adds the times at which the item became overdue or escalated. The status has those of the current
// occurrence; earlier ones are read from the outboxes.
func (t *builder) addTransitions() {
	st := &t.Item.Status
	seen := map[step][]int64{}
	add := func(s step, at *metav1.Time, source Source) {
		if at == nil || slices.Contains(seen[s], at.Unix()) {
			return
		}
		// An occurrence starts once, but after an edit of the steps, an escalation's number can be used again at another time.
		if s.level == 0 && len(seen[s]) > 0 {
			return
		}
		seen[s] = append(seen[s], at.Unix())
		t.addFact(t.newTransitionFact(s, *at, source))
	}
	if st.Occurrence > 0 {
		add(step{occurrence: st.Occurrence}, st.OccurrenceTime, t.itemSource("status.occurrenceTime"))
	}
	for i := range st.Notifications {
		in := &st.Notifications[i]
		if isOverdueOrEscalated(in.Transition) && in.Reason != v1alpha1.ReasonAlreadyEscalated {
			add(step{in.Occurrence, in.EscalationLevel}, in.TransitionTime, t.itemSource("status.notifications"))
		}
	}
	for i := range t.Outboxes {
		ob := &t.Outboxes[i]
		if ob.Spec.WorkItemRef.UID != t.Item.UID || !isOverdueOrEscalated(ob.Spec.Transition) {
			continue
		}
		at, ok := outbox.TransitionTime(ob)
		if !ok {
			continue
		}
		field := "spec.transitionTime"
		if ob.Spec.TransitionTime == nil {
			field = "spec.payload"
		}
		add(step{ob.Spec.Occurrence, ob.Spec.EscalationLevel}, new(toFactTime(at)), outboxSource(ob, field))
	}
}

func (t *builder) newTransitionFact(s step, at metav1.Time, source Source) Fact {
	st := &t.Item.Status
	f := Fact{
		Time: at, What: FactType(v1alpha1.TransitionOverdue), Source: source,
		Detail: "occurrence " + strconv.Itoa(int(s.occurrence)),
	}
	field := "occurrenceTime"
	if s.level > 0 {
		field = "escalationLevel"
		f.What = FactType(v1alpha1.TransitionEscalated)
		f.Detail += ", step " + strconv.Itoa(int(s.level))
	}
	if s.occurrence != st.Occurrence || (s.level > 0 && s.level != st.EscalationLevel) {
		field = "" // The field has been overwritten since.
	}
	f.By = t.findStatusWriter(field, string(f.What), at)
	if s.level == 0 && s.occurrence == st.Occurrence && st.OverdueTime != nil {
		cause := "the due time"
		if t.wasOverdueAtSnoozeEnd() {
			cause = "the snooze ended"
		}
		if late := at.Sub(st.OverdueTime.Time); late >= time.Second {
			f.Detail += ", recorded " + duration.HumanDuration(late) + " after " + cause
		}
	}
	return f
}

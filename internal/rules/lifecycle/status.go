// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// ReportWithin is how long the end of a notification may wait, so that it is reported in one
// write with others of the same item.
const ReportWithin = time.Second

// Facts is everything that the status of an item depends on.
type Facts struct {
	// Item is the item as it was read.
	Item *v1alpha1.WorkItem
	// Now is the time of the decision.
	Now time.Time
	// Outboxes are the outboxes of the item's intents, by name.
	Outboxes map[string]*v1alpha1.NotificationOutbox
	// AbsentOutboxes has the names of outboxes that the API server does not have.
	AbsentOutboxes map[string]bool
	// MissingProviders has the names of providers that do not exist, or are not shared with the item's namespace.
	MissingProviders map[string]bool
	// CannotReadNamespaces tells that none is, because the operator may not read the labels of namespaces.
	CannotReadNamespaces bool
	// ReportedMissing has the names, sorted, of providers that the item names and that do not exist. It
	// leaves out providers that somebody may be creating right now.
	ReportedMissing []string
	// NameConflicts has the names of outboxes that belong to other objects.
	NameConflicts map[string]bool
	// Providers has the capabilities of the providers that the item or its intents name.
	Providers Providers
	// CreateErrors has the API server's messages about outboxes that it refused to create, by name.
	CreateErrors map[string]string
}

// Plan is the status that an item should have.
type Plan struct {
	// Status is the whole status.
	Status v1alpha1.WorkItemStatus
	// Write tells whether the status has to be written now. The end of a notification may wait
	// until it can be reported together with others.
	Write bool
	// Report tells that the write only says how notifications have ended. It may wait while
	// there is more urgent work.
	Report bool
	// ReportAt is the latest time for the next write; zero if nothing waits.
	ReportAt time.Time
}

// NextStatus returns the status of an item after a decision. For the same facts, the next plan writes
// nothing (I10).
func NextStatus(f Facts, d Decision) Plan {
	current := &f.Item.Status
	if plain := buildStatus(f, d, false); !equality.Semantic.DeepEqual(plain, *current) {
		return Plan{Status: buildStatus(f, d, true), Write: true}
	}
	at, ends := findReportTime(f)
	if !ends {
		return Plan{Status: *current}
	}
	if f.Now.Before(at) {
		return Plan{Status: *current, ReportAt: at}
	}
	return Plan{Status: buildStatus(f, d, true), Write: true, Report: true}
}

// findReportTime is the latest time to report the ends that are not reported yet. That is at once if
// no other notification of the item is open.
func findReportTime(f Facts) (at time.Time, ends bool) {
	open := false
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		ob := f.Outboxes[in.OutboxName]
		phase := PhaseOf(in, ob)
		if IsPending(phase) {
			open = true
		}
		if phase == in.Phase && !intent.IsGivenUp(&f.Item.Status, in, ob) || (IsPending(phase) && IsPending(in.Phase)) {
			continue
		}
		if due := reportDeadline(ob, f.Now); !ends || due.Before(at) {
			at = due
		}
		ends = true
	}
	if ends && !open {
		return f.Now, true
	}
	return at, ends
}

// reportDeadline is the latest time to report what happened to one outbox. Its end is stored in
// whole seconds, and may have been up to a second later. A replay is reported at once, and so
// is an end that is in the future by this clock.
func reportDeadline(ob *v1alpha1.NotificationOutbox, now time.Time) time.Time {
	if ob == nil || ob.Status.FinishedTime == nil || ob.Status.FinishedTime.After(now) {
		return now
	}
	return ob.Status.FinishedTime.Add(time.Second + ReportWithin)
}

// IsPending tells whether a notification has not ended.
func IsPending(phase v1alpha1.NotificationPhase) bool {
	return phase == v1alpha1.NotificationRecorded || phase == v1alpha1.NotificationPending
}

// PhaseOf is the phase of an intent according to its outbox.
func PhaseOf(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) v1alpha1.NotificationPhase {
	switch {
	case ob == nil:
		return in.Phase
	case apiutil.IsFinished(&ob.Status):
		return v1alpha1.NotificationPhase(ob.Status.Phase)
	default:
		return v1alpha1.NotificationPending
	}
}

// IsReopened tells whether an outbox is open although the intent says that it has ended. Either a
// person replayed it, or the outbox comes from a cache that is older than the report.
func IsReopened(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) bool {
	return !IsPending(in.Phase) && IsPending(PhaseOf(in, ob))
}

// buildStatus returns the status after a decision. fold tells whether to update the intents from
// their outboxes.
func buildStatus(f Facts, d Decision, fold bool) v1alpha1.WorkItemStatus {
	st := *f.Item.Status.DeepCopy()
	st.ObservedGeneration = f.Item.Generation
	st.Phase, st.Occurrence, st.EscalationLevel, st.OverdueTime = d.Phase, d.Occurrence, d.Level, d.OverdueTime
	st.NotifyOccurrence, st.CompletedDueTime = d.NotifyOccurrence, completedDueTime(f.Item, d)
	st.ReminderDueTime, st.ReminderStartTime = d.ReminderDueTime, d.ReminderStartTime
	st.AcknowledgedPhase, st.AcknowledgementDigest = d.AcknowledgedPhase, d.AcknowledgementDigest
	if d.Changed {
		st.TransitionTime = &metav1.Time{Time: f.Now.UTC().Truncate(time.Second)}
	}
	for _, fired := range d.Fired {
		if fired.Transition == v1alpha1.TransitionOverdue {
			st.OccurrenceTime = st.TransitionTime
		}
	}
	st.Notifications = buildIntents(f, d, fold)
	setConditions(&st, f, d.IsAcknowledged)
	return st
}

// completedDueTime is the dueTime of a completed item; nil for any other one. It is also nil if
// a version that did not store it has recorded the completion.
func completedDueTime(item *v1alpha1.WorkItem, d Decision) *metav1.Time {
	switch {
	case d.Phase != v1alpha1.PhaseCompleted:
		return nil
	case item.Status.Phase == v1alpha1.PhaseCompleted && item.Status.CompletedDueTime == nil:
		return nil
	}
	return item.Spec.DueTime
}

// buildIntents returns the intents that the status should have: the present ones, and those of the
// transitions that fire now. So both are in the same write (I2).
func buildIntents(f Facts, d Decision, fold bool) []v1alpha1.Intent {
	var out []v1alpha1.Intent
	for _, in := range f.Item.Status.Notifications {
		if fold {
			syncWithOutbox(&in, f.Outboxes[in.OutboxName])
			if intent.IsGivenUp(&v1alpha1.WorkItemStatus{Phase: d.Phase, Occurrence: d.Occurrence}, &in, f.Outboxes[in.OutboxName]) {
				in.Reason = v1alpha1.ReasonGivenUp
			}
		}
		applySuppression(&in, f.Item, d, f.AbsentOutboxes[in.OutboxName])
		out = append(out, in)
	}
	out = appendFired(f, d, out)
	markReplaced(out)
	out = reconcileFollowUps(f, d, out)
	if fold {
		out = prune(f, d, out)
	}
	return out
}

// appendFired returns the intents of a status with those of the transitions that fire now.
func appendFired(f Facts, d Decision, out []v1alpha1.Intent) []v1alpha1.Intent {
	for _, fired := range slices.Concat(d.Fired, d.Added) {
		occurrence := d.Occurrence
		if fired.Transition == v1alpha1.TransitionReminder {
			occurrence++ // The one to come.
		}
		for _, target := range fired.Notify {
			in := intent.New(intent.Identity{
				WorkItemName: f.Item.Name, WorkItemUID: f.Item.UID,
				Transition: fired.Transition, Level: fired.Level, Detail: fired.Detail,
				Occurrence: occurrence, Provider: target.ProviderName,
			}, f.Now)
			// A status that was edited by hand may count an occurrence twice.
			if !slices.ContainsFunc(out, func(o v1alpha1.Intent) bool { return o.OutboxName == in.OutboxName }) {
				out = append(out, in)
			}
		}
	}
	return out
}

// markReplaced sets the reason of reminders and repetitions that a notification of the same write makes
// needless.
func markReplaced(intents []v1alpha1.Intent) {
	for i := range intents {
		if in := &intents[i]; IsPending(in.Phase) && in.Reason == "" && intent.IsReplaced(intents, in) {
			in.Reason = v1alpha1.ReasonOutdated
		}
	}
}

// applySuppression records in an intent why it is suppressed. An intent without an outbox is also superseded or
// revived here. If it has an outbox, the dispatcher does that under its claim.
func applySuppression(in *v1alpha1.Intent, item *v1alpha1.WorkItem, d Decision, isOutboxAbsent bool) {
	if IsPending(in.Phase) && in.Transition != v1alpha1.TransitionCleared {
		// Once a completion is committed, reopening the item does not undo it for past occurrences.
		isWithdrawn := intent.IsTerminalReason(in.Reason) && d.Phase != v1alpha1.PhaseOverdue && in.Occurrence <= d.Occurrence
		if !isWithdrawn {
			in.Reason = intent.Evaluate(intent.Facts{Item: item, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}, in).Reason
		}
		if in.Reason != "" && isOutboxAbsent {
			in.Phase = v1alpha1.NotificationSuperseded
		}
		hideOvertaken(in)
		return
	}
	if isOutboxAbsent && in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.CanRevive(item, in) {
		in.Phase, in.Reason = v1alpha1.NotificationRecorded, ""
	}
}

func syncWithOutbox(in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox) {
	phase := PhaseOf(in, ob)
	if phase == in.Phase {
		return
	}
	withdrawn := IsPending(in.Phase) && IsPending(phase)
	in.Phase = phase
	if withdrawn {
		return
	}
	in.Reason = ""
	if IsPending(phase) {
		return
	}
	for _, c := range ob.Status.Conditions {
		if c.Type == v1alpha1.ConditionDelivered && c.Reason != v1alpha1.ReasonSent {
			in.Reason = c.Reason
		}
	}
}

// FindUnverified returns the intents that NextStatus supersedes or revives if they have no outbox. A cache cannot
// prove that, so the caller asks the API server and sets Facts.AbsentOutboxes.
func FindUnverified(item *v1alpha1.WorkItem, d Decision) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	for i, in := range item.Status.Notifications {
		before := in.Phase
		if applySuppression(&in, item, d, true); in.Phase != before {
			out = append(out, &item.Status.Notifications[i])
		}
	}
	return out
}

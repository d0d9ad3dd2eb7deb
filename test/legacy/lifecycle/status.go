// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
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
	// Hears says how providers hear that the item is not overdue any more, by name.
	Hears map[string]Hearing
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
		withdraw(&in, f.Item, d)
		if reason := needless(f, d, &in); reason != "" {
			in.Phase, in.Reason = v1alpha1.NotificationSuperseded, reason
		} else if f.AbsentOutboxes[in.OutboxName] && ShouldRevive(f.Item, &in) {
			in.Phase, in.Reason = v1alpha1.NotificationRecorded, ""
		}
		out = append(out, in)
	}
	out = appendFired(f, d, out)
	outdate(out)
	out = withAcknowledgements(f, d, withClearings(f, d, out))
	if fold {
		out = forget(f, d, out)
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

// outdate sets the reason of reminders and repetitions that a notification of the same write makes
// needless.
func outdate(intents []v1alpha1.Intent) {
	for i := range intents {
		if in := &intents[i]; IsPending(in.Phase) && in.Reason == "" && intent.IsReplaced(intents, in) {
			in.Reason = v1alpha1.ReasonOutdated
		}
	}
}

// withdraw sets the reason of an open intent that must not be sent any more: the item was
// completed, cancelled, snoozed or acknowledged, or no longer names the provider.
func withdraw(in *v1alpha1.Intent, item *v1alpha1.WorkItem, d Decision) {
	toCome := in.Occurrence > d.Occurrence
	if !IsPending(in.Phase) || in.Transition == v1alpha1.TransitionCleared || intent.IsWithdrawn(in) && d.Phase != v1alpha1.PhaseOverdue && !toCome {
		return
	}
	in.Reason = cmp.Or(intent.TerminalReason(item), intent.WithheldIf(item, in, d.IsAcknowledged))
}

// ShouldRevive tells whether a superseded intent is to be sent after all; see intent.CanRevive. If
// it has an outbox, the dispatcher opens that again.
func ShouldRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	return in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.CanRevive(item, in)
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

// needless returns the reason why an open intent without an outbox does not need one any more;
// empty if it does. If an intent has an outbox, the dispatcher ends that, under its claim.
func needless(f Facts, d Decision, in *v1alpha1.Intent) string {
	if !IsPending(in.Phase) || !f.AbsentOutboxes[in.OutboxName] || in.Transition == v1alpha1.TransitionCleared {
		return ""
	}
	if in.Reason == "" && d.Occurrence-in.Occurrence >= intent.MaxOccurrencesBehind {
		return v1alpha1.ReasonOvertaken
	}
	return in.Reason // Set by withdraw.
}

// Unneeded returns the open intents that should get no outbox any more, and the superseded ones
// that are to be sent after all. The caller has to find out whether they have an outbox.
func Unneeded(item *v1alpha1.WorkItem, d Decision) []*v1alpha1.Intent {
	var out []*v1alpha1.Intent
	for i := range item.Status.Notifications {
		in := item.Status.Notifications[i]
		withdraw(&in, item, d)
		everywhere := Facts{AbsentOutboxes: map[string]bool{in.OutboxName: true}}
		if needless(everywhere, d, &in) != "" || ShouldRevive(item, &in) {
			out = append(out, &item.Status.Notifications[i])
		}
	}
	return out
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
)

// quietMargin is how long before a quiet period a reminder is sent that would otherwise arrive too late.
const quietMargin = time.Hour

// maxResends bounds the status if two tools keep undoing each other's edits.
const maxResends = 8

// reminder is an entry of spec.reminders for the current due time.
type reminder struct {
	lead datetime.LeadTime
	// before is the length of lead for this due time, and at is that long before it.
	before  time.Duration
	at      time.Time
	targets []v1alpha1.NotifyTarget
}

// applyReminders fires the reminders that are due. A reminder that intent.Evaluate suppresses or delays is not
// recorded, so it can still fire later.
func applyReminders(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) {
	if len(item.Spec.Reminders) == 0 {
		return
	}
	st := &item.Status
	d.ReminderDueTime = st.ReminderDueTime
	d.ReminderStartTime = st.ReminderStartTime
	d.ReminderPreviousDueTime = st.ReminderPreviousDueTime

	due := intent.ReminderDueTime(item)
	if due == nil || !IsActive(item) {
		return
	}
	hasMoved := st.ReminderDueTime != nil && !due.Equal(st.ReminderDueTime)
	if hasMoved {
		d.ReminderStartTime = apiutil.Timestamp(now)
		d.ReminderPreviousDueTime = st.ReminderDueTime
	}
	d.ReminderDueTime = due
	if d.Phase != v1alpha1.PhaseOpen {
		return
	}
	fired := findDueReminders(d, item, providers, now)
	d.Fired = append(d.Fired, fired...)
	resendReminders(d, item, providers, now)
}

// findDueReminders returns at most one reminder per provider, and schedules a check for the later ones. Of the
// reminders whose time has passed, only the one closest to the due time fires.
func findDueReminders(d *Decision, item *v1alpha1.WorkItem, providers Providers, now time.Time) (fired []Firing) {
	facts := intent.Facts{Item: item, Now: now, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	var notBefore time.Time
	remindedDue, latest := intent.LatestReminders(item.Status.Notifications)
	if len(latest) > 0 && remindedDue.Equal(apiutil.TimeOf(d.ReminderPreviousDueTime)) {
		// The latest reminders name the due time from before the move, so the write that commits the move may add a Cleared
		// for them. That would also refer to a new reminder in the same write, which therefore waits for a second.
		notBefore = apiutil.TimeOf(d.ReminderStartTime).Add(time.Second)
	}

	isChosen := map[string]bool{}
	for _, r := range listReminders(item, d.ReminderDueTime.Time) {
		firing := Firing{Transition: v1alpha1.TransitionReminder}
		resend := 0
		for _, target := range r.targets {
			name := target.ProviderName
			if isChosen[name] {
				continue
			}
			number, isNeeded := findResendNumber(item, d, r, name)
			if !isNeeded {
				continue
			}
			planned := r.planTime(providers[name].Quiet, now)
			if isSkippedByMove(item, d, r, name, planned) {
				continue
			}
			if at := datetime.Later(planned, notBefore); now.Before(at) {
				d.checkAgainAt(at)
				continue
			}

			isChosen[name] = true
			resend = max(resend, number)
			firing.Detail = intent.ResentReminderDetail(r.before, d.ReminderDueTime.Time, resend)
			in := firing.newIntent(item, *d, target, now)
			result := intent.Evaluate(facts, &in)
			d.checkAgainAt(result.Until)
			if result.Action == intent.Send {
				firing.Notify = append(firing.Notify, target)
			}
		}
		if len(firing.Notify) > 0 {
			fired = append(fired, firing)
		}
		if !now.Before(r.at) {
			break // The remaining reminders are earlier ones, which this one replaces.
		}
		d.checkAgainAt(r.at)
	}
	return fired
}

// listReminders returns the reminders of an item, the one closest to the due time first.
func listReminders(item *v1alpha1.WorkItem, due time.Time) []reminder {
	var out []reminder
	for i := range item.Spec.Reminders {
		spec := &item.Spec.Reminders[i]
		lead, err := datetime.ParseLeadTime(spec.Before)
		if err != nil { // Validation rejects such a period.
			continue
		}
		before := lead.Before(due)
		r := reminder{lead: lead, before: before, at: due.Add(-before), targets: intent.ReminderTargets(item, spec)}
		// In some months, 1mo and 30d are the same reminder.
		if same := slices.IndexFunc(out, func(other reminder) bool { return other.before == r.before }); same >= 0 {
			out[same].targets = slices.Concat(out[same].targets, r.targets)
		} else {
			out = append(out, r)
		}
	}
	slices.SortStableFunc(out, func(a, b reminder) int { return cmp.Compare(a.before, b.before) })
	return out
}

// HasOnlyPassedReminders reports whether an item has reminders, and all their times have passed.
func HasOnlyPassedReminders(item *v1alpha1.WorkItem, now time.Time) bool {
	all := listReminders(item, apiutil.TimeOf(item.CurrentDueTime()))
	return len(all) > 0 && !all[0].at.After(now)
}

// planTime returns when a reminder fires for a provider. If quiet hours would delay it until the due time or later, that
// is shortly before they start, unless they have started already.
func (r reminder) planTime(quiet *v1alpha1.QuietHours, now time.Time) time.Time {
	hours, _ := quiethours.Parse(quiet) // The provider's status reports invalid quiet hours.
	until, isQuiet := hours.At(r.at)
	if !isQuiet {
		return r.at
	}
	due := r.at.Add(r.before)
	neverEnds := until.IsZero()
	if !neverEnds && until.Before(due) {
		return r.at // The dispatcher delays it, and it still arrives in time.
	}
	start := hours.FindStart(r.at, now)
	if !start.After(now) {
		return r.at
	}
	early := start.Add(-quietMargin)
	if until, isQuiet := hours.At(early); isQuiet {
		return until // The gap between two quiet periods is shorter than the margin.
	}
	return early
}

// wasReminded reports whether a provider needs no reminder, because one for the same due time is recorded with this
// lead time or a shorter one. A reminder to another provider counts too, so that a provider that is added later gets no
// reminder whose time has passed. There are two exceptions:
//   - A reminder that fired early because of quiet hours counts only for its own provider.
//   - So do all reminders if an edit has dropped one before it was sent, for example by correcting a provider's name.
func wasReminded(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string) bool {
	_, latest := intent.LatestReminders(item.Status.Notifications)
	var hasFiredForOthers, wasDropped bool
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		before, due, isReminder := intent.ParseReminder(in)
		if !isReminder {
			continue
		}
		if due.Unix() != d.ReminderDueTime.Unix() || before > r.before {
			continue
		}
		if isPresumedUnsent(in) && !intent.IsTargeted(item, in) && slices.Contains(latest, in) {
			wasDropped = true
			continue
		}
		if in.ProviderName == provider {
			return true
		}
		firedEarly := in.TransitionTime != nil && in.TransitionTime.Time.Before(due.Add(-before))
		if !firedEarly {
			hasFiredForOthers = true
		}
	}
	return hasFiredForOthers && !wasDropped
}

// isPresumedUnsent is intent.WasNeverSent, but ignores that a notification may have been sent after a backup: a second
// reminder does less harm than none. One that has had an outbox since the restore is GivenUp, and so still counts as sent.
func isPresumedUnsent(in *v1alpha1.Intent) bool {
	unrestored := *in
	unrestored.PreviousKey = ""
	return intent.WasNeverSent(&unrestored)
}

// isSkippedByMove reports whether a reminder is skipped because its planned time had passed when the due time moved.
// A user who postpones an item needs no reminder at once. A due time that moves earlier gets one, unless the provider
// was last reminded of a similar time: one that differs by less than the time that is left. A drifting due time
// therefore repeats a reminder only when the remaining time has halved.
func isSkippedByMove(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string, planned time.Time) bool {
	moved := apiutil.TimeOf(d.ReminderStartTime)
	if moved.IsZero() || planned.After(moved) {
		return false
	}
	due := d.ReminderDueTime
	isPostponed := !due.Before(d.ReminderPreviousDueTime)
	if isPostponed && !r.at.After(moved) {
		return true
	}
	remindedDue, latest := intent.LatestReminders(item.Status.Notifications)
	drift := due.Sub(remindedDue).Abs()
	remaining := due.Sub(moved)
	if drift >= remaining {
		return false
	}
	return slices.ContainsFunc(latest, func(in *v1alpha1.Intent) bool {
		if in.ProviderName != provider {
			return false
		}
		wasAttempted := !intent.IsPending(in.Phase) && in.Phase != v1alpha1.NotificationSuperseded
		if !wasAttempted || isWithdrawn(item, d, in) {
			return false
		}
		before, _, _ := intent.ParseReminder(in)
		return before <= r.lead.Before(remindedDue)
	})
}

// isWithdrawn reports whether a Cleared has left the recipients of a reminder with a wrong due time, or with none. Only the
// Cleared for the latest move names the current due time.
func isWithdrawn(item *v1alpha1.WorkItem, d *Decision, in *v1alpha1.Intent) bool {
	_, due, _ := intent.ParseReminder(in)
	isForPreviousDueTime := due.Equal(apiutil.TimeOf(d.ReminderPreviousDueTime))
	return intent.HasClearing(item.Status.Notifications, in.OutboxName, func(cleared *v1alpha1.Intent) bool {
		isForLatestMove := isForPreviousDueTime && !cleared.TransitionTime.Before(d.ReminderStartTime)
		return !isForLatestMove
	})
}

// findResendNumber reports whether a provider needs a reminder: because it has not had it, in which case the number is 0,
// or because its last one was withdrawn.
func findResendNumber(item *v1alpha1.WorkItem, d *Decision, r reminder, provider string) (number int, isNeeded bool) {
	if !wasReminded(item, d, r, provider) {
		return 0, true
	}
	isLastWithdrawn := false
	for _, in := range item.Status.Notifications {
		if in.Transition != v1alpha1.TransitionReminder || in.Occurrence <= d.Occurrence {
			continue
		}
		number = max(number, intent.ResendNumber(in.IdempotencyKey)+1)
		if in.ProviderName == provider {
			isLastWithdrawn = intent.IsCleared(item.Status.Notifications, &in) && isWithdrawn(item, d, &in)
		}
	}
	if number > maxResends {
		return number, false
	}
	return number, isLastWithdrawn && isEdited(item)
}

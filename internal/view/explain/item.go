// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/quiethours"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// explainItem returns the finding for the item itself.
func (e explainer) explainItem() Finding {
	item := e.Item
	if item.DeletionTimestamp != nil {
		return Finding{
			State:   Deleting,
			Why:     "The item is being deleted and is waiting for these finalizers: " + strings.Join(item.Finalizers, ", ") + ".",
			Next:    "No more notifications are sent.",
			Do:      "Wait for the controllers that own the finalizers to remove them.",
			Command: e.kubectlCommand("get " + workItemsResource + " " + item.Name + " -o yaml"),
		}
	}
	if until := apiutil.RestoreDeadline(item, item.Status.ObservedGeneration); e.Now.Before(until) {
		return Finding{
			State: AwaitingRestore,
			Why:   "The restore " + item.Labels[v1alpha1.LabelRestoreName] + " created the item, and has not written its status yet.",
			Next:  "The operator waits for the status until " + e.formatTime(until) + ". Without one, it treats the item as new.",
		}.withTime(until)
	}
	decision := lifecycle.Evaluate(item, nil, e.Now)
	if e.needsReconciliation(decision) || snapshot.IsOperatorLate(item, e.Now) {
		return e.explainUnreconciled()
	}
	if apiutil.IsDigest(item) && item.Status.Phase != v1alpha1.PhaseOpen {
		return e.explainDigest()
	}
	switch item.Status.Phase {
	case v1alpha1.PhaseOpen:
		finding := e.addEndedAcknowledgement(e.explainOpen(decision.IsAcknowledged))
		return e.addDeletedObject(finding)
	case v1alpha1.PhaseOverdue:
		finding := e.addEndedAcknowledgement(e.explainOverdue(decision.IsAcknowledged))
		return e.addDeletedObject(finding)
	case v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled:
	}
	if intent.IsWithdrawnBySource(item) {
		return e.explainWithdrawn()
	}
	return Finding{
		State: State(item.Status.Phase),
		Why:   "The item is " + strings.ToLower(string(item.Status.Phase)) + ", so no more overdue notifications are sent.",
		Next:  "Nothing.", Do: "If this was a mistake, reopen the item and snooze it for a day.", Command: e.reopenCommand(),
	}
}

// needsReconciliation reports whether the item's status is behind its spec or the time.
func (e explainer) needsReconciliation(decision lifecycle.Decision) bool {
	return decision.HasChanged || e.Item.Status.ObservedGeneration != e.Item.Generation || intent.IsRestored(e.Item)
}

// explainUnreconciled returns the finding for an item that is waiting to be reconciled. It already reports misspelled
// provider names.
func (e explainer) explainUnreconciled() Finding {
	finding := e.explainAwaitingOperator("The item has been waiting to be reconciled", e.unreconciledSince())
	finding = e.preferRejectedWrite(finding, e.Item, workItemsResource)
	finding.Why += " " + e.describeDeadline()
	if !deadline.Of(e.Item).IsActive() {
		return finding
	}
	hinted := e.addMissingProviderHints(finding, e.Item.Settings().Notify, e.Item.Settings().Escalations)
	if finding.Do != "" {
		// What stops the operator is the more urgent problem.
		hinted.Do = finding.Do
		hinted.Command = finding.Command
	}
	return hinted
}

// unreconciledSince returns when the item began to need reconciliation: at the last spec change, or at the first
// time-based transition after it.
func (e explainer) unreconciledSince() time.Time {
	restoreDeadline := apiutil.RestoreDeadline(e.Item, e.Item.Status.ObservedGeneration)
	written := datetime.Later(snapshot.LastSpecWriteTime(e.Item), restoreDeadline)
	atWrite := lifecycle.Evaluate(e.Item, nil, written)
	wasWriteReconciled := e.Item.Status.ObservedGeneration == e.Item.Generation && !atWrite.HasChanged
	if wasWriteReconciled && !atWrite.NextCheck.IsZero() {
		return atWrite.NextCheck
	}
	return written
}

// explainOpen returns the finding for an item that is undated, not yet due or snoozed.
func (e explainer) explainOpen(isAcknowledged bool) Finding {
	d := deadline.Of(e.Item)
	if d.Due == nil {
		finding := Finding{State: NoDueTime, Why: e.describeDeadline(), Next: "Nothing."}
		finding = e.addMissingProviderHints(finding, e.Item.Settings().Notify, e.Item.Settings().Escalations)
		finding.Do = "Set a due time. Snoozing the item sets one."
		finding.Command = e.snoozeCommand()
		return finding
	}
	finding := Finding{
		State: NotDue,
		Why:   e.describeDeadline(),
		Do:    "Complete the item when the work is done.", Command: e.completeCommand(),
	}
	next := lifecycle.NextNotification(e.Item, e.capabilities(), e.Now)
	at := next.At
	when := "at that time"
	if next.Transition == v1alpha1.TransitionReminder {
		finding.Next = "The next reminder is at " + e.formatTime(at) + "; " + e.describeTargets(next.Notify, at) + ". "
		when = "at its due time"
	}
	if d.IsSnoozedAt(e.Now) {
		finding.State = Snoozed
		finding.Do = "Complete the item when the work is done, or reopen it to end the snooze."
		when = "at its due time"
	}
	if d.IsSnoozedPastDue() {
		when = "when the snooze ends"
	}
	finding.Next += "The item becomes overdue " + when + "; " + e.describeTargets(e.Item.Settings().Notify, d.AlertTime.Time) + "." +
		describeEscalations(e.Item.Settings().Escalations)
	if isAcknowledged {
		finding.State = State(v1alpha1.ConditionAcknowledged)
		finding.Why += " " + e.describeAcknowledgement() + ", so reminders are paused."
	}
	targets := slices.Clone(e.Item.Settings().Notify)
	for _, reminder := range e.Item.Settings().Reminders {
		targets = append(targets, reminder.Notify...)
	}
	return e.addMissingProviderHints(finding, targets, e.Item.Settings().Escalations).withTime(at)
}

// describeAcknowledgement describes who acknowledged the item, until when and with which note.
func (e explainer) describeAcknowledgement() string {
	ack := e.Item.Spec.Acknowledgement
	text := "It was acknowledged by " + cmp.Or(ack.By, "an unknown user")
	if until := e.Item.AcknowledgedUntil(); until != nil {
		text += " until " + e.formatTime(until.Time)
	}
	if ack.Note != "" {
		text += " (" + ack.Note + ")"
	}
	return text
}

// addEndedAcknowledgement explains why an acknowledgement that is still in the spec has no effect after a reassignment.
func (e explainer) addEndedAcknowledgement(finding Finding) Finding {
	if ack := e.Item.Spec.Acknowledgement; ack != nil && e.Item.Status.EndedAcknowledgementDigest != "" {
		finding.Why += " The acknowledgement by " + cmp.Or(ack.By, "an unknown user") + " ended when the item was reassigned."
	}
	return finding
}

// describeEscalations lists the delay and the providers of each escalation step.
func describeEscalations(escalations []v1alpha1.EscalationStep) string {
	var text strings.Builder
	for _, step := range escalations {
		after := "Escalates immediately"
		if step.After.Duration > 0 {
			after = "Escalates after " + datetime.FormatPeriod(step.After.Duration)
		}
		text.WriteString(" " + after + " to " + joinTargets(step.Notify) + ".")
	}
	return text.String()
}

// addMissingProviderHints adds the missing providers among notify and steps to a finding, so that the user can fix the
// names before the notifications are due.
func (e explainer) addMissingProviderHints(finding Finding, notify []v1alpha1.NotifyTarget, steps []v1alpha1.EscalationStep) Finding {
	all := slices.Clone(notify)
	for _, step := range steps {
		all = append(all, step.Notify...)
	}
	for i, name := range e.listMissingProviders(all) {
		hint := e.explainMissingProvider(name)
		finding.Why += " " + hint.Why
		if i == 0 {
			finding.Do = hint.Do
			finding.Command = hint.Command
		}
	}
	return finding
}

// listMissingProviders returns the distinct names of the targets' providers that are known to be missing. Providers
// that could not be read are not reported.
func (e explainer) listMissingProviders(targets []v1alpha1.NotifyTarget) []string {
	var names []string
	for _, target := range targets {
		if e.isProviderMissing(target.ProviderName) && !slices.Contains(names, target.ProviderName) {
			names = append(names, target.ProviderName)
		}
	}
	return names
}

// explainOverdue returns the finding for an overdue item. Its notifications have their own findings.
func (e explainer) explainOverdue(isAcknowledged bool) Finding {
	st := &e.Item.Status
	d := deadline.Of(e.Item)
	missed := "it " + e.describeDue(d.Due.Time)
	if d.IsSnoozedPastDue() {
		missed += ", and its snooze ended at " + e.formatTime(d.SnoozeEnd.Time)
	}
	finding := Finding{
		State: State(v1alpha1.PhaseOverdue),
		Why:   "The item is overdue for the " + formatOrdinal(st.Occurrence) + " time: " + missed + ".",
		Next:  "No escalation steps remain.", Do: "Complete or snooze the item.", Command: e.completeCommand(),
	}
	if deadline.CalendarOf(e.Item).IsDueToday(d.Due.Time, e.Now) {
		finding.Why = "The work is still on time: " + missed + "."
	}
	if len(st.Notifications) == 0 {
		finding.Why += " It has no providers to notify."
	}
	if len(e.Item.Settings().Escalations) == 0 {
		finding.Next = "No more notifications are scheduled."
	}
	if isAcknowledged {
		finding.State = State(v1alpha1.ConditionAcknowledged)
		finding.Do = "Complete the item when the work is done."
		finding.Why += " " + e.describeAcknowledgement() + ", so repeats and escalations are paused."
	}
	upcoming := slices.Collect(lifecycle.Forecast(e.Item, e.capabilities(), e.Now))
	if len(upcoming) == 0 {
		return finding
	}
	if text := e.describeUpcoming(upcoming); text != "" {
		finding.Next = text
	}
	remainingSteps := e.Item.Settings().Escalations[len(intent.FiredSteps(e.Item)):]
	return e.addMissingProviderHints(finding, nil, remainingSteps).withTime(upcoming[0].At)
}

// describeUpcoming describes the next repeat and the next escalation, in order.
func (e explainer) describeUpcoming(upcoming []lifecycle.Upcoming) string {
	var sentences []string
	hasEscalated := false
	for _, next := range upcoming {
		switch {
		case next.Transition == v1alpha1.TransitionRepeated:
			sentences = append(sentences, e.describeRepeat(next))
		case next.Transition == v1alpha1.TransitionEscalated && !hasEscalated:
			hasEscalated = true
			targets := e.describeTargets(next.Notify, next.At)
			sentences = append(sentences, "The next escalation is at "+e.formatTime(next.At)+"; "+targets+".")
		}
	}
	return strings.Join(sentences, " ")
}

func (e explainer) describeRepeat(next lifecycle.Upcoming) string {
	when := "The next repeat is at " + e.formatTime(next.At)
	if every := e.Item.Settings().RepeatEvery; every != "" {
		when += ", then every " + every
	}
	if next.Cause == v1alpha1.RepeatAcknowledgementEnded {
		when = "The acknowledgement expires at " + e.formatTime(next.At)
	}
	return when + "; " + e.describeTargets(next.Notify, next.At) + "."
}

func (e explainer) capabilities() lifecycle.Providers {
	return lifecycle.NewProviders(lifecycle.ProviderNames(e.Item), e.Provider)
}

// describeTargets describes which providers are notified at the given time, which are delayed by quiet hours and which
// are missing.
func (e explainer) describeTargets(targets []v1alpha1.NotifyTarget, at time.Time) string {
	if len(targets) == 0 {
		return "no providers are configured for this notification"
	}
	var names, clauses []string
	for _, target := range targets {
		if delayed := e.describeQuietHoursDelay(target.ProviderName, at); delayed != "" {
			clauses = append(clauses, delayed)
		} else {
			names = append(names, target.ProviderName)
		}
	}
	if len(names) > 0 {
		now := strings.Join(names, ", ") + " will be notified"
		if missing := e.listMissingProviders(targets); len(missing) > 0 {
			now += " (missing providers: " + strings.Join(missing, ", ") + ")"
		}
		clauses = slices.Insert(clauses, 0, now)
	}
	return strings.Join(clauses, "; ")
}

// describeQuietHoursDelay describes the delay for a provider that is in quiet hours at the given time, or returns "" if
// it is not. The notification may be sent later than the end of the quiet hours, because escalation steps keep their
// spacing.
func (e explainer) describeQuietHoursDelay(name string, at time.Time) string {
	p := e.Provider(name)
	if p == nil {
		return ""
	}
	hours, _ := quiethours.Parse(p.Spec.Quiet) // The provider's status reports invalid quiet hours.
	switch until, isQuiet := hours.At(at); {
	case !isQuiet:
		return ""
	case until.IsZero():
		return name + " will not be notified, because its quiet hours never end"
	default:
		return name + " will be notified after its quiet hours, which end at " + e.formatTime(until)
	}
}

func formatOrdinal(n int32) string {
	if words := []string{"first", "second", "third"}; n >= 1 && n <= 3 {
		return words[n-1]
	}
	suffix := "th"
	lastDigit := n % 10
	isTeen := n%100/10 == 1
	if lastDigit >= 1 && lastDigit <= 3 && !isTeen {
		suffix = []string{"st", "nd", "rd"}[lastDigit-1]
	}
	return strconv.Itoa(int(n)) + suffix
}

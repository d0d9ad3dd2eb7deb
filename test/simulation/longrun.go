// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

const longItemName = "contract"

// message is a notification that users can act on.
type message struct {
	link string
	due  time.Time
}

// longRun is the state of a long sequence: one item over months or years. Only the tracker ever fails.
type longRun struct {
	*world

	setup    longItem
	journal  oracle.Journal
	messages []message
	// lastCompletion is nil until a user has tried to complete the item.
	lastCompletion *request
}

// runLongPlan runs a long sequence on a fake clock and judges it.
func runLongPlan(t *testing.T, setup longItem, plan []longStep) result {
	t.Helper()
	l := &longRun{setup: setup}
	history, err := simulate(t, func(ctx context.Context, w *world) error {
		l.world = w
		return l.run(ctx, plan)
	})
	l.journal.History = history
	r := result{err: err, listEvents: l.listEvents, layout: time.RFC3339}
	if err == nil {
		r.Report, r.err = oracle.JudgeJournal(l.journal)
	}
	return r
}

func (l *longRun) start(ctx context.Context) error {
	time.Sleep(time.Until(l.setup.created))
	l.random = rand.New(rand.NewPCG(0, 0))
	return errors.Join(l.createProviders(), l.startReplicas(ctx), l.createItem(ctx))
}

func (l *longRun) run(ctx context.Context, plan []longStep) error {
	if err := l.start(ctx); err != nil {
		return err
	}
	for _, s := range plan {
		if err := l.runStep(ctx, s); err != nil {
			return err
		}
	}
	// Whatever is still open must be notified in the end.
	return errors.Join(l.repairTracker(ctx), l.pass(ctx, deadline.DueAt(l.readItem()).Add(time.Hour)))
}

// runStep repairs the tracker before any wait, because a failing notification would not be retried for days.
func (l *longRun) runStep(ctx context.Context, s longStep) error {
	if s.kind == awaitMessage || s.kind == approachDueTime {
		if err := l.repairTracker(ctx); err != nil {
			return err
		}
	}
	if s.trackerFault != "" {
		if err := l.applyToProvider(step{kind: s.trackerFault, provider: oracle.Tracker}); err != nil {
			return err
		}
	}
	if err := l.applyLong(ctx, s); err != nil || s.wait == 0 {
		return err
	}
	return errors.Join(l.repairTracker(ctx), l.pass(ctx, time.Now().Add(s.wait)))
}

// repairTracker ends the tracker's fault, if there is one, and lets the manager catch up.
func (l *longRun) repairTracker(ctx context.Context) error {
	if tracker := l.receivers[oracle.Tracker]; tracker == nil || tracker.fault == "" {
		return nil
	}
	err := l.applyToProvider(step{kind: oracle.Repair, provider: oracle.Tracker})
	end := time.Now().Add(oracle.Grace + oracle.Lag)
	for err == nil && time.Now().Before(end) {
		err = l.settle(ctx)
	}
	return err
}

func (l *longRun) createProviders() error {
	if l.setup.tracker != "" {
		if err := l.addTracker(l.setup.tracker); err != nil {
			return err
		}
	}
	chat := newProvider(oracle.Chat)
	// A follow-up would end the thread after every move, whether or not the deadline continues.
	chat.Spec.OnEnd = v1alpha1.EndIgnore
	// A thread lasts only as long as the outbox of its first message.
	chat.Spec.TTLAfterFinished.Duration = 3650 * day
	return errors.Join(l.store.create(newProvider(oracle.Hook)), l.store.create(newSecret(chat)), l.store.create(chat))
}

func (l *longRun) createItem(ctx context.Context) error {
	policy := oracle.Policy{Notify: []string{oracle.Hook}}
	if l.setup.hasChat {
		policy.Notify = append(policy.Notify, oracle.Chat)
	}
	item := newItem(oracle.Action{Subject: longItemName, Time: l.setup.due, Policy: policy})
	details := []string{"create", "due " + formatTimestamp(l.setup.due)}
	for _, lead := range l.setup.reminders {
		before := fmt.Sprintf("%dd", lead/day)
		item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: before})
		details = append(details, "reminder "+before)
	}
	text := strings.Join(details, ", ")
	if l.setup.months > 0 {
		item.Spec.Renewal = &v1alpha1.Renewal{Every: fmt.Sprintf("%dmo", l.setup.months), From: l.setup.from}
		text += fmt.Sprintf(", renewal every %s from %s", item.Spec.Renewal.Every, l.setup.from)
	}
	if l.setup.zone != nil {
		item.Spec.TimeZone = l.setup.zone.String()
		item.Spec.AllDay = l.setup.isAllDay
		text += fmt.Sprintf(", in %s, all day: %t", l.setup.zone, l.setup.isAllDay)
	}
	l.journal.Zone = l.setup.zone
	if l.setup.isAllDay {
		l.journal.DayZone = l.setup.zone
	}
	l.journal.RenewalMonths = l.setup.months
	l.journal.Reminders = l.setup.reminders
	if err := l.store.create(l.withTracker(item)); err != nil {
		return err
	}
	return l.commit(ctx, oracle.Entry{Kind: oracle.Create, Date: l.setup.due, Text: text}, item)
}

func (l *longRun) applyLong(ctx context.Context, s longStep) error {
	item := l.readItem()
	switch s.kind { //nolint:exhaustive // The other steps are requests of a user.
	case correctManifest:
		return l.syncManifest(ctx, item.Spec.DueTime.Add(s.shift))
	case syncRenewed:
		return l.syncManifest(ctx, deadline.CurrentDueTime(item).Time)
	case oracle.Reschedule:
		return l.syncManifest(ctx, item.Spec.DueTime.Add(s.period))
	case patchState:
		return l.patchState(ctx, item)
	case awaitMessage:
		return l.pass(ctx, l.findNextEvent(time.Now().AddDate(2, 0, 0)))
	case approachDueTime:
		return l.pass(ctx, deadline.CurrentDueTime(item).Add(-s.period))
	case oracle.Look:
		return l.look(ctx, s)
	case repeatCompletion:
		if l.lastCompletion == nil {
			return nil
		}
		repeated := *l.lastCompletion
		repeated.IsRepeat = true
		repeated.user.name = s.user.name
		return l.act(ctx, repeated, false)
	}
	return l.act(ctx, l.newRequest(s), s.shouldCompare)
}

func (l *longRun) syncManifest(ctx context.Context, due time.Time) error {
	item := l.readItem()
	if due.Equal(item.Spec.DueTime.Time) {
		return nil
	}
	item.Spec.DueTime = toTimestamp(due)
	command := oracle.Command{Kind: oracle.Reschedule, Date: due}
	return l.commit(ctx, oracle.Entry{Command: command, Text: "sync manifest with dueTime " + formatTimestamp(due)}, item)
}

func (l *longRun) patchState(ctx context.Context, item *v1alpha1.WorkItem) error {
	if !isActive(item) {
		return nil
	}
	item.Spec.State = v1alpha1.StateCompleted
	command := oracle.Command{Kind: oracle.Complete, Via: oracle.Patch, IsFinal: true}
	return l.commit(ctx, oracle.Entry{Command: command, Text: "patch state: Completed"}, item)
}

// commit stores the spec of edited, lets the manager react, and adds the entry to the journal.
func (l *longRun) commit(ctx context.Context, e oracle.Entry, edited *v1alpha1.WorkItem) error {
	e.At = time.Now().Truncate(time.Second)
	item := l.readItem()
	e.Before = describeItem(item)
	item.Spec = edited.Spec
	err := errors.Join(l.store.update(item, false), l.settle(ctx))
	e.After = describeItem(l.readItem())
	l.journal.Entries = append(l.journal.Entries, e)
	return err
}

func (l *longRun) readItem() *v1alpha1.WorkItem { return l.store.objects.findItem(longItemName) }

func describeItem(item *v1alpha1.WorkItem) oracle.ItemState {
	s := oracle.ItemState{Due: deadline.CurrentDueTime(item).UTC(), State: string(deadline.Wanted(item))}
	if until := deadline.SnoozeEnd(item); until != nil {
		s.SnoozedUntil = until.UTC()
	}
	for _, c := range item.Status.Conditions {
		if c.Status != metav1.ConditionTrue {
			continue
		}
		if c.Type == v1alpha1.ConditionDegraded {
			s.Problem = c.Reason
		}
		if c.Type == v1alpha1.ConditionDueTimeDropped {
			s.DroppedWarning = c.Message
		}
		if c.Type == v1alpha1.ConditionMisleading && c.Reason == v1alpha1.ReasonDueTimeCompleted {
			s.IgnoredWarning = c.Message
		}
	}
	return s
}

// pass lets time pass until end. The manager runs only when something can happen, because its hourly reconciles would
// take most of the run time.
func (l *longRun) pass(ctx context.Context, end time.Time) error {
	for time.Now().Before(end) {
		time.Sleep(time.Until(l.findNextEvent(end)))
		if err := l.settle(ctx); err != nil {
			return err
		}
	}
	return nil
}

// findNextEvent returns the next reminder, due time or end of a silence, or limit if that is earlier.
func (l *longRun) findNextEvent(limit time.Time) time.Time {
	item := l.readItem()
	due := deadline.CurrentDueTime(item).Time
	times := []time.Time{limit, due, describeItem(item).SnoozedUntil}
	for _, lead := range l.setup.reminders {
		times = append(times, due.Add(-lead))
	}
	for _, e := range l.journal.Entries {
		times = append(times, l.journal.HalfwayTime(e))
	}
	if planned := item.Status.ReminderCatchUpTime; planned != nil {
		times = append(times, planned.Time) // A reopening can plan one too.
	}
	if planned := item.Status.DayEndTime; planned != nil {
		times = append(times, planned.Time)
	}
	if ack := item.Spec.Acknowledgement; ack != nil && ack.Until != nil {
		times = append(times, ack.Until.Time)
	}
	times = slices.DeleteFunc(times, func(at time.Time) bool { return !at.After(time.Now()) })
	return slices.MinFunc(times, time.Time.Compare)
}

// settle runs the manager until the next full minute, and collects the messages that it has sent.
func (l *longRun) settle(ctx context.Context) error {
	start := time.Now().Truncate(time.Minute)
	end := start.Add(time.Minute)
	hasEventAtEnd := l.findNextEvent(end.Add(time.Second)).Equal(end)
	if err := l.runUntil(ctx, end, nil); err != nil {
		return err
	}
	item := l.readItem()
	for _, in := range item.Status.Notifications {
		grant, hasLink := signedlink.GrantForIntent(item, &in)
		if hasLink && !intent.IsFollowUp(in.Transition) && in.ProviderName == oracle.Hook && !in.TransitionTime.Time.Before(start) {
			link := grant.Sign([]byte(grant.UnsignedURL("http://answers.invalid")), linkKeys)
			l.messages = append(l.messages, message{link: string(link), due: deadline.CurrentDueTime(item).UTC()})
		}
	}
	if hasEventAtEnd {
		return l.settle(ctx) // The next action would otherwise come before the manager's reaction to that event.
	}
	return nil
}

// findMessage returns an earlier message, or the first one if age is too large. It is empty if there is none.
func (l *longRun) findMessage(age int) message {
	if len(l.messages) == 0 {
		return message{}
	}
	return l.messages[max(0, len(l.messages)-1-age)]
}

func (l *longRun) listEvents() []event {
	out := listActions(l.journal.Actions)
	for _, e := range l.journal.Entries {
		out = append(out, event{e.At, e.String()})
	}
	return append(out, listRequests(l.journal.History)...)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"pgregory.net/rapid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// fataler is the part of testing.T and rapid.T that a world needs.
type fataler interface {
	Helper()
	Fatalf(format string, args ...any)
}

// world simulates an API server with one item, its outboxes and its providers, and the controllers that reconcile them.
type world struct {
	// tickets counts the created tickets, and ticketLog describes each request for one.
	tickets      int
	ticketLog    []string
	now          time.Time
	item         *v1alpha1.WorkItem
	outboxes     map[string]*v1alpha1.NotificationOutbox
	providers    map[string]bool
	recorded     map[string]bool
	collected    map[string]bool
	reportAt     time.Time
	capabilities lifecycle.Providers
	// isDown is true if no provider is reachable. incidents are the open incidents at the pager.
	isDown    bool
	incidents map[string]bool
	specs     map[string]*v1alpha1.NotificationProvider
	// urlChanges counts how often the tracker has got another URL.
	urlChanges       int
	abandonedTickets map[string]bool
	// unconfirmedTickets is lifecycle.Facts.UnconfirmedTickets.
	unconfirmedTickets map[string]bool
}

func newWorld(obj *v1alpha1.WorkItem, providers ...string) *world {
	w := &world{
		now: noon, item: obj, outboxes: map[string]*v1alpha1.NotificationOutbox{}, providers: map[string]bool{},
		recorded: map[string]bool{}, collected: map[string]bool{}, incidents: map[string]bool{}, specs: map[string]*v1alpha1.NotificationProvider{},
	}
	for _, p := range providers {
		w.providers[p] = true
	}
	return w
}

func (w *world) facts(d lifecycle.Decision) lifecycle.Facts {
	f := lifecycle.Facts{
		Item: w.item, Now: w.now, Outboxes: map[string]*v1alpha1.NotificationOutbox{},
		AbsentOutboxes: map[string]bool{}, MissingProviders: map[string]bool{}, Providers: w.knownCapabilities(),
		MayUpdateTicket: func(string, string) bool { return true }, AbandonedTickets: w.abandonedTickets,
		UnconfirmedTickets: w.unconfirmedTickets,
	}
	for _, name := range lifecycle.ProviderNames(w.item) {
		if !w.providers[name] {
			f.MissingProviders[name] = true
		}
	}
	for _, in := range w.item.Status.Notifications {
		if ob := w.outboxes[in.OutboxName]; ob != nil {
			f.Outboxes[in.OutboxName] = ob
		}
		if !w.providers[in.ProviderName] {
			f.MissingProviders[in.ProviderName] = true
		}
	}
	for _, in := range lifecycle.FindUnverified(w.item, d) {
		f.AbsentOutboxes[in.OutboxName] = w.outboxes[in.OutboxName] == nil
	}
	return f
}

// knownCapabilities omits a missing provider that has no outbox, because the controller cannot know its type.
func (w *world) knownCapabilities() lifecycle.Providers {
	known := maps.Clone(w.capabilities)
	maps.DeleteFunc(known, func(name string, _ intent.Capabilities) bool {
		hasOutbox := slices.ContainsFunc(w.item.Status.Notifications, func(in v1alpha1.Intent) bool {
			return in.ProviderName == name && w.outboxes[in.OutboxName] != nil
		})
		return !w.providers[name] && !hasOutbox
	})
	return known
}

// reconcile simulates one reconcile: it commits a transition, creates outboxes and reports results.
func (w *world) reconcile(t fataler) {
	t.Helper()
	d := w.decide()
	if d.IsUrgent(w.item) {
		plan := lifecycle.NextStatus(w.facts(d), d)
		if !plan.ShouldWrite {
			t.Fatalf("a transition to %s is not written", d.Phase)
		}
		w.commit(t, plan.Status, d)
		d = w.decide()
	}
	if d.IsUrgent(w.item) {
		t.Fatalf("I10: a second decision at the same time changes again: %+v", d)
	}
	w.createOutboxes(t)
	plan := lifecycle.NextStatus(w.facts(d), d)
	if plan.ShouldWrite {
		w.commit(t, plan.Status, d)
		d = w.decide()
	} else if !equality.Semantic.DeepEqual(plan.Status, w.item.Status) {
		t.Fatalf("a plan without a write has a different status:\n%s", cmp.Diff(w.item.Status, plan.Status))
	}
	w.reportAt = plan.ReportAt
	if again := lifecycle.NextStatus(w.facts(d), d); again.ShouldWrite {
		t.Fatalf("I10: a second reconcile at the same time writes:\n%s", cmp.Diff(w.item.Status, again.Status))
	}
}

func (w *world) decide() lifecycle.Decision {
	item := lifecycle.WithUnreportedDeliveries(w.item, w.outboxes)
	return lifecycle.Evaluate(item, w.capabilities, w.now)
}

func (w *world) createOutboxes(t fataler) {
	f := w.facts(w.decide())
	for _, in := range w.item.Status.Notifications {
		if !intent.IsPending(in.Phase) || w.outboxes[in.OutboxName] != nil || !w.providers[in.ProviderName] || intent.IsSuppressed(w.item, &in) || lifecycle.IsBlockedByTrigger(f, &in) {
			continue
		}
		if w.collected[in.OutboxName] {
			t.Fatalf("I9: outbox %s is recreated after it was collected", in.OutboxName)
		}
		w.outboxes[in.OutboxName] = wrappers.Desired(w.item, &in, w.provider(in.ProviderName))
	}
}

// commit writes a status and checks the invariants of every write.
func (w *world) commit(t fataler, st v1alpha1.WorkItemStatus, d lifecycle.Decision) {
	t.Helper()
	before := w.item.Status
	w.checkOccurrence(t, before, st, d)
	after := map[string]v1alpha1.Intent{}
	for _, in := range st.Notifications {
		if _, twice := after[in.OutboxName]; twice {
			t.Fatalf("two intents have the name %s", in.OutboxName)
		}
		after[in.OutboxName] = in
		isRestored := !intent.IsPending(in.Phase) && slices.Contains(st.PreviousUIDs, intent.UIDOfKey(in.IdempotencyKey))
		if id := intent.IdentityIn(w.item, &in); !isRestored && (id.Name() != in.OutboxName || id.Key() != in.IdempotencyKey) {
			t.Fatalf("I3: intent %s/%s does not match %+v", in.OutboxName, in.IdempotencyKey, id)
		}
	}
	old := map[string]bool{}
	for _, in := range before.Notifications {
		old[in.OutboxName] = true
		if _, stays := after[in.OutboxName]; !stays {
			w.checkPruned(t, in, st)
		}
	}
	fresh := 0
	for name, in := range after {
		if old[name] {
			continue
		}
		if !intent.IsFollowUp(in.Transition) {
			fresh++
		}
		if w.recorded[name] {
			t.Fatalf("(occurrence %d, %s, level %d, %s) is recorded twice", in.Occurrence, in.Transition, in.EscalationLevel, in.ProviderName)
		}
		w.recorded[name] = true
	}
	want := len(d.Replacements) + len(d.KeptEscalations)
	for _, fired := range slices.Concat(d.Fired, d.Added) {
		want += len(fired.Notify)
	}
	if fresh != want {
		t.Fatalf("I2: %d intents are recorded for transitions with %d targets", fresh, want)
	}
	if len(st.Conditions) < 3 || st.ObservedGeneration != w.item.Generation {
		t.Fatalf("incomplete status: %+v", st)
	}
	w.item = w.item.DeepCopy()
	w.item.Status = *st.DeepCopy()
	w.replaceDropped(t, before)
}

// replaceDropped commits what can fire only after a write has recorded that a notification will not be sent: a reminder in
// place of a superseded one, or a repeat in place of a step that was given up.
func (w *world) replaceDropped(t fataler, before v1alpha1.WorkItemStatus) {
	t.Helper()
	d := w.decide()
	if len(d.Fired) == 0 {
		return
	}
	for _, in := range w.item.Status.Notifications {
		was := before.Notification(in.OutboxName)
		if was == nil || was.Phase == in.Phase || in.Phase != v1alpha1.NotificationSuperseded {
			continue
		}
		isDroppedReminder := in.Transition == v1alpha1.TransitionReminder && d.Phase == v1alpha1.PhaseOpen
		if isDroppedReminder || repeatsGivenUpStep(d, in) {
			w.commit(t, lifecycle.NextStatus(w.facts(d), d).Status, d)
			return
		}
	}
}

// repeatsGivenUpStep reports whether a decision fires nothing but the repeat that replaces a step.
func repeatsGivenUpStep(d lifecycle.Decision, step v1alpha1.Intent) bool {
	if !intent.IsStep(step.Transition) || step.Reason != v1alpha1.ReasonGivenUp || len(d.Fired) != 1 {
		return false
	}
	repeat := d.Fired[0]
	target := v1alpha1.NotifyTarget{ProviderName: step.ProviderName}
	return repeat.Cause == v1alpha1.RepeatAcknowledgementEnded && slices.Contains(repeat.Notify, target)
}

// checkOccurrence verifies that one occurrence starts each time the item becomes overdue, including when it misses a
// due time that was set while it was overdue.
func (w *world) checkOccurrence(t fataler, before, after v1alpha1.WorkItemStatus, d lifecycle.Decision) {
	t.Helper()
	want := before.Occurrence
	if after.Phase == v1alpha1.PhaseOverdue {
		missedAgain := before.OccurrenceTime != nil && deadline.DueAt(w.item).After(before.OccurrenceTime.Time)
		if before.Phase != v1alpha1.PhaseOverdue || missedAgain {
			want++
		}
		if after.OverdueTime == nil || after.OccurrenceTime == nil || after.OccurrenceTime.After(w.now) {
			t.Fatalf("invalid occurrenceTime %s or overdueTime %s", after.OccurrenceTime, after.OverdueTime)
		}
	}
	if after.Occurrence != want {
		t.Fatalf("I1: %s -> %s: occurrence %d -> %d, want %d", before.Phase, after.Phase, before.Occurrence, after.Occurrence, want)
	}
	began := slices.ContainsFunc(d.Fired, func(f lifecycle.Firing) bool { return f.Transition == v1alpha1.TransitionOverdue })
	if began != (after.Occurrence > before.Occurrence) {
		t.Fatalf("I1: occurrence %d -> %d, and Overdue fires: %t", before.Occurrence, after.Occurrence, began)
	}
	if after.Occurrence == before.Occurrence && after.EscalationLevel < before.EscalationLevel && after.ObservedGeneration == before.ObservedGeneration {
		t.Fatalf("the level decreased from %d to %d without an edit", before.EscalationLevel, after.EscalationLevel)
	}
}

// checkPruned verifies that an intent is pruned only after its result was reported.
func (w *world) checkPruned(t fataler, in v1alpha1.Intent, after v1alpha1.WorkItemStatus) {
	t.Helper()
	bounded := in.Transition != v1alpha1.TransitionOverdue && in.Transition != v1alpha1.TransitionEscalated
	if intent.IsPending(in.Phase) || (in.Occurrence >= after.Occurrence && !bounded) {
		t.Fatalf("I9: %s is pruned as %s in occurrence %d, the current one is %d", in.OutboxName, in.Phase, in.Occurrence, after.Occurrence)
	}
	if ob := w.outboxes[in.OutboxName]; ob != nil && string(ob.Status.Phase) != string(in.Phase) {
		t.Fatalf("I9: %s is pruned as %s, but its outbox is %s", in.OutboxName, in.Phase, ob.Status.Phase)
	}
}

// finish finishes an outbox as the dispatcher does.
func (w *world) finish(name string, phase v1alpha1.OutboxPhase) {
	ob := w.outboxes[name].DeepCopy()
	ob.Status.Phase = phase
	ob.Status.FinishedTime = metaTime(w.now.Truncate(time.Second))
	w.outboxes[name] = ob
}

// collect deletes the outboxes that the dispatcher would eventually delete.
func (w *world) collect() {
	for name, ob := range w.outboxes {
		f := outbox.Facts{Outbox: ob, Item: w.item, Provider: w.provider(ob.Spec.ProviderName), IsItemLive: true, Now: w.now.Add(2 * outbox.DefaultTTL)}
		if apiutil.IsFinished(&ob.Status) && outbox.Decide(f).Action == outbox.Collect {
			delete(w.outboxes, name)
			w.collected[name] = !wasNeverAttempted(ob)
		}
	}
}

// wasNeverAttempted reports whether an outbox was superseded for a reversible reason before any attempt. It may be recreated
// after it is collected.
func wasNeverAttempted(ob *v1alpha1.NotificationOutbox) bool {
	c := meta.FindStatusCondition(ob.Status.Conditions, v1alpha1.ConditionDelivered)
	return ob.Status.Attempts == 0 && c != nil && intent.IsReversible(c.Reason)
}

// dispatch supersedes and revives outboxes as the dispatcher would.
func (w *world) dispatch() {
	for _, name := range slices.Sorted(maps.Keys(w.outboxes)) {
		ob := w.outboxes[name].DeepCopy()
		f := outbox.Facts{Outbox: ob, Item: w.item, IsItemLive: true, Now: w.now}
		if d := outbox.Decide(f); d.Action == outbox.Revive {
			ob.Status = outbox.RecordRevival(ob, w.now)
		} else if d.Action == outbox.Finish && d.Phase == v1alpha1.OutboxSuperseded {
			ob.Status = outbox.RecordFinish(ob, nil, nil, d, w.now)
		}
		w.outboxes[name] = ob
	}
}

var terminalPhases = []v1alpha1.OutboxPhase{v1alpha1.OutboxSent, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, v1alpha1.OutboxSuperseded}

func genSteps(t *rapid.T) []v1alpha1.EscalationStep {
	var out []v1alpha1.EscalationStep
	after := time.Duration(0)
	for i := range rapid.IntRange(0, 4).Draw(t, "steps") {
		if i > 0 || rapid.Bool().Draw(t, "later") {
			after += time.Duration(rapid.IntRange(1, 90).Draw(t, "minutes")) * time.Minute
		}
		out = append(out, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: after}, Notify: genTargets(t, 1)})
	}
	return out
}

func genTargets(t *rapid.T, least int) []v1alpha1.NotifyTarget {
	return targets(rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"p0", "p1", "p2", "never"}), least, 3, rapid.ID[string]).Draw(t, "targets")...)
}

// For any user actions, delivery results, delays and missed reconciles, every write satisfies the invariants in commit.
func TestItemInvariantsUnderRandomEvents(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(wrappers.MakeWorkItem("renew", "ops").Obj(), "p0", "p1")
		w.capabilities = lifecycle.Providers{"p0": pagerCapabilities, "p1": chatCapabilities}
		w.item.Spec.Notify = genTargets(t, 0)
		w.item.Spec.Escalations = genSteps(t)
		w.item.Spec.RepeatEvery = rapid.SampledFrom([]string{"", "5m", "1h"}).Draw(t, "repeat")
		t.Repeat(map[string]func(*rapid.T){
			"reconcile": func(t *rapid.T) { w.reconcile(t) },
			"minutes":   func(t *rapid.T) { w.now = w.now.Add(time.Duration(rapid.IntRange(1, 120).Draw(t, "m")) * time.Minute) },
			"milliseconds": func(t *rapid.T) {
				w.now = w.now.Add(time.Duration(rapid.IntRange(1, 1200).Draw(t, "ms")) * time.Millisecond)
			},
			"due time moves": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.DueTime = metaTime(w.now.Add(time.Duration(rapid.IntRange(-180, 180).Draw(t, "m")) * time.Minute).Truncate(time.Second))
			},
			"due time is removed": func(*rapid.T) {
				w.item.Generation++
				w.item.Spec.DueTime = nil
			},
			"snooze": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.SnoozedUntil = metaTime(w.now.Add(time.Duration(rapid.IntRange(-60, 180).Draw(t, "m")) * time.Minute).Truncate(time.Second))
			},
			"snooze ends": func(*rapid.T) {
				w.item.Generation++
				w.item.Spec.SnoozedUntil = nil
			},
			"state": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.State = rapid.SampledFrom([]v1alpha1.WorkItemState{v1alpha1.StateActive, v1alpha1.StateCompleted, v1alpha1.StateCancelled}).Draw(t, "state")
			},
			"active": func(*rapid.T) {
				w.item.Generation++
				w.item.Spec.State = v1alpha1.StateActive
			},
			"reminders": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.Reminders = nil
				for _, before := range rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"3h", "90m", "30m", "1m"}), 0, 3, rapid.ID[string]).Draw(t, "before") {
					w.item.Spec.Reminders = append(w.item.Spec.Reminders, v1alpha1.Reminder{Before: before, Notify: genTargets(t, 0)})
				}
			},
			"acknowledge": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
					By: "ada", Occurrence: max(1, w.item.Status.Occurrence+rapid.Int32Range(0, 1).Draw(t, "ahead")),
					Phase: rapid.SampledFrom([]v1alpha1.WorkItemPhase{"", v1alpha1.PhaseOpen, v1alpha1.PhaseOverdue}).Draw(t, "seen"),
				}
				if rapid.Bool().Draw(t, "expires") {
					w.item.Spec.Acknowledgement.Until = metaTime(w.now.Add(time.Hour).Truncate(time.Second))
				}
			},
			"targets change": func(t *rapid.T) {
				w.item.Generation++
				w.item.Spec.Notify, w.item.Spec.Escalations = genTargets(t, 0), genSteps(t)
			},
			"provider": func(t *rapid.T) {
				p := rapid.SampledFrom([]string{"p0", "p1", "p2"}).Draw(t, "provider")
				w.providers[p] = !w.providers[p]
			},
			"dispatch": func(*rapid.T) { w.dispatch() },
			"collect":  func(*rapid.T) { w.collect() },
			"finish": func(t *rapid.T) {
				var open []string
				for _, name := range slices.Sorted(maps.Keys(w.outboxes)) {
					if !apiutil.IsFinished(&w.outboxes[name].Status) {
						open = append(open, name)
					}
				}
				if len(open) == 0 {
					t.Skip("no pending outbox")
				}
				w.finish(rapid.SampledFrom(open).Draw(t, "outbox"), rapid.SampledFrom(terminalPhases).Draw(t, "phase"))
			},
			"replay": func(t *rapid.T) {
				var held []string
				for _, name := range slices.Sorted(maps.Keys(w.outboxes)) {
					if phase := w.outboxes[name].Status.Phase; phase == v1alpha1.OutboxHeld || phase == v1alpha1.OutboxDeadLettered {
						held = append(held, name)
					}
				}
				if len(held) == 0 {
					t.Skip("nothing to replay")
				}
				ob := w.outboxes[rapid.SampledFrom(held).Draw(t, "outbox")].DeepCopy()
				ob.Status = v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxPending, Attempts: 1}
				w.outboxes[ob.Name] = ob
			},
		})
	})
}

func TestI10_ReminderMovesBetweenMissingProviders(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(time.Minute)).Notify("typo").Obj())
	w.item.Spec.Reminders = []v1alpha1.Reminder{{Before: "3h"}}
	w.reconcile(t)
	w.item.Generation++
	w.item.Spec.Reminders[0].Notify = targets("another-typo")
	w.reconcile(t)
	ready := meta.FindStatusCondition(w.item.Status.Conditions, v1alpha1.ConditionReady)
	if ready.Reason != v1alpha1.ReasonProviderNotFound {
		t.Errorf("got the reason %s for Ready, want ProviderNotFound", ready.Reason)
	}
}

func TestI10_RevivalRecordsIncidentKey(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon).Escalate(0, "pager").Obj())
	w.capabilities = lifecycle.Providers{"pager": pagerCapabilities}
	w.reconcile(t)
	w.item.Generation++
	w.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1}
	w.reconcile(t)
	if in := w.item.Status.Notifications[0]; in.Phase != v1alpha1.NotificationSuperseded || in.IncidentKey != "" {
		t.Fatalf("got %+v, want a superseded intent without an incident key while the provider is missing", in)
	}

	w.providers["pager"] = true
	w.item.Generation++
	w.item.Spec.Acknowledgement = nil
	w.reconcile(t)
	if in := w.item.Status.Notifications[0]; !intent.IsPending(in.Phase) || in.IncidentKey != in.IdempotencyKey {
		t.Errorf("got %+v, want a pending intent with its own key as the incident key", in)
	}
}

// I10: for any status, writing the result of NextStatus leaves nothing more to write.
func TestI10_SecondEvaluationWritesNothing(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		obj := wrappers.MakeWorkItem("renew", "ops").Generation(rapid.Int64Range(1, 9).Draw(t, "generation")).Obj()
		obj.Spec.Notify, obj.Spec.Escalations = genTargets(t, 0), genSteps(t)
		obj.Spec.State = rapid.SampledFrom([]v1alpha1.WorkItemState{"", v1alpha1.StateActive, v1alpha1.StateCompleted, v1alpha1.StateCancelled}).Draw(t, "state")
		if rapid.Bool().Draw(t, "due") {
			obj.Spec.DueTime = metaTime(noon.Add(time.Duration(rapid.IntRange(-300, 300).Draw(t, "minutes")) * time.Minute))
		}
		st := &obj.Status
		st.Phase = rapid.SampledFrom([]v1alpha1.WorkItemPhase{"", v1alpha1.PhaseOpen, v1alpha1.PhaseOverdue, v1alpha1.PhaseCompleted, v1alpha1.PhaseCancelled}).Draw(t, "phase")
		st.Occurrence = rapid.Int32Range(1, 12).Draw(t, "occurrence")
		st.EscalationLevel = rapid.Int32Range(0, 8).Draw(t, "level")
		f := lifecycle.Facts{
			Item: obj, Now: noon.Add(time.Duration(rapid.IntRange(0, 999).Draw(t, "ms")) * time.Millisecond),
			Outboxes: map[string]*v1alpha1.NotificationOutbox{}, AbsentOutboxes: map[string]bool{}, MissingProviders: map[string]bool{}, NameConflicts: map[string]bool{}, CreateErrors: map[string]string{},
		}
		phases := []v1alpha1.NotificationPhase{
			v1alpha1.NotificationRecorded, v1alpha1.NotificationPending, v1alpha1.NotificationSent,
			v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld, v1alpha1.NotificationSuperseded,
		}
		for i := range rapid.IntRange(0, 6).Draw(t, "intents") {
			// Only past occurrences, so that no name collides with an intent that fires now.
			in := intentOf(obj, v1alpha1.TransitionOverdue, 0, rapid.Int32Range(1, st.Occurrence).Draw(t, "of"), fmt.Sprintf("q%d", i), rapid.SampledFrom(phases).Draw(t, "phase"))
			st.Notifications = append(st.Notifications, in)
			switch rapid.IntRange(0, 5).Draw(t, "observed state") {
			case 0, 1:
				ob := outboxOf(obj, in).Obj()
				ob.Status.Phase = rapid.SampledFrom(append(terminalPhases, "", v1alpha1.OutboxPending)).Draw(t, "outbox phase")
				if rapid.Bool().Draw(t, "timed") {
					ob.Status.FinishedTime = metaTime(noon.Add(-time.Duration(rapid.IntRange(0, 5).Draw(t, "age")) * time.Second))
				}
				f.Outboxes[in.OutboxName] = ob
			case 2:
				f.AbsentOutboxes[in.OutboxName] = true
			case 3:
				f.MissingProviders[in.ProviderName] = true
			case 4:
				f.NameConflicts[in.OutboxName] = true
			case 5:
				f.CreateErrors[in.OutboxName] = "exceeded quota"
			}
		}
		before := obj.DeepCopy()
		first := lifecycle.NextStatus(f, lifecycle.Evaluate(obj, nil, f.Now))
		if diff := cmp.Diff(before, obj); diff != "" {
			t.Fatalf("NextStatus modified the item:\n%s", diff)
		}
		f.Item = obj.DeepCopy()
		f.Item.Status = first.Status
		second := lifecycle.NextStatus(f, lifecycle.Evaluate(f.Item, nil, f.Now))
		if second.ShouldWrite && first.ShouldWrite {
			t.Fatalf("the second write differs from the first:\n%s", cmp.Diff(first.Status, second.Status))
		}
		if !second.ShouldWrite && !equality.Semantic.DeepEqual(second.Status, f.Item.Status) {
			t.Fatalf("a plan without a write has a different status:\n%s", cmp.Diff(f.Item.Status, second.Status))
		}
		if second.ShouldWrite != first.ShouldWrite && !first.ShouldWrite {
			t.Fatal("the second reconcile writes although the first did not")
		}
	})
}

// The status stays bounded however often the item is reopened, whether its notifications are sent or held or the
// provider is missing.
func TestNotificationsStayBounded(t *testing.T) {
	t.Parallel()
	const rounds = 300
	cases := map[string]struct {
		provider string
		end      func(*world)
		bound    int
	}{
		"delivered":               {"p0", func(w *world) { w.finishAll(v1alpha1.OutboxSent) }, 6},
		"held":                    {"p0", func(w *world) { w.finishAll(v1alpha1.OutboxHeld) }, 6},
		"the provider is missing": {"never", func(*world) {}, 3 * (intent.MaxOccurrencesBehind + 1)},
		"the provider hangs":      {"p0", func(*world) {}, 3 * (intent.MaxOccurrencesBehind + 2)},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := wrappers.MakeWorkItem("renew", "ops").Notify(tc.provider).Escalate(0, tc.provider).Escalate(time.Minute, tc.provider).Obj()
			w := newWorld(obj, "p0")
			most := 0
			reconcileBoth := func() {
				w.dispatch()
				w.reconcile(t)
				most = max(most, len(w.item.Status.Notifications))
			}
			for range rounds {
				w.item.Spec.DueTime = metaTime(w.now.Add(-time.Hour))
				reconcileBoth()
				w.now = w.now.Add(2 * time.Second)
				tc.end(w)
				reconcileBoth()
				w.item.Spec.DueTime = metaTime(w.now.Add(time.Hour))
				reconcileBoth()
				w.collect()
			}
			if w.item.Status.Occurrence != rounds {
				t.Errorf("occurrence %d after %d rounds", w.item.Status.Occurrence, rounds)
			}
			if len(w.recorded) != 3*rounds {
				t.Errorf("%d intents were ever recorded, want %d", len(w.recorded), 3*rounds)
			}
			if most > tc.bound {
				t.Errorf("up to %d intents at once, want at most %d", most, tc.bound)
			}
		})
	}
}

func (w *world) finishAll(phase v1alpha1.OutboxPhase) {
	for _, name := range slices.Sorted(maps.Keys(w.outboxes)) {
		if !apiutil.IsFinished(&w.outboxes[name].Status) {
			w.finish(name, phase)
		}
	}
}

// Eight results within a second are batched into one write, and none is reported late.
func TestCloseResultsAreBatched(t *testing.T) {
	t.Parallel()
	obj := wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-time.Hour)).
		Notify("p0", "p1", "p2", "p3", "p4", "p5", "p6", "p7").Obj()
	w := newWorld(obj, "p0", "p1", "p2", "p3", "p4", "p5", "p6", "p7")
	w.reconcile(t)
	writes := 0
	for _, name := range slices.Sorted(maps.Keys(w.outboxes)) {
		w.finish(name, v1alpha1.OutboxSent)
		before := w.item
		w.reconcile(t)
		if w.item != before {
			writes++
		}
		w.now = w.now.Add(50 * time.Millisecond)
	}
	if writes != 1 {
		t.Errorf("%d writes for eight results within half a second, want one", writes)
	}
	if got := summarizeConditions(w.item.Status)["Notified"]; got != "True AllSent" {
		t.Errorf("Notified is %s", got)
	}
}

// The capabilities of the providers in these tests.
var (
	pagerCapabilities     = intent.Capabilities{OpensIncidents: true, SendsResolved: true, SendsAcknowledged: true}
	chatCapabilities      = intent.Capabilities{SendsResolved: true}
	neverResolvedIncident = intent.Capabilities{OpensIncidents: true, SendsAcknowledged: true}
)

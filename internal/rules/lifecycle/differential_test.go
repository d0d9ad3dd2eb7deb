// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	oldintent "github.com/workitem-operator/workitem-operator/test/legacy/intent"
	old "github.com/workitem-operator/workitem-operator/test/legacy/lifecycle"
	oldoutbox "github.com/workitem-operator/workitem-operator/test/legacy/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var allProviders = lifecycle.Providers{"pager": pagerCapabilities, "chat": chatCapabilities, "siren": neverResolvedIncident, "hook": {}}

var allHearings = map[string]old.Hearing{"pager": old.HearsEach, "chat": old.HearsOnce, "siren": old.HearsAnswers, "hook": old.HearsNothing}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// TestOldAndNewRulesAgree compares both implementations on the states of random histories, and counts the differences.
func TestOldAndNewRulesAgree(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(1500) {
		r := rand.New(rand.NewPCG(seed, 27))
		w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(time.Hour)).Obj(), "pager", "chat", "siren", "hook")
		w.hears = allProviders
		for name, c := range allProviders {
			p := wrappers.MakeProvider(name, "ops").Obj()
			if c.SendsResolved {
				p.Spec.OnEnd = v1alpha1.EndTell
			}
			w.specs[name] = p
		}
		randomTargets(r, w)
		for range 80 {
			randomStep(t, r, w)
			counts["states"]++
			compareItemRules(w, counts)
			compareOutboxRules(w, counts)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%8d %s", counts[key], key)
		if key[0] == '!' {
			t.Errorf("unexplained: %s", key)
		}
	}
}

func randomTargets(r *rand.Rand, w *world) {
	some := func() []v1alpha1.NotifyTarget {
		names := slices.Sorted(maps.Keys(allProviders))
		r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		return told(names[:1+r.IntN(2)]...)
	}
	spec := &w.item.Spec
	spec.Notify, spec.Escalations, spec.Reminders, spec.RepeatEvery = some(), nil, nil, pick(r, "", "20m", "1h")
	for i := range r.IntN(3) {
		spec.Escalations = append(spec.Escalations, v1alpha1.EscalationStep{After: metav1.Duration{Duration: time.Duration(i+1) * 45 * time.Minute}, Notify: some()})
	}
	for _, before := range []string{"2h", "30m"}[:r.IntN(3)] {
		spec.Reminders = append(spec.Reminders, v1alpha1.Reminder{Before: before, Notify: pick(r, nil, some())})
	}
}

func randomStep(t *testing.T, r *rand.Rand, w *world) {
	spec, st := &w.item.Spec, &w.item.Status
	after := func(minutes ...int) *metav1.Time {
		return stampOf(w.now.Truncate(time.Hour).Add(time.Duration(pick(r, minutes...)) * time.Minute))
	}
	names := slices.Sorted(maps.Keys(w.outboxes))
	switch n := r.IntN(40); {
	case n < 11:
		w.pass(lenient{t})
	case n < 16:
		w.now = w.now.Add(time.Duration(1+r.IntN(60)) * time.Minute)
	case n < 19:
		w.dispatch()
	case n < 24:
		for _, name := range names {
			if ob := w.outboxes[name]; !apiutil.IsFinished(&ob.Status) && r.IntN(3) > 0 {
				ob.Status.Attempts++
				ob.Status.History = append(ob.Status.History, v1alpha1.Attempt{Outcome: pick(r, v1alpha1.OutcomeRejected, v1alpha1.OutcomeAmbiguous)})
				if phase := pick(r, v1alpha1.OutboxSent, v1alpha1.OutboxSent, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxHeld, ""); phase != "" {
					w.end(name, phase)
				}
			}
		}
	case n == 24:
		w.collect()
	case n == 25 && len(names) > 0:
		ob := w.outboxes[pick(r, names...)]
		asked := outbox.ManualDecision{Action: pick(r, v1alpha1.DecisionReplay, v1alpha1.DecisionReplay, v1alpha1.DecisionAbandon), Reason: "test"}
		if validity, _ := outbox.ValidateDecision(ob, asked); validity == outbox.DecisionValid {
			ob.Status = outbox.RecordDecision(ob, nil, nil, asked, w.now)
		}
	case n == 26 && len(st.Notifications) > 0: // What the first release does to a Cleared.
		if in := &st.Notifications[r.IntN(len(st.Notifications))]; in.Transition == v1alpha1.TransitionCleared {
			if in.Cleared = nil; w.outboxes[in.OutboxName] == nil && lifecycle.IsPending(in.Phase) {
				in.Phase, in.Reason = v1alpha1.NotificationSuperseded, v1alpha1.ReasonWorkItemCompleted
			}
		}
	case n == 27:
		name := pick(r, "pager", "chat", "siren", "hook")
		w.providers[name] = !w.providers[name]
	case n < 31:
		spec.DueTime = pick(r, after(-60, 0, 60, 120, 180), after(0, 60), after(60, 120), nil)
	case n < 33:
		spec.SnoozedUntil = pick(r, after(30, 60, 120), nil)
	case n < 36:
		spec.State = pick(r, v1alpha1.StateActive, v1alpha1.StateActive, v1alpha1.StateActive, v1alpha1.StateCompleted, v1alpha1.StateCancelled)
	case n < 38:
		occurrence := st.Occurrence
		if st.Phase != v1alpha1.PhaseOverdue {
			occurrence++
		}
		spec.Acknowledgement = pick(r, &v1alpha1.Acknowledgement{Occurrence: occurrence, Phase: pick(r, st.Phase, ""), Until: pick(r, nil, after(60, 120))}, nil)
	case n == 38:
		randomTargets(r, w)
	default:
		w.item.Annotations = map[string]string{v1alpha1.AnnotationResumedOccurrences: intent.FormatResumedOccurrences(w.item, max(st.Occurrence, 1), st.Occurrence+1)}
	}
	for _, ob := range w.outboxes {
		if allProviders[ob.Spec.ProviderName].OpensIncidents {
			ob.Spec.Payload.Format = v1alpha1.ProviderPagerDuty
		}
	}
}

func compareItemRules(w *world, counts map[string]int) {
	d := w.decide()
	f := w.facts(d)
	od := old.Evaluate(w.item, w.now)
	of := old.Facts{Item: w.item, Now: w.now, Outboxes: f.Outboxes, MissingProviders: f.MissingProviders, AbsentOutboxes: map[string]bool{}, Hears: map[string]old.Hearing{}}
	for _, in := range w.item.Status.Notifications { // The old controller looked providers up only in these cases.
		if od.IsAcknowledged || !oldintent.AppliesIn(w.item, od.Phase, od.Occurrence, &in) {
			of.Hears[in.ProviderName] = allHearings[in.ProviderName]
		}
	}
	for _, fired := range od.Fired {
		for _, target := range fired.Notify {
			if od.IsAcknowledged || fired.Transition == v1alpha1.TransitionRepeated {
				of.Hears[target.ProviderName] = allHearings[target.ProviderName]
			}
		}
	}
	od = od.Heed(w.item, of.Hears)
	for _, in := range old.Unneeded(w.item, od) {
		of.AbsentOutboxes[in.OutboxName] = w.outboxes[in.OutboxName] == nil
	}
	if fmt.Sprint(d.Fired, d.Added, d.NextCheck, f.AbsentOutboxes) != fmt.Sprint(od.Fired, od.Added, od.NextCheck, of.AbsentOutboxes) {
		counts["! decision"]++
	}
	plan, was := lifecycle.NextStatus(f, d), old.NextStatus(of, od)
	if plan.Write != was.Write || plan.Report != was.Report || !plan.ReportAt.Equal(was.ReportAt) {
		counts["! write"]++
	}
	informed := of
	informed.Hears = allHearings
	informedStatus := old.NextStatus(informed, od).Status
	for _, pair := range []struct {
		label       string
		this, other *v1alpha1.WorkItemStatus
	}{{"earlier", &was.Status, &plan.Status}, {"later", &plan.Status, &was.Status}} {
		for _, in := range pair.this.Notifications {
			switch other := pair.other.Notification(in.OutboxName); {
			case other == nil && !lifecycle.IsPending(in.Phase) && w.item.Status.Notification(in.OutboxName) != nil:
				counts[fmt.Sprintf("status: finished %s to %s is pruned %s", in.Transition, in.ProviderName, pair.label)]++
			case !equality.Semantic.DeepEqual(&in, other) && equality.Semantic.DeepEqual(informedStatus.Notification(in.OutboxName), plan.Status.Notification(in.OutboxName)):
				counts[fmt.Sprintf("status: %s differs because the old controller had not looked up the provider", in.Transition)]++
			case other == nil || !equality.Semantic.DeepEqual(in, *other):
				counts[fmt.Sprintf("! intent %s %s %s", in.Transition, in.Phase, in.Reason)]++
			}
		}
	}
	was.Status.Notifications, plan.Status.Notifications = nil, nil
	if !equality.Semantic.DeepEqual(was.Status, plan.Status) {
		counts["status: conditions differ with the pruned entries"]++
	}
	for _, in := range w.item.Status.Notifications {
		wanted := (!oldintent.IsFollowUp(in.Transition) || old.Speakable(of, &in)) && (in.Transition == v1alpha1.TransitionCleared ||
			old.IsActive(w.item) && !oldintent.IsOvertaken(w.item, in.Occurrence) && oldintent.Withheld(w.item, &in) == "")
		if wanted != (!lifecycle.IsBlockedByTrigger(f, &in) && !intent.IsSuppressed(w.item, &in)) {
			counts["! outbox creation"]++
		}
	}
	next := lifecycle.NextNotification(w.item, allProviders, w.now)
	firing, at := old.Foresee(w.item, allHearings, w.now)
	switch {
	case fmt.Sprint(next.Firing) == fmt.Sprint(firing) && next.At.Equal(at):
	case lifecycle.NextStatus(f, d).Write:
		counts["forecast: a status write was outstanding"]++
	default:
		counts[fmt.Sprintf("! forecast %q -> %q, same time: %t", firing.Transition, next.Transition, next.At.Equal(at))]++
	}
}

func compareOutboxRules(w *world, counts map[string]int) {
	for _, stored := range w.outboxes {
		delayed := stored.DeepCopy()
		if !apiutil.IsFinished(&stored.Status) {
			delayed.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDelivered, Reason: v1alpha1.ReasonQuietHours}}
		}
		for _, ob := range []*v1alpha1.NotificationOutbox{stored, delayed} {
			counts["outbox decisions"]++
			p := w.spec(ob.Spec.ProviderName).DeepCopy()
			p.Spec.Type = ob.Spec.Payload.Format
			got := outbox.Decide(outbox.Facts{Outbox: ob, Item: w.item, Provider: p, IsItemLive: true, Now: w.now})
			of := oldoutbox.Facts{Outbox: ob, Item: w.item, Provider: p, IsItemLive: true, Now: w.now}
			was := oldoutbox.Decide(of)
			if oldoutbox.Revives(of) {
				was = oldoutbox.Decision{Action: oldoutbox.Action(outbox.Revive)}
			}
			switch {
			case fmt.Sprint(got) == fmt.Sprint(was):
			case got.Phase == v1alpha1.OutboxSuperseded && was.Phase == got.Phase:
				counts["outbox: superseded by both, reason "+was.Reason+" -> "+got.Reason]++
			case w.item.Status.Notification(ob.Name) == nil && got.Phase == v1alpha1.OutboxSuperseded:
				counts[fmt.Sprintf("outbox: replayed %s whose intent was pruned is now suppressed as %s", ob.Spec.Transition, got.Reason)]++
			default:
				counts[fmt.Sprintf("! outbox %s: %d %s -> %d %s", ob.Spec.Transition, was.Action, was.Reason, got.Action, got.Reason)]++
			}
		}
	}
}

// lenient ignores the assertions of the simulated cluster, which the damaged states violate on purpose.
type lenient struct{ *testing.T }

func (lenient) Fatalf(string, ...any) {}

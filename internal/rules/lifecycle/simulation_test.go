// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var (
	yearItems = flag.Int("year.items", 6, "number of items to simulate for a year; make test-simulation has more")
	yearSeed  = flag.Uint64("year.seed", 1, "seed of the first item; 0 picks a random seed")
)

// chooseFirstSeed returns the seed of the first item.
func chooseFirstSeed() uint64 {
	if *yearSeed == 0 {
		return rand.Uint64()
	}
	return *yearSeed
}

// year is the length of a simulated year in minutes.
const year = 365 * 1440

// Random items are simulated for a year, with random user actions and operator outages. The notifications must match
// those of the reference model exactly.
func TestYearMatchesReferenceModel(t *testing.T) {
	t.Parallel()
	first := chooseFirstSeed()
	messages := 0
	for i := range *yearItems {
		seed := first + uint64(i)
		want, got, history := simulateYear(t, rand.New(rand.NewPCG(seed, 0)))
		messages += len(want)
		if diff := cmp.Diff(formatDeliveries(want), formatDeliveries(got)); diff != "" {
			t.Fatalf("item with -year.seed=%d -year.items=1 (-want +got):\n%s\nspec history:\n%s", seed, diff, strings.Join(history, "\n"))
		}
	}
	t.Logf("%d items from -year.seed=%d on: %d messages", *yearItems, first, messages)
	if messages == 0 {
		t.Error("no notification was sent")
	}
}

func formatDeliveries(delivered []delivery) []string {
	var out []string
	for _, m := range delivered {
		out = append(out, m.String())
	}
	slices.Sort(out)
	return out
}

// simulateYear simulates one item with both the rules and the reference model.
func simulateYear(t *testing.T, rnd *rand.Rand) (want, got []delivery, history []string) {
	t.Helper()
	p := &model{modelSpec: randomSpec(rnd), armed: -year, cleared: map[int]int{}, acked: map[int]int{}}
	usual := p.due
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Obj(), "team", "boss", pager)
	w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
	if p.quiet {
		w.provider(team).Spec.Quiet = wrappers.MakeProvider(team, "ops").With(wrappers.Quiet("20:00", "07:00")).Obj().Spec.Quiet
	}
	w.item.UID = "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	actionTimes := randomActionTimes(rnd)
	downFrom, downUntil := -1, -1
	if rnd.IntN(3) == 0 {
		downFrom = rnd.IntN(year)
		downUntil = downFrom + rnd.IntN(40*1440)
	}
	requeueAt := 0
	for now := range year {
		hasActed := len(actionTimes) > 0 && actionTimes[0] == now
		if hasActed {
			actionTimes = actionTimes[1:]
			applyRandomAction(rnd, p, now, usual)
			p.isEdited = true
		}
		if now == 0 || hasActed {
			applySpec(w.item, &p.modelSpec)
			history = append(history, delivery{minute: now, what: fmt.Sprintf("%+v", p.modelSpec)}.String())
			requeueAt = now
		}
		if now >= downFrom && now < downUntil {
			continue
		}
		p.evaluate(now)
		if (requeueAt >= 0 && now >= requeueAt) || now == downUntil {
			w.now = minute(now)
			delivered, next := w.runUntilIdle(t)
			for _, m := range delivered {
				m.minute = now
				got = append(got, m)
			}
			w.collect()
			requeueAt = -1
			if !next.IsZero() {
				requeueAt = int(next.Sub(minute(0)) / time.Minute)
			}
		}
	}
	return p.sent, got, append(history, fmt.Sprintf("the operator was down from day %d to day %d", downFrom/1440, downUntil/1440))
}

func minute(n int) time.Time {
	return time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(n) * time.Minute)
}

// randomSpec returns a random spec.
func randomSpec(rnd *rand.Rand) modelSpec {
	some := func() []string {
		all := []string{"team", "boss", pager}
		rnd.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		return all[:1+rnd.IntN(2)]
	}
	w := modelSpec{notify: some(), due: 1 + rnd.IntN(year), every: []int{0, 0, 1440, 240, 7 * 1440}[rnd.IntN(5)]}
	for _, before := range []int{30 * 1440, 7 * 1440, 1440, 36 * 60, 5} {
		if rnd.IntN(2) == 0 {
			w.reminders = append(w.reminders, before)
		}
	}
	// Steps that quiet hours delay are tested separately.
	w.quiet = rnd.IntN(2) == 0
	if w.quiet {
		return w
	}
	after := 0
	for range rnd.IntN(3) {
		after += 1 + rnd.IntN(3*1440)
		w.steps = append(w.steps, step{after: after, notify: some()})
	}
	return w
}

// randomActionTimes returns random minutes at which a user acts.
func randomActionTimes(rnd *rand.Rand) []int {
	var at []int
	for range rnd.IntN(12) {
		at = append(at, 1+rnd.IntN(year-1))
	}
	slices.Sort(at)
	return slices.Compact(at)
}

// applyRandomAction applies a random user action. usual is a due time that the item may return to.
func applyRandomAction(rnd *rand.Rand, p *model, now, usual int) {
	switch rnd.IntN(9) {
	case 0:
		p.isMarked = true
	case 1:
		p.isMarked = false
		fallthrough
	case 2:
		p.due = max(1, now+rnd.IntN(90*1440)-5*1440)
	case 3:
		p.until = now + rnd.IntN(10*1440)
	case 4:
		p.until = 0
	case 5:
		p.due = usual
	case 6:
		p.isMarked = !p.isMarked
	default:
		former := p.ack
		p.ack = ack{occurrence: p.occurrence, overdue: p.overdue, due: p.due}
		if !p.overdue {
			p.ack.occurrence++
		}
		if rnd.IntN(2) == 0 {
			p.ack.until = now + 1 + rnd.IntN(5*1440)
		}
		if p.ack == (ack{occurrence: former.occurrence, overdue: former.overdue, due: former.due, until: former.until}) {
			p.ack = former // The spec does not change.
		}
	}
}

// applySpec copies the model's spec into an item.
func applySpec(item *v1alpha1.WorkItem, w *modelSpec) {
	item.Generation++
	item.Spec = v1alpha1.WorkItemSpec{Title: "Renew", Notify: targets(w.notify...), State: v1alpha1.StateActive}
	at := func(n int) *metav1.Time {
		if n == 0 {
			return nil
		}
		return &metav1.Time{Time: minute(n)}
	}
	item.Spec.DueTime, item.Spec.SnoozedUntil = at(w.due), at(w.until)
	if w.isMarked {
		item.Spec.State = v1alpha1.StateCompleted
	}
	if w.every > 0 {
		item.Spec.RepeatEvery = fmt.Sprintf("%dm", w.every)
	}
	for _, before := range w.reminders {
		item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: fmt.Sprintf("%dm", before)})
	}
	for _, s := range w.steps {
		item.Spec.Escalations = append(item.Spec.Escalations, v1alpha1.EscalationStep{
			After: v1alpha1.Duration{Duration: time.Duration(s.after) * time.Minute}, Notify: targets(s.notify...),
		})
	}
	if a := w.ack; a.occurrence > 0 {
		phase := v1alpha1.PhaseOpen
		if a.overdue {
			phase = v1alpha1.PhaseOverdue
		}
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{UID: item.UID, Occurrence: int32(a.occurrence), Phase: phase, Until: at(a.until), DueTime: at(a.due)}
	}
}

// runUntilIdle reconciles and delivers until nothing is left to do. It returns the notifications sent and the next time at
// which there is work, or zero.
func (w *world) runUntilIdle(t *testing.T) (delivered []delivery, next time.Time) {
	t.Helper()
	before := w.item
	for range 20 {
		before = w.item
		w.reconcile(t)
		busy := w.item != before
		next = w.decide().NextCheck
		for _, in := range w.item.Status.Notifications {
			ob := w.outboxes[in.OutboxName]
			if ob == nil || apiutil.IsFinished(&ob.Status) {
				continue
			}
			f := outbox.Facts{Outbox: ob, Item: w.item, IsItemLive: true, Provider: w.provider(in.ProviderName), Now: w.now}
			f.Quiet = outbox.QuietHours(w.item, f.Provider, w.provider)
			f.FindOutbox = func(name string) *v1alpha1.NotificationOutbox { return w.outboxes[name] }
			d := outbox.Decide(f)
			switch d.Action {
			case outbox.Attempt:
				if w.isDown {
					continue
				}
				w.finish(in.OutboxName, v1alpha1.OutboxSent)
				w.outboxes[in.OutboxName].Status.Attempts = 1
				if outbox.HasTicket(ob) {
					w.outboxes[in.OutboxName].Status.Receipt = w.findOrCreateTicket(f)
					w.outboxes[in.OutboxName].Status.Attempts += ob.Status.Attempts
				}
				w.applyToPager(&in)
				delivered = append(delivered, delivery{provider: in.ProviderName, what: describeIntent(&in)})
				busy = true
			case outbox.Finish:
				w.outboxes[in.OutboxName] = w.outboxes[in.OutboxName].DeepCopy()
				w.outboxes[in.OutboxName].Status = outbox.RecordFinish(ob, f.Provider, nil, d, w.now)
				busy = true
			case outbox.Wait:
				w.outboxes[in.OutboxName] = w.outboxes[in.OutboxName].DeepCopy()
				w.outboxes[in.OutboxName].Status, _ = outbox.RecordWait(f, d)
			case outbox.Ignore, outbox.Confirm, outbox.Collect, outbox.ApplyDecision, outbox.Revive:
				t.Fatalf("%s: %+v", in.OutboxName, d)
			}
			if !d.At.IsZero() && (next.IsZero() || d.At.Before(next)) {
				next = d.At
			}
		}
		w.dispatch()
		if !busy && next.Truncate(time.Minute).Equal(w.now.Truncate(time.Minute)) {
			w.now, busy = next, true // A reminder follows a moved due time within the same minute.
		}
		if !busy && !w.reportAt.After(w.now) {
			return delivered, next
		}
		if !busy {
			w.now = w.reportAt // Within the same minute.
		}
	}
	t.Fatalf("reconciling at %s does not converge: %+v\n%s", w.now, w.item.Status, cmp.Diff(before.Status, w.item.Status))
	return nil, next
}

// provider returns the provider with this name. One that opens incidents also gets Cleared notifications.
func (w *world) provider(name string) *v1alpha1.NotificationProvider {
	if w.specs[name] == nil {
		w.specs[name] = wrappers.MakeProvider(name, "ops").Obj()
		if w.capabilities[name].OpensIncidents {
			w.specs[name].Spec.Type, w.specs[name].Spec.OnEnd = v1alpha1.ProviderPagerDuty, v1alpha1.EndNotify
		}
		if w.capabilities[name].HasTickets {
			w.specs[name].Spec.Type = v1alpha1.ProviderTicket
			w.specs[name].Spec.OnEnd = v1alpha1.EndNotify
		}
		if w.capabilities[name].CommentsOnTickets {
			w.specs[name].Spec.Ticket = &v1alpha1.TicketProvider{UpdateBody: "{}", Comment: &v1alpha1.TicketComment{Body: "{}"}}
		}
	}
	w.specs[name].Spec.Recipients = w.capabilities[name].Routing.Recipients
	return w.specs[name]
}

// describeIntent returns the transition and detail in an intent's key, without the due time of a reminder.
func describeIntent(in *v1alpha1.Intent) string {
	if before, _, ok := intent.ParseReminder(in); ok {
		return fmt.Sprintf("Reminder-%d:%d", before/time.Minute, in.Occurrence)
	}
	_, key, _ := strings.Cut(in.IdempotencyKey, ":status:")
	return key[:strings.LastIndex(key, ":")]
}

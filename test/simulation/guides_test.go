// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// Kinds of steps that only guided sequences have.
const (
	// commitRealExpiry gives the manifest a date that differs from the renewed one by longStep.shift.
	commitRealExpiry oracle.Kind = "commit the real expiry"
	// commitNextYear gives the manifest the date of the next deadline.
	commitNextYear oracle.Kind = "commit next year's date"
	// patchCompletion completes the item with kubectl.
	patchCompletion oracle.Kind = "patch the completion"
)

var guidedKinds = []oracle.Kind{
	awaitMessage, awaitMessage, oracle.Complete, oracle.Complete, oracle.Snooze, oracle.Acknowledge, oracle.Move, oracle.Reopen,
	oracle.Cancel, syncRenewed, commitNextYear, patchCompletion,
}

// guidedFollowers is followedBy for guided sequences.
var guidedFollowers = map[oracle.Kind][]oracle.Kind{
	awaitMessage:     {awaitMessage, oracle.Snooze, oracle.Complete},
	oracle.Complete:  {commitRealExpiry},
	oracle.Snooze:    {commitNextYear, oracle.Reopen},
	oracle.Cancel:    {oracle.Reopen, commitNextYear},
	commitRealExpiry: {awaitMessage, patchCompletion, oracle.Snooze},
	patchCompletion:  {commitNextYear},
}

func TestUsersWhoFollowTheGuidesCauseNoProblem(t *testing.T) {
	t.Parallel()
	const shortPerGuided = 8
	count := max(1, *sequences/shortPerGuided)
	search(t, count, []oracle.Check{oracle.NoFalseAlarm}, generateGuidedPlan, func(seed uint64, plan []longStep) result {
		l := &longRun{setup: generateLongItem(seed)}
		l.setup.tracker = ""
		history, err := simulate(t, func(ctx context.Context, w *world) error {
			l.world = w
			return l.runGuided(ctx, plan)
		})
		l.journal.History = history
		return result{Report: oracle.JudgeGuided(l.journal), err: err, listEvents: l.listEvents, layout: time.RFC3339}
	})
}

func generateGuidedPlan(seed uint64) []longStep {
	r := rand.New(rand.NewPCG(seed, 4))
	var plan []longStep
	kinds := guidedFollowers[awaitMessage]
	for range actionsPerLongPlan {
		s := generateLongStep(r, pick(r, kinds...))
		s.messageAge = 0
		s.shouldCompare = false
		s.shift = pick(r, time.Hour, -time.Hour, 2*day, -2*day)
		s.next = enteredDate
		if s.via == oracle.Plugin {
			s.next = pick(r, defaultDate, enteredDate) // A page without a date can end a series, which is a problem.
		}
		plan = append(plan, s)
		kinds = guidedKinds
		if related := guidedFollowers[s.kind]; related != nil && r.IntN(4) > 0 {
			kinds = related
		}
	}
	return plan
}

func (l *longRun) runGuided(ctx context.Context, plan []longStep) error {
	if err := l.start(ctx); err != nil {
		return err
	}
	for _, s := range plan {
		if err := l.applyGuided(ctx, s); err != nil {
			return err
		}
		if err := l.pass(ctx, time.Now().Add(s.wait)); err != nil {
			return err
		}
	}
	return l.commit(ctx, oracle.Entry{Text: "end"}, l.readItem())
}

// applyGuided skips a step that would be a mistake in the item's state, so that any subset of a plan follows the guides.
func (l *longRun) applyGuided(ctx context.Context, s longStep) error {
	switch s.kind { //nolint:exhaustive // The other steps are never mistakes.
	case commitRealExpiry:
		return l.commitRealExpiry(ctx, s.shift)
	case commitNextYear:
		return l.commitNextYear(ctx)
	case patchCompletion:
		return l.patchCompletion(ctx)
	case oracle.Complete:
		if !isActive(l.readItem()) {
			return nil // Completing a cancelled item would end its series.
		}
	}
	return l.applyLong(ctx, s)
}

func (l *longRun) commitRealExpiry(ctx context.Context, shift time.Duration) error {
	state := describeItem(l.readItem())
	expiry := state.Due.Add(shift)
	if state.State != oracle.Active {
		return nil
	}
	for _, e := range slices.Backward(l.journal.Entries) {
		if e.After.Due.Equal(e.Before.Due) {
			continue
		}
		// After a shorter renewal, the expiry could also be a correction of the completed date.
		isRenewal := e.Kind == oracle.Complete && e.After.Due.Sub(e.Before.Due) > 7*day
		if isRenewal {
			return l.syncManifest(ctx, expiry)
		}
		break
	}
	return nil
}

func (l *longRun) commitNextYear(ctx context.Context) error {
	item := l.readItem()
	state := describeItem(item)
	if state.State == oracle.Active && deadline.Of(item).Origin != deadline.FromManifest {
		return nil // The commit would drop a user's date.
	}
	return l.syncManifest(ctx, state.Due.AddDate(1, 0, 0))
}

func (l *longRun) patchCompletion(ctx context.Context) error {
	item := l.readItem()
	if !isActive(item) || l.setup.months > 0 {
		return nil // An item with a renewal interval needs a next date.
	}
	due := deadline.CurrentDueTime(item)
	if renewed := item.Spec.Rescheduled; renewed != nil && due.Before(renewed.DueTime) {
		return nil // The renewed date would apply again, and DueTimeCompleted would rightly report that.
	}
	item.Spec.State = v1alpha1.StateCompleted
	item.Spec.Completion = &v1alpha1.Completion{DueTime: due}
	item.Spec.SnoozedUntil = nil
	return l.commit(ctx, oracle.Entry{Text: "kubectl patch with completion.dueTime " + formatTimestamp(due.Time)}, item)
}

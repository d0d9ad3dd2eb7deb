// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPoliciesAllowRenewalsAndNoMore(t *testing.T) {
	env := framework.New(t)
	install(env)
	apply(env, build(t, "config/answers/rbac"))
	env.Bind("workitem-responder", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "responder"})
	page, responder := env.As("system:serviceaccount:"+system+":workitem-operator-answers"), env.As("responder")
	item := env.Item("contract", wrappers.DueIn(time.Hour))
	// Daylight saving time begins in Adak on this day, after 09:00 UTC, which is the day before there.
	env.Item("day", func(it *v1alpha1.WorkItem) {
		it.Spec = v1alpha1.WorkItemSpec{Title: "Day", DueDate: "2021-03-14", TimeZone: "America/Adak", Renewal: &v1alpha1.Renewal{Every: "1y"}}
	})
	env.Item("midnight", wrappers.Due(time.Date(2021, time.March, 1, 0, 0, 0, 0, time.UTC)), func(it *v1alpha1.WorkItem) { it.Spec.AllDay = true })
	env.Item("shared", wrappers.DueIn(time.Hour), func(it *v1alpha1.WorkItem) { it.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"} })
	env.Item("recorded", func(it *v1alpha1.WorkItem) {
		it.Spec = v1alpha1.WorkItemSpec{Title: "Day", DueDate: "2021-03-14", TimeZone: "America/Adak", Renewal: &v1alpha1.Renewal{Every: "1y"}}
	})
	env.Item("displaced", wrappers.DueIn(time.Hour), func(it *v1alpha1.WorkItem) { it.Spec.Renewal = &v1alpha1.Renewal{Every: "1y"} })
	env.Item("generated", func(it *v1alpha1.WorkItem) { it.Labels = map[string]string{v1alpha1.LabelSchedule: "audit"} })
	const actionsOnly, linkOnly, generated = "requires the workitem-editor role", "must start with link:", "from its schedule or source"
	env.Eventually("the policies are enforced", framework.Soon, func() error {
		for change, wantError := range map[string]string{`{"title":"x"}`: actionsOnly, `{"state":"Cancelled"}`: linkOnly} {
			raw := client.RawPatch(types.MergePatchType, []byte(`{"spec":`+change+`}`))
			if err := page.Patch(t.Context(), item.DeepCopy(), raw, client.DryRunAll); err == nil || !strings.Contains(err.Error(), wantError) {
				return fmt.Errorf("%s: %w", change, err)
			}
		}
		return responder.Get(t.Context(), client.ObjectKeyFromObject(item), item)
	})

	now := time.Now()
	inYears := func(n int) *metav1.Time { return wrappers.DueTime(now.AddDate(n, 0, 0)) }
	// act writes a change as the plugin and the page do.
	act := func(name, by string, change func(deadline.Author, *v1alpha1.WorkItem)) func(context.Context, client.Client) error {
		return func(ctx context.Context, c client.Client) error {
			stored := &v1alpha1.WorkItem{}
			if err := c.Get(ctx, client.ObjectKey{Namespace: env.Namespace, Name: name}, stored); err != nil {
				return err
			}
			changed := stored.DeepCopy()
			now = now.Add(time.Second)
			change(deadline.Author{By: by, Time: now}, changed)
			return c.Patch(ctx, changed, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
		}
	}
	renew := func(years int) func(deadline.Author, *v1alpha1.WorkItem) {
		return func(a deadline.Author, it *v1alpha1.WorkItem) { deadline.Renew(it, inYears(years), a) }
	}
	move := func(a deadline.Author, it *v1alpha1.WorkItem) { deadline.Reschedule(it, inYears(9), a.Time) }
	// apply acts as a user, whatever the name, so that the policy and not action.Apply decides what a link may do.
	apply := func(a deadline.Author, it *v1alpha1.WorkItem, what action.Action) {
		it.Spec = *action.Apply(it, action.Request{Action: what, Actor: action.User{Name: a.By}, Time: a.Time}).Spec
	}
	undo := func(a deadline.Author, it *v1alpha1.WorkItem) {
		apply(a, it, action.Undo{What: action.FindUndoable(it, a.Time)})
	}
	snooze := func(a deadline.Author, it *v1alpha1.WorkItem) { apply(a, it, action.Snooze{Until: inYears(8)}) }
	complete := func(a deadline.Author, it *v1alpha1.WorkItem) { apply(a, it, action.Complete{IsFinal: true}) }
	renewDay := func(a deadline.Author, it *v1alpha1.WorkItem) {
		deadline.Renew(it, deadline.DefaultNextDueTime(it, a.Time), a)
	}
	adoptDay := func(_ deadline.Author, it *v1alpha1.WorkItem) {
		it.Spec.DueTime = nil
		it.Spec.DueDate = "2021-03-01"
	}
	moveWest := func(_ deadline.Author, it *v1alpha1.WorkItem) { it.Spec.TimeZone = "America/Chicago" }
	observeMidnight := func(ctx context.Context, c client.Client) error {
		it := &v1alpha1.WorkItem{}
		if err := c.Get(ctx, client.ObjectKey{Namespace: env.Namespace, Name: "midnight"}, it); err != nil {
			return err
		}
		deadline.RecordReschedule(&it.Status, it.DeepCopy())
		it.Status.ObservedGeneration = it.Generation
		return c.Status().Update(ctx, it)
	}
	renewToMidnight := func(a deadline.Author, it *v1alpha1.WorkItem) {
		it.Spec.DueDate = ""
		it.Spec.DueTime = wrappers.DueTime(time.Date(2021, time.March, 1, 0, 0, 0, 0, time.UTC))
		deadline.Renew(it, wrappers.DueTime(time.Date(2090, time.March, 1, 0, 0, 0, 0, time.UTC)), a)
	}
	operator := env.As(operatorUser)
	renewWithRecord := func(a deadline.Author, it *v1alpha1.WorkItem) {
		request := action.Request{Action: action.Complete{}, Actor: action.User{Name: a.By}, Note: "Signed", Time: a.Time}
		request.SeenDue = deadline.CurrentDueTime(it)
		it.Spec = *action.Apply(it, request).Spec
	}
	undoAnd := func(change func(*v1alpha1.WorkItemSpec)) func(deadline.Author, *v1alpha1.WorkItem) {
		return func(a deadline.Author, it *v1alpha1.WorkItem) {
			undo(a, it)
			if it.Spec.Completion == nil {
				t.Fatalf("the undo gave %+v, want the earlier completion", it.Spec)
			}
			change(&it.Spec)
		}
	}
	restore := undoAnd(func(*v1alpha1.WorkItemSpec) {})
	// keepOnly empties spec.recentActions and reduces the history, as many later actions or an earlier release do.
	keepOnly := func(name string, reduce func(*v1alpha1.History)) func(context.Context, client.Client) error {
		return func(ctx context.Context, c client.Client) error {
			stored := &v1alpha1.WorkItem{}
			if err := c.Get(ctx, client.ObjectKey{Namespace: env.Namespace, Name: name}, stored); err != nil {
				return err
			}
			stored.Status.History = lifecycle.HistoryOf(stored, now)
			reduce(stored.Status.History)
			if err := c.Status().Update(ctx, stored); err != nil {
				return err
			}
			stored.Spec.RecentActions = nil
			return c.Update(ctx, stored)
		}
	}
	actions := func(h *v1alpha1.History) {
		h.Deadlines = nil
		h.Observed.Priority = ""
	}
	deadlines := func(h *v1alpha1.History) { h.Actions = nil }
	const link, ownName = "link:mail", "must be your own user name"
	runAttempts(t, []attempt{
		{"the page reschedules", page, act("contract", link, move), linkOnly},
		{"the page renews to the past", page, act("contract", link, renew(-1)), linkOnly},
		{"the page completes an invented due time", page, act("contract", link, func(a deadline.Author, it *v1alpha1.WorkItem) {
			deadline.Renew(it, inYears(-1), a)
			it.Spec.Completion.DueTime = inYears(-2)
		}), linkOnly},
		{"the page renews as a user", page, act("contract", "ada", renew(1)), linkOnly},
		{"the page renews", page, act("contract", link, renew(1)), ""},
		{"the page renews again", page, act("contract", link, renew(2)), ""},
		{"the page undoes to another date", page, act("contract", link, func(a deadline.Author, it *v1alpha1.WorkItem) {
			undo(a, it)
			it.Spec.Rescheduled.DueTime = inYears(9)
		}), linkOnly},
		{"the page undoes the second renewal", page, act("contract", link, undo), ""},
		{"the page snoozes", page, act("contract", link, snooze), ""},
		{"the page undoes the snooze", page, act("contract", link, undo), ""},
		{"the page completes", page, act("contract", link, complete), ""},
		{"the page undoes the completion", page, act("contract", link, undo), ""},
		{"the page reschedules a day", page, act("day", link, move), linkOnly},
		{"the page renews a day", page, act("day", link, renewDay), ""},
		{"the page undoes that", page, act("day", link, undo), ""},
		{"the page renews the day to a time", page, act("day", link, renew(1)), ""},
		{"the page renews the time", page, act("day", link, renewDay), ""},
		{"the page changes dueDate", page, act("day", link, adoptDay), actionsOnly},
		{"the page renews midnight", page, act("midnight", link, renew(1)), ""},
		{"Git adopts dueDate", env.Client, act("midnight", "", adoptDay), ""},
		{"the page undoes the renewal of midnight", page, act("midnight", link, undo), ""},
		{"a user renews midnight", env.Client, act("midnight", "", renewToMidnight), ""},
		{"the operator records its zone", operator, observeMidnight, ""},
		{"Git adopts dueDate again", env.Client, act("midnight", "", adoptDay), ""},
		{"Git sets a zone in which midnight is the day before", env.Client, act("midnight", "", moveWest), ""},
		{"the operator keeps the renewed day", operator, observeMidnight, ""},
		{"the page renews that day", page, act("midnight", link, renew(100)), ""},
		{"the page changes the interval", page, patch(item, `{"spec":{"renewal":{"every":"9y"}}}`), actionsOnly},
		{"the page renews a generated item", page, act("generated", link, renew(1)), generated},
		{"a responder renews", responder, act("contract", "responder", renew(3)), ""},
		{"the page undoes a user's renewal", page, act("contract", link, undo), linkOnly},
		{"a responder reschedules", responder, act("contract", "responder", move), ""},
		{"a responder changes the interval", responder, patch(item, `{"spec":{"renewal":{"every":"9y"}}}`), actionsOnly},
		{"a responder renews a shared item", responder, act("shared", "responder", renewWithRecord), ""},
		{"the page snoozes it", page, act("shared", link, snooze), ""},
		{"the page renews it", page, act("shared", link, renewWithRecord), ""},
		{"the page restores another name", page, act("shared", link, undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Completion.By = "eve"
		})), linkOnly},
		{"the page restores another note", page, act("shared", link, undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Completion.Note = "x"
		})), linkOnly},
		{"the page restores the completion of another date", page, act("shared", link, undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Completion.DueTime = inYears(-1)
		})), linkOnly},
		{"the page restores and reschedules", page, act("shared", link, undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Rescheduled.DueTime = inYears(9)
		})), linkOnly},
		{"the page restores the user's renewal and the snooze", page, act("shared", link, restore), ""},
		{"the page undoes the restored snooze", page, act("shared", link, undo), ""},
		{"the page undoes the restored renewal", page, act("shared", link, undo), linkOnly},
		{"the page renews a day with a record", page, act("recorded", link, renewWithRecord), ""},
		{"a responder renews that day", responder, act("recorded", "responder", renewWithRecord), ""},
		{"the records move to the history", env.Client, keepOnly("recorded", actions), ""},
		{"a responder restores another name", responder, act("recorded", "responder", undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Completion.By = "eve"
		})), ownName},
		{"a responder restores it as the current completion", responder, act("recorded", "responder", undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.State = v1alpha1.StateCompleted
			s.Rescheduled = nil
		})), ownName},
		{"a responder restores the link's renewal", responder, act("recorded", "responder", restore), ""},
		{"the page renews another item", page, act("displaced", link, renewWithRecord), ""},
		{"a responder renews it again", responder, act("displaced", "responder", renewWithRecord), ""},
		{"only its deadlines are left", env.Client, keepOnly("displaced", deadlines), ""},
		{"a responder restores a deadline with another note", responder, act("displaced", "responder", undoAnd(func(s *v1alpha1.WorkItemSpec) {
			s.Completion.Note = "x"
		})), ownName},
		{"a responder restores the link's deadline", responder, act("displaced", "responder", restore), ""},
		{"a responder reschedules a generated item", responder, act("generated", "responder", move), generated},
	})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	day  = 24 * time.Hour
	year = 365 * day
)

// story follows an item through a deadline and into the next one. It controls the manager and its clock.
type story struct {
	*repository
	clock   framework.OffsetClock
	manager *framework.Manager
	// options apply to each manager.
	options []framework.ManagerOption

	// issues has the expected state of each issue. The last one belongs to the current deadline.
	issues []string
	// mail is what the watcher is expected to have.
	mail []string
}

// storyStep is an event of which the watcher must be notified.
type storyStep struct {
	act        func(*story)
	transition v1alpha1.Transition
	// state is how the mail names the event.
	state string
}

var storySteps = []storyStep{
	{(*story).createItem, v1alpha1.TransitionReminder, "Reminder"},
	{(*story).postpone, v1alpha1.TransitionCleared, "Rescheduled"},
	{func(s *story) { s.skipToDueTime(time.Minute) }, v1alpha1.TransitionOverdue, "Overdue"},
	{func(s *story) { s.skipToDueTime(2 * time.Hour) }, v1alpha1.TransitionEscalated, "Escalation 1"},
	{(*story).snooze, v1alpha1.TransitionCleared, "Snoozed"},
	{(*story).renew, v1alpha1.TransitionCleared, "Completed"},
	{func(s *story) { s.skipToDueTime(-time.Hour) }, v1alpha1.TransitionReminder, "Reminder"},
}

func startStory(r *repository, opts ...framework.ManagerOption) *story {
	s := &story{repository: r, options: opts}
	s.startManager()
	return s
}

// startManager does not wait for the caches, because the manager may crash before they are synced.
func (s *story) startManager() {
	s.manager = s.BeginManager(append(slices.Clone(s.options), framework.WithClock(s.clock))...)
}

func (s *story) createItem() {
	s.Item(itemName, remindAndEscalate(tracker), wrappers.Due(s.clock.Now().Add(time.Hour)))
}

func (s *story) postpone() {
	now := s.clock.Now()
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) { deadline.Reschedule(it, wrappers.DueTime(now.Add(3*day)), now) })
}

func (s *story) snooze() {
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) { deadline.SetSnooze(it, wrappers.DueTime(s.clock.Now().Add(day))) })
}

func (s *story) renew() {
	now := s.clock.Now()
	s.ChangeItem(itemName, func(it *v1alpha1.WorkItem) {
		deadline.Renew(it, wrappers.DueTime(now.Add(year)), deadline.Author{By: "Ada", Time: now})
	})
}

// skipToDueTime restarts the manager at the item's due time plus an offset.
func (s *story) skipToDueTime(offset time.Duration) {
	s.manager.Stop()
	s.clock.Offset = time.Until(deadline.CurrentDueTime(s.GetItem(itemName)).Add(offset))
	s.startManager()
}

// awaitItem waits until the item is reconciled and as wanted. It replaces the manager if that crashes.
func (s *story) awaitItem(what string, isWanted func(*v1alpha1.WorkItem) bool) {
	s.T.Helper()
	s.EventuallyItem(itemName, what, framework.Later, func(it *v1alpha1.WorkItem) bool {
		if s.manager.Crashed() {
			s.ShortenClaims(s.manager.Identity, time.Second)
			s.startManager()
		}
		s.ShortenAmbiguousWaits()
		return isReconciled(it) && isWanted(it)
	})
}

func isReconciled(it *v1alpha1.WorkItem) bool {
	return it.Status.UID == it.UID && it.Status.ObservedGeneration == it.Generation
}

func (s *story) awaitSent(transition v1alpha1.Transition) {
	s.T.Helper()
	s.awaitItem("has sent "+string(transition), hasSent(transition))
}

// expect adds the effects of a step to the expected issues and mail.
func (s *story) expect(step storyStep) {
	if step.transition == v1alpha1.TransitionReminder {
		s.issues = append(s.issues, "open")
	}
	number := len(s.issues)
	s.mail = append(s.mail, fmt.Sprintf("#%d %s", number, step.state))
	if step.state == "Completed" && s.issues[number-1] == "open" {
		s.issues[number-1] = "closed"
		s.mail = append(s.mail, fmt.Sprintf("#%d closed #%d", number, number))
	}
}

// check waits for the notification of a step, and checks the issues and the watcher's mailbox.
func (s *story) check(step storyStep) {
	s.T.Helper()
	s.awaitSent(step.transition)
	s.expect(step)
	s.wantIssues(s.issues...)
	s.awaitMail(s.mail...)
}

func (s *story) play(steps ...storyStep) {
	s.T.Helper()
	for _, step := range steps {
		step.act(s)
		s.check(step)
	}
}

func (r *repository) wantDueDateInTitle(got issue) {
	r.T.Helper()
	want := "(due " + deadline.CurrentDueTime(r.GetItem(itemName)).UTC().Format("2 January 2006, 15:04")
	if !strings.Contains(got.Title, want) {
		r.T.Errorf("the title is %q, want it to contain %q", got.Title, want)
	}
}

func testMailForEachStep(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.play(storySteps[0])
	description := s.listIssues()[0].Body + "\n\nI have asked the vendor for a quote."
	g.write(t, http.MethodPatch, s.issuePath(1), map[string]any{"body": description})

	s.play(storySteps[1])
	moved := s.listIssues()[0]
	s.wantDueDateInTitle(moved)

	s.play(storySteps[2:]...)
	issues := s.wantIssues("closed", "open")
	if issues[0].Body != description {
		t.Errorf("the description is %q, want it as the user left it: %q", issues[0].Body, description)
	}
	if issues[0].Title != moved.Title {
		t.Errorf("the closed issue has the title %q, want it to keep %q", issues[0].Title, moved.Title)
	}
	s.wantDueDateInTitle(issues[1])
}

// The first request to each path fails, so a comment also fails after its update has succeeded. Each retry waits for a claim
// to expire, so only a full run repeats the failures at every step.
func testBadGateway(t *testing.T, g *gitea) {
	t.Helper()
	var failed sync.Map
	s := startStory(g.newRepository(t, func(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
		if _, hasFailed := failed.LoadOrStore(call.Path, true); hasFailed {
			return forward()
		}
		return deliverytest.Response{Status: http.StatusBadGateway}
	}))
	for _, step := range storySteps {
		if framework.IsFullRun() {
			failed.Clear()
		}
		s.play(step)
	}
}

// awaitPause waits until the provider is paused, and returns the message of its Ready condition.
func (r *repository) awaitPause(reason string) string {
	r.T.Helper()
	var message string
	r.Eventually("the provider is paused", framework.Soon, func() error {
		p := &v1alpha1.NotificationProvider{}
		if err := r.Client.Get(r.T.Context(), client.ObjectKey{Namespace: r.Namespace, Name: tracker}, p); err != nil {
			return err
		}
		if p.Status.Pause == nil || p.Status.Pause.Reason != reason {
			return fmt.Errorf("the pause is %+v, want the reason %s", p.Status.Pause, reason)
		}
		if !meta.IsStatusConditionFalse(p.Status.Conditions, v1alpha1.ConditionReady) {
			return fmt.Errorf("the conditions are %+v, want Ready to be False", p.Status.Conditions)
		}
		message = meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady).Message
		return nil
	})
	return message
}

func testRenamedRepository(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	s.play(storySteps[:2]...)
	previousURL := s.apiURL()
	name := s.name + "-renamed"
	g.write(t, http.MethodPatch, s.path(), map[string]any{"name": name})
	s.repository = g.serveRepository(s.Env, name, nil)

	storySteps[2].act(s)
	if message := s.awaitPause(outcome.ReasonRedirected); !strings.Contains(message, "previousURLs") {
		t.Errorf("the provider reports %q, want it to name previousURLs", message)
	}
	s.ChangeProvider(tracker, func(p *v1alpha1.NotificationProvider) {
		s.setURL(p)
		p.Spec.Ticket.PreviousURLs = []v1alpha1.TicketURL{v1alpha1.TicketURL(previousURL)}
	})
	s.check(storySteps[2])
	s.play(storySteps[3:]...)
}

// The repository is archived before a creation, and again before a comment.
func testArchivedRepository(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	for _, step := range storySteps[:2] {
		g.write(t, http.MethodPatch, s.path(), map[string]any{"archived": true})
		step.act(s)
		if message := s.awaitPause(outcome.ReasonForbidden); !strings.Contains(message, "archived") {
			t.Errorf("the provider reports %q, want it to mention the archived repository", message)
		}
		g.write(t, http.MethodPatch, s.path(), map[string]any{"archived": false})
		s.check(step)
		awaitReadyReason(s.Env, tracker, v1alpha1.ReasonReconciled)
	}
}

// The item is restored before each step, and again while the step's notification is pending.
func testRestoreAtEachStep(t *testing.T, g *gitea) {
	t.Helper()
	s := startStory(g.newRepository(t, nil))
	restoreWith := func(controllers ...string) {
		s.manager.Stop()
		restore(s.Env)
		s.options = []framework.ManagerOption{framework.Run(controllers...)}
		s.startManager()
		s.awaitItem("is adopted", isReconciled)
	}
	s.play(storySteps[0])
	for _, step := range storySteps[1:] {
		restoreWith(options.WorkItem)
		step.act(s)
		s.AwaitIntent(itemName, tracker, step.transition, v1alpha1.NotificationPending)
		restoreWith(options.WorkItem, options.Dispatcher)
		s.check(step)
	}
}

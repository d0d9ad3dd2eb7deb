// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// These name the entries of the schedules and the objects of the source, and say what a user does with their items.
const (
	leftOpen     = "open"
	acknowledged = "acked"
	finished     = "done"
)

// lookalike is a schedule that keeps its name, and differs from the renamed one only in its description.
const lookalike = "annex"

// plannedItems counts an overdue and an upcoming item for each entry of two schedules, and an item for each object of the source.
const plannedItems = 2*2*3 + 3

// revision has the names in one commit of a user's manifests.
type revision struct{ schedule, source, webhook, tracker string }

func (v revision) targets() []v1alpha1.NotifyTarget {
	return wrappers.Targets([]string{v.webhook, v.tracker})
}

// The test is not parallel, because the planner of each test would reconcile the sources of all.
func TestRenamingRepeatsAndLosesNothing(t *testing.T) {
	g := startGitea(t)
	original := revision{schedule: "doors", source: "audit", webhook: "pager", tracker: tracker}
	renamed := revision{schedule: "fire-doors", source: "yearly-audit", webhook: "on-call", tracker: renamedTracker}
	withRenamedProviders := renamed
	withRenamedProviders.schedule = original.schedule
	withRenamedProviders.source = original.source

	for order, tc := range map[string]struct {
		isNewFirst bool
		commits    []revision
	}{
		"deletion first": {false, []revision{renamed}},
		// Two schedules or sources that exist together and name different providers each get their own items.
		"new names first": {true, []revision{withRenamedProviders, renamed}},
	} {
		t.Run(order, func(t *testing.T) {
			r := startRenaming(g.newRepository(t, nil), original)
			r.actAsUsers()
			before := r.listHeard()
			for _, next := range tc.commits {
				r.sync(next, tc.isNewFirst)
			}
			r.wantNoRepeats(before)
			r.wantNoSilence()
			r.renameItem(tc.isNewFirst)
			r.finishAll()
		})
	}
}

// renaming is a cluster that follows a user's manifests.
type renaming struct {
	*repository
	manager *framework.Manager
	webhook *deliverytest.Endpoint
	// webhookSpec and trackerSpec are the same under each name.
	webhookSpec, trackerSpec v1alpha1.NotificationProviderSpec
	current                  revision
	// overdue is the latest due time of the daily schedules.
	overdue time.Time
}

func startRenaming(repo *repository, v revision) *renaming {
	repo.T.Helper()
	r := &renaming{repository: repo, current: v, overdue: time.Now().UTC().Add(-12 * time.Hour).Truncate(time.Minute)}
	r.webhook = r.Provider(v.webhook, nil)
	r.webhookSpec = r.NewProvider(v.webhook).Spec
	sample := &v1alpha1.NotificationProvider{}
	r.Await("reading the provider", r.Client.Get(r.T.Context(), client.ObjectKey{Namespace: r.Namespace, Name: v.tracker}, sample))
	r.trackerSpec = sample.Spec

	for _, name := range []string{v.schedule, lookalike} {
		s := r.newSchedule(name, v)
		for _, entry := range s.Spec.Each {
			r.Create(recurrence.NewItem(s, entry, r.overdue)) // A new schedule creates no overdue items.
		}
		r.Create(s)
	}
	for _, name := range []string{leftOpen, acknowledged, finished} {
		object := &corev1.ConfigMap{ObjectMeta: r.named(name), Data: map[string]string{"due": r.overdue.Format(time.RFC3339)}}
		object.Labels = map[string]string{"audited-by": r.Namespace}
		r.Create(object)
	}
	r.Create(r.newSource(v))
	r.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := r.Client.Delete(ctx, r.newSource(r.current)); client.IgnoreNotFound(err) != nil {
			r.T.Error("deleting the source:", err)
		}
	})
	r.Item(itemName, wrappers.Notify(v.webhook, v.tracker))

	r.manager = r.StartManager()
	r.StartManager(framework.Run(options.Schedule))
	r.StartManager(framework.Run(options.Source), framework.WatchAllNamespaces)
	r.Eventually("each item has an issue", framework.Soon, func() error {
		if got := len(r.listIssues()); got < plannedItems+1 {
			return fmt.Errorf("got %d issues", got)
		}
		return nil
	})
	r.awaitSettled()
	return r
}

func (r *renaming) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: r.Namespace, Name: name}
}

func (r *renaming) newSchedule(name string, v revision) *v1alpha1.WorkItemSchedule {
	s := &v1alpha1.WorkItemSchedule{ObjectMeta: r.named(name)}
	s.Spec.Schedule = r.overdue.Format("4 15 * * *")
	s.Spec.Each = []v1alpha1.ScheduledFor{{Name: leftOpen}, {Name: acknowledged}, {Name: finished}}
	s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{
		Title: "Check the doors", Notify: v.targets(), Reminders: []v1alpha1.Reminder{{Before: "1d"}},
	}
	if name == lookalike {
		s.Spec.Template.Spec.Description = "In the annex"
	}
	return s
}

func (r *renaming) newSource(v revision) *v1alpha1.WorkItemSource {
	src := &v1alpha1.WorkItemSource{Name: v.source}
	src.Spec.Resource = v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"}
	src.Spec.Selector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"audited-by": v1alpha1.LabelValue(r.Namespace)}}
	src.Spec.DueTimeExpression = "object.data.due"
	src.Spec.TitleExpression = "'Audit ' + object.metadata.name"
	src.Spec.Template.Spec.Notify = v.targets()
	return src
}

// roleOf returns what a user does with an item.
func roleOf(it *v1alpha1.WorkItem) string {
	if it.Labels[v1alpha1.LabelSource] != "" {
		return strings.TrimPrefix(it.Spec.Title, "Audit ")
	}
	if it.Labels[v1alpha1.LabelSchedule] == "" {
		return acknowledged
	}
	return it.Labels[v1alpha1.LabelEntry]
}

func acknowledgeInAnyPhase(it *v1alpha1.WorkItem) {
	acknowledge(it)
	if it.Status.Phase == v1alpha1.PhaseOpen {
		it.Spec.Acknowledgement.Occurrence++
		it.Spec.Acknowledgement.DueTime = deadline.CurrentDueTime(it)
	}
}

func (r *renaming) actAsUsers() {
	r.T.Helper()
	counts := map[string]int{}
	for _, it := range r.Items() {
		counts[roleOf(&it)]++
		switch roleOf(&it) {
		case acknowledged:
			r.ChangeItem(it.Name, acknowledgeInAnyPhase)
		case finished:
			r.ChangeItem(it.Name, complete)
		}
	}
	if counts[leftOpen] != 5 || counts[acknowledged] != 6 || counts[finished] != 5 {
		r.T.Fatalf("got the items %v, want 5 open, 6 acknowledged and 5 finished ones", counts)
	}
	r.awaitSettled()
}

// sync applies a commit and prunes the former names. The controllers react to the first half before the second one begins.
func (r *renaming) sync(next revision, isNewFirst bool) {
	r.T.Helper()
	if isNewFirst {
		r.apply(next)
		r.awaitPlanner(next, next.schedule != r.current.schedule)
		r.prune(next)
	} else {
		r.prune(next)
		r.awaitItems("the open items miss their providers", func(it *v1alpha1.WorkItem) bool {
			return roleOf(it) == finished || meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
		})
		r.apply(next)
	}
	r.current = next
	r.awaitPlanner(next, false)
	r.awaitSettled()
}

func (r *renaming) apply(next revision) {
	r.T.Helper()
	if next.webhook != r.current.webhook {
		r.Create(&v1alpha1.NotificationProvider{ObjectMeta: r.named(next.webhook), Spec: r.webhookSpec})
		r.Create(&v1alpha1.NotificationProvider{ObjectMeta: r.named(next.tracker), Spec: r.trackerSpec})
	}
	retarget := func(s *v1alpha1.WorkItemSchedule) { s.Spec.Template.Spec.Notify = next.targets() }
	if next.schedule == r.current.schedule {
		framework.Change(r.Env, &v1alpha1.WorkItemSchedule{}, next.schedule, retarget)
		framework.Change(r.Env, &v1alpha1.WorkItemSource{}, next.source, func(s *v1alpha1.WorkItemSource) {
			s.Spec.Template.Spec.Notify = next.targets()
		})
	} else {
		r.Create(r.newSchedule(next.schedule, next))
		r.Create(r.newSource(next))
	}
	framework.Change(r.Env, &v1alpha1.WorkItemSchedule{}, lookalike, retarget)
	r.ChangeItem(itemName, func(it *v1alpha1.WorkItem) { it.Spec.Notify = next.targets() })
}

func (r *renaming) prune(next revision) {
	r.T.Helper()
	var former []client.Object
	if next.webhook != r.current.webhook {
		former = append(former, r.NewProvider(r.current.webhook), r.NewProvider(r.current.tracker))
	}
	if next.schedule != r.current.schedule {
		former = append(former, r.newSchedule(r.current.schedule, r.current), r.newSource(r.current))
	}
	for _, object := range former {
		r.Await("pruning "+object.GetName(), r.Client.Delete(r.T.Context(), object))
	}
}

// awaitPlanner waits until the planner has reconciled the schedule and the source of a revision. hasTwins is true while
// their former names exist.
func (r *renaming) awaitPlanner(v revision, hasTwins bool) {
	r.T.Helper()
	isDuplicate := func(conditions []metav1.Condition) bool {
		return meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionDuplicate)
	}
	r.Eventually("the planner has seen the commit", framework.Soon, func() error {
		s := r.newSchedule(v.schedule, v)
		r.Await("reading the schedule", r.Client.Get(r.T.Context(), client.ObjectKeyFromObject(s), s))
		if s.Status.ObservedGeneration != s.Generation || isDuplicate(s.Status.Conditions) != hasTwins {
			return fmt.Errorf("the schedule has the status %+v", s.Status)
		}
		src := r.newSource(v)
		r.Await("reading the source", r.Client.Get(r.T.Context(), client.ObjectKeyFromObject(src), src))
		if src.Status.ObservedGeneration != src.Generation || isDuplicate(src.Status.Conditions) != hasTwins {
			return fmt.Errorf("the source has the status %+v", src.Status)
		}
		return nil
	})
}

func (r *renaming) awaitItems(what string, isWanted func(*v1alpha1.WorkItem) bool) {
	r.T.Helper()
	r.Eventually(what, framework.Soon, func() error {
		for _, it := range r.Items() {
			if !isWanted(&it) {
				return fmt.Errorf("%s has the labels %v, the spec %+v and the status %+v", it.Name, it.Labels, it.Spec, it.Status)
			}
		}
		return nil
	})
}

// awaitSettled waits until the items follow the current revision, and have nothing left to send.
func (r *renaming) awaitSettled() {
	r.T.Helper()
	r.awaitItems("the items have settled", func(it *v1alpha1.WorkItem) bool {
		if !slices.Contains([]string{"", r.current.schedule, lookalike}, it.Labels[v1alpha1.LabelSchedule]) {
			return false
		}
		if !slices.Contains([]string{"", r.current.source}, it.Labels[v1alpha1.LabelSource]) {
			return false
		}
		isOpen := it.Spec.State != v1alpha1.StateCompleted
		if isOpen && !slices.Equal(intent.NamedProviders(it), []string{r.current.webhook, r.current.tracker}) {
			return false
		}
		for _, problem := range []string{v1alpha1.ConditionProviderMissing, v1alpha1.ConditionDegraded} {
			if meta.IsStatusConditionTrue(it.Status.Conditions, problem) {
				return false
			}
		}
		isSending := slices.ContainsFunc(it.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
		return isReconciled(it) && !isSending
	})
}

// heard is what the receivers have got for an item.
type heard struct {
	// transitions are the webhook's messages.
	transitions []string
	issue       issue
}

func (r *renaming) listHeard() map[string]heard {
	r.T.Helper()
	transitions := map[string][]string{}
	for _, call := range r.webhook.Calls() {
		var event message.Event
		r.Await("decoding a message", json.Unmarshal(call.Body, &event))
		transitions[event.Data.Name] = append(transitions[event.Data.Name], event.Data.Transition)
	}
	issues := map[string]issue{}
	for _, got := range r.listIssues() {
		issues[strconv.Itoa(got.Number)] = got
	}
	all := map[string]heard{}
	for _, it := range r.Items() {
		h := heard{transitions: transitions[it.Name]}
		for _, in := range it.Status.Notifications {
			if number, _, isTicket := outcome.ParseTicketReceipt(in.Receipt); isTicket {
				h.issue = issues[number]
			}
		}
		all[it.Name] = h
	}
	return all
}

func (r *renaming) wantNoRepeats(before map[string]heard) {
	r.T.Helper()
	after := r.listHeard()
	if len(after) != len(before) || len(r.listIssues()) != len(before) {
		r.T.Errorf("got %d items and %d issues, want %d of each", len(after), len(r.listIssues()), len(before))
	}
	ofLookalike := 0
	for _, it := range r.Items() {
		if it.Labels[v1alpha1.LabelSchedule] == lookalike && it.Spec.Description != "" {
			ofLookalike++
		}
		allowed := 0
		if roleOf(&it) == leftOpen && it.Status.Phase == v1alpha1.PhaseOverdue {
			allowed = 1
		}
		was := before[it.Name]
		is := after[it.Name]
		if len(is.transitions) > len(was.transitions)+allowed {
			r.T.Errorf("%s: the webhook got %v, want at most %d more than %v", it.Name, is.transitions, allowed, was.transitions)
		}
		if is.issue.Number != was.issue.Number || is.issue.State != was.issue.State {
			r.T.Errorf("%s: the issue is %+v, want the number and state of %+v", it.Name, is.issue, was.issue)
		}
		if is.issue.Comments > was.issue.Comments+allowed {
			r.T.Errorf("%s: the issue has %d comments, want at most %d", it.Name, is.issue.Comments, was.issue.Comments+allowed)
		}
	}
	if ofLookalike != 6 {
		r.T.Errorf("the schedule with the same title has %d items, want its own 6", ofLookalike)
	}
}

// wantNoSilence gives each unfinished item something new to say, and expects it at both receivers.
func (r *renaming) wantNoSilence() {
	r.T.Helper()
	before := r.listHeard()
	for _, it := range r.Items() {
		if roleOf(&it) == finished {
			continue
		}
		r.ChangeItem(it.Name, func(it *v1alpha1.WorkItem) {
			it.Spec.Acknowledgement = nil
			if it.Status.Phase != v1alpha1.PhaseOverdue {
				makeOverdue(it)
				return
			}
			wrappers.Escalate(time.Second, r.current.webhook, r.current.tracker)(it)
		})
	}
	r.Eventually("the unfinished items reach both receivers", framework.Soon, func() error {
		after := r.listHeard()
		for _, it := range r.Items() {
			was := before[it.Name]
			is := after[it.Name]
			isHeard := len(is.transitions) > len(was.transitions) && is.issue.Comments > was.issue.Comments
			if isHeard != (roleOf(&it) != finished) {
				return fmt.Errorf("%s: the receivers had %+v, and have %+v", it.Name, was, is)
			}
		}
		return nil
	})
	r.awaitSettled()
}

// renameItem renames an acknowledged WorkItem, and expects a new item with an issue of its own.
func (r *renaming) renameItem(isNewFirst bool) {
	r.T.Helper()
	const newName = "renewal"
	r.ChangeItem(itemName, acknowledge)
	r.awaitSettled()
	old := r.listHeard()[itemName]
	create := func() {
		r.Item(newName, wrappers.Notify(r.current.webhook, r.current.tracker))
		r.AwaitReported(newName, v1alpha1.NotificationSent, 2)
	}
	if isNewFirst {
		create()
	}
	closing := r.awaitClosingOutbox()
	r.Await("deleting the item", r.Client.Delete(r.T.Context(), r.GetItem(itemName)))
	r.EventuallyOutbox(closing, "is activated", framework.Soon, framework.HasReason(v1alpha1.ReasonResolvingAfterDeletion))
	if !isNewFirst {
		create()
	}
	got := r.listHeard()[newName]
	if !slices.Equal(got.transitions, []string{string(v1alpha1.TransitionOverdue)}) || got.issue.Number <= old.issue.Number {
		r.T.Errorf("the receivers have %+v for the renamed item, want Overdue and a new issue", got)
	}
}

// awaitClosingOutbox returns the name of the dormant outbox that closes the WorkItem's issue after a deletion.
func (r *renaming) awaitClosingOutbox() (name string) {
	r.T.Helper()
	r.Eventually("a dormant outbox knows the issue", framework.Soon, func() error {
		for _, ob := range r.Outboxes() {
			isOwn := ob.Spec.WorkItemRef.Name == itemName && ob.Spec.ProviderName == r.current.tracker
			if isOwn && outbox.IsDormant(&ob) && ob.Status.Receipt != "" {
				name = ob.Name
				return nil
			}
		}
		return fmt.Errorf("%s has none for %s", itemName, r.current.tracker)
	})
	return name
}

// finishAll completes the items, and expects that each has had one issue, which is closed.
func (r *renaming) finishAll() {
	r.T.Helper()
	for _, it := range r.Items() {
		r.ChangeItem(it.Name, complete)
	}
	r.awaitSettled()
	// The outbox that closes the deleted item's issue waits for requests in flight.
	r.manager.Stop()
	r.StartManager(framework.WithClock(framework.OffsetClock{Offset: time.Hour}))
	r.Eventually("every issue is closed", framework.Soon, func() error {
		for _, got := range r.listIssues() {
			if got.State != "closed" {
				return fmt.Errorf("got the issue %+v", got)
			}
		}
		return nil
	})
	r.wantIssues(slices.Repeat([]string{"closed"}, plannedItems+2)...) // The WorkItem has had two names.
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// state is the content of the store at one time, and the item whose views are rendered.
type state struct {
	objects objects
	now     time.Time
	item    *v1alpha1.WorkItem
	// isSettled is true if a manager is running and has had time to record everything.
	isSettled bool
	// isTenant is true if the user may read only the item's namespace.
	isTenant bool
}

// unfinished is an outbox of the item that has no result yet, with the dispatcher's next step.
type unfinished struct {
	outbox *v1alpha1.NotificationOutbox
	action outbox.Action
	cause  outbox.Cause
}

func (s state) findProvider(name string) *v1alpha1.NotificationProvider {
	key := client.ObjectKey{Namespace: itemNamespace, Name: path.Base(name)}
	if key.Name == oracle.Pager {
		key.Namespace = sharedNamespace
	}
	p, ok := transform(s.objects[v1alpha1.KindNotificationProvider][key]).(*v1alpha1.NotificationProvider)
	if !ok || (key.Namespace == sharedNamespace && p.Spec.SharedWith == nil) {
		return nil
	}
	return p
}

func (s state) findOutbox(name string) *v1alpha1.NotificationOutbox {
	ob, _ := s.objects[v1alpha1.KindNotificationOutbox][client.ObjectKey{Namespace: itemNamespace, Name: name}].(*v1alpha1.NotificationOutbox)
	return ob
}

// listUnfinished decides as a dispatcher would whose cache is up to date.
func (s state) listUnfinished() (out []unfinished) {
	for _, in := range s.item.Status.Notifications {
		ob := s.findOutbox(in.OutboxName)
		if ob == nil || apiutil.IsFinished(&ob.Status) || ob.Spec.WorkItemRef.UID != s.item.UID {
			continue
		}
		p := s.findProvider(in.ProviderName)
		f := outbox.Facts{
			Outbox: ob, Item: s.item, IsItemLive: true, Provider: p, Quiet: outbox.QuietHours(s.item, p, s.findProvider),
			FindOutbox: s.findOutbox, Now: s.now,
		}
		if p != nil && providerhealth.IsPauseInForce(p.Status.Pause, p, s.now) {
			f.Pause = p.Status.Pause
		}
		d := outbox.Decide(f)
		out = append(out, unfinished{ob, d.Action, d.Cause})
	}
	return out
}

// hasStableCauses is false just after time alone has changed a cause, which a queued outbox notices at its next poll,
// when its group is due, or when the sibling ahead of it has been sent.
func (s state) hasStableCauses() bool {
	before := s
	before.now = s.now.Add(-oracle.Lag)
	if chat := s.findProvider(oracle.Chat); chat != nil && chat.Spec.Grouping != nil {
		before.now = before.now.Add(-chat.Spec.Grouping.Wait.Duration)
	}
	all := s.listUnfinished()
	for _, u := range all {
		// Before its creation, an outbox would seem to wait for quiet hours that had not begun.
		created := s
		created.now = u.outbox.CreationTimestamp.Time
		isRecent := created.now.After(before.now)
		if (isRecent || s.isInFirstAttempt(u.outbox)) && !slices.Contains(created.listUnfinished(), u) {
			return false
		}
	}
	isBehindSibling := func(u unfinished) bool {
		return u.cause == outbox.CauseQuietHours && slices.ContainsFunc(all, func(other unfinished) bool {
			return other.outbox.Spec.ProviderName == u.outbox.Spec.ProviderName && !other.cause.IsBlocking()
		})
	}
	return slices.Equal(all, before.listUnfinished()) && !slices.ContainsFunc(all, isBehindSibling)
}

// isInFirstAttempt reports whether a replica has claimed an outbox and recorded nothing yet. Its request is not stopped by
// quiet hours that have begun since.
func (s state) isInFirstAttempt(ob *v1alpha1.NotificationOutbox) bool {
	_, isClaimed := s.objects[kindLease][client.ObjectKeyFromObject(ob)]
	return isClaimed && outbox.StateOf(ob) == outbox.StateNew
}

// listSituations describes what may affect the views. Only a state with a new situation is worth rendering.
func (s state) listSituations() []string {
	out := []string{fmt.Sprintln(s.item.Status.Phase, deadline.Wanted(s.item), s.item.Spec.Acknowledgement != nil)}
	for _, in := range s.item.Status.Notifications {
		out = append(out, fmt.Sprintln(in.Phase, in.Reason, s.findOutbox(in.OutboxName) == nil, s.findProvider(in.ProviderName) == nil))
	}
	for _, u := range s.listUnfinished() {
		name := u.outbox.Spec.ProviderName
		out = append(out, fmt.Sprintln(s.isSettled, u.action, u.cause, outbox.StateOf(u.outbox), apiutil.DeliveredCondition(&u.outbox.Status).Reason,
			path.Dir(name), s.findProvider(name) == nil))
	}
	return out
}

// sampleStates runs a sequence and returns the states that have a situation which was not seen before.
func sampleStates(t *testing.T, plan []step, isSeen map[string]bool) (out []state) {
	t.Helper()
	inspectPlan(t, plan, func(w *world) {
		s := state{objects: w.store.objects, now: time.Now().Add(-time.Nanosecond)}
		for _, obj := range w.store.objects.list(v1alpha1.KindWorkItem) {
			s.item, _ = obj.(*v1alpha1.WorkItem)
			s.isSettled = len(w.processes) > 0 && time.Since(w.lastChange) > 3*time.Second && s.hasStableCauses()
			known := len(isSeen)
			for _, situation := range s.listSituations() {
				isSeen[situation] = true
			}
			if len(isSeen) == known {
				continue
			}
			s.objects = objects{}
			for kind, stored := range w.store.objects {
				s.objects[kind] = maps.Clone(stored)
			}
			out = append(out, s)
		}
	})
	return out
}

func TestViewsAgreeWithTheDispatcher(t *testing.T) {
	t.Parallel()
	isSeen, compared := map[string]bool{}, map[outbox.Cause]int{}
	for _, seed := range selectSeeds(1 + *sequences/10) {
		for _, s := range sampleStates(t, generatePlan(seed), isSeen) {
			if s.isSettled {
				for _, u := range s.listUnfinished() {
					compared[u.cause]++
				}
			}
			t.Run(fmt.Sprintf("seed %d at %s", seed, s.now.UTC().Format(time.TimeOnly)), func(t *testing.T) {
				t.Parallel()
				checkViews(t, s)
			})
		}
	}
	t.Logf("Compared causes: %v", compared)
	if len(compared) < 3 && *sequences >= sampleSize {
		t.Error("The sampled states have too few causes")
	}
}

// Random plans hardly ever reach this state, because the outbox records the rate limit at once unless it has just done so.
func TestViewsAgreeWhileAReleasedResolveWaitsForTheRateLimit(t *testing.T) {
	t.Parallel()
	items := []string{"a"}
	plan := []step{
		{kind: oracle.SetRateLimit, provider: oracle.Pager, duration: time.Minute, wait: time.Second},
		{kind: oracle.Create, items: items, policy: oracle.Policy{Notify: []string{oracle.Pager}}, wait: 10 * time.Second},
		{kind: oracle.Unshare, provider: oracle.Pager, wait: time.Second},
		{kind: oracle.Complete, items: items, wait: time.Second},
		{kind: oracle.Repair, provider: oracle.Pager, wait: time.Second},
		{kind: oracle.Unshare, provider: oracle.Pager, wait: time.Second},
		{kind: oracle.Repair, provider: oracle.Pager, wait: 5 * time.Second},
	}
	hasEndedBlock := false
	for _, s := range sampleStates(t, plan, map[string]bool{}) {
		checkViews(t, s)
		for _, u := range s.listUnfinished() {
			if s.isSettled && u.action == outbox.Attempt && outbox.RecordedCause(u.outbox) == outbox.CauseProviderNotFound {
				hasEndedBlock = true
			}
		}
	}
	if !hasEndedBlock {
		t.Error("Want a state in which the outbox still records the block that has ended")
	}
}

// A tenant cannot check the outbox's reason against the shared provider, so that reason must be current.
func TestTenantSeesTheRateLimitOfARestoredProvider(t *testing.T) {
	t.Parallel()
	items := []string{"a"}
	for _, block := range []oracle.Kind{oracle.Unshare, oracle.Suspend} {
		for _, interval := range []time.Duration{20 * time.Second, time.Minute} {
			t.Run(fmt.Sprint(block, " ", interval), func(t *testing.T) {
				t.Parallel()
				plan := []step{
					{kind: oracle.SetRateLimit, provider: oracle.Pager, duration: interval, wait: time.Second},
					{kind: oracle.Create, items: items, policy: oracle.Policy{Notify: []string{oracle.Pager}}, wait: 10 * time.Second},
					{kind: block, provider: oracle.Pager, wait: time.Second},
					{kind: oracle.Complete, items: items, wait: time.Second},
					{kind: oracle.Repair, provider: oracle.Pager, wait: 5 * time.Second},
				}
				hasWaited := false
				for _, s := range sampleStates(t, plan, map[string]bool{}) {
					isReleased := slices.ContainsFunc(s.listUnfinished(), func(u unfinished) bool { return u.action == outbox.Attempt })
					if !isReleased || s.item.Status.Phase != v1alpha1.PhaseCompleted {
						continue
					}
					s.isTenant = true
					checkViews(t, s)
					if strings.Contains(renderViews(t, s).explanation, v1alpha1.ReasonWaitingForRateLimit) {
						hasWaited = true
					}
				}
				if !hasWaited {
					t.Error("Want a state in which explain shows the rate limit")
				}
			})
		}
	}
}

func checkViews(t *testing.T, s state) {
	t.Helper()
	v := renderViews(t, s)
	var explanation explain.Explanation
	if err := json.Unmarshal([]byte(v.explanation), &explanation); err != nil {
		t.Fatal(err)
	}
	if !s.isSettled {
		return // The views read the status, which may be out of date.
	}
	all := s.listUnfinished()
	for _, u := range all {
		label := snapshot.NotificationLabel(u.outbox.Spec.IdempotencyKey)
		i := slices.IndexFunc(explanation.Findings, func(f explain.Finding) bool { return f.Notification == label })
		if i < 0 {
			t.Fatalf("explain omits %s:\n%s", label, v.explanation)
		}
		finding := explanation.Findings[i]
		isExplained := u.isExplainedBy(finding.State) || u.isRecentSecretBlock(finding, s.now)
		if !isExplained || finding.State == explain.NotWatched {
			t.Errorf("The cause is %q, but explain shows %+v", u.cause, finding)
		}
		if isComplete := !strings.Contains(v.itemPage, "earlier transition"); isComplete && !strings.Contains(v.itemPage, ">"+string(finding.State)+"<") {
			t.Errorf("The board does not show the state %s of %s", finding.State, label)
		}
		if !strings.Contains(v.timeline, label) {
			t.Errorf("timeline omits %s:\n%s", label, v.timeline)
		}
	}
	checkList(t, v.list, all)
	if v.answerPage != "" {
		checkPageState(t, s, v.answerPage)
	}
}

func checkPageState(t *testing.T, s state, page string) {
	t.Helper()
	isOverdue := s.item.Status.Phase == v1alpha1.PhaseOverdue
	label := "Overdue"
	if isOverdue && deadline.CalendarOf(s.item).IsDueToday(apiutil.TimeOf(deadline.CurrentDueTime(s.item)), s.now) {
		label = "Due today"
	}
	if strings.Contains(page, ">"+label+"<") != isOverdue {
		t.Errorf("The phase is %s, but the answer page is:\n%s", s.item.Status.Phase, page)
	}
}

// isExplainedBy requires the word for the cause. For a shared provider, explain reads only the outbox, which records
// only blocks. It must not report a result, or a block that the status does not show.
func (u unfinished) isExplainedBy(shown explain.State) bool {
	isShared := path.Base(u.outbox.Spec.ProviderName) == oracle.Pager
	if u.action == outbox.Wait && (u.cause.IsBlocking() || !isShared) {
		return string(shown) == string(u.cause.Names().Finding)
	}
	isBlock := outbox.Cause(shown).IsBlocking() && string(shown) != string(u.cause.Names().Finding)
	return !isBlock && !slices.Contains([]explain.State{"Sent", "Superseded", "Held", "DeadLettered"}, shown)
}

// maxReasonDelay is how long an outbox that waits for the rate limit may keep the reason of a block that has ended. The
// dispatcher writes the rate limit at most every 10 seconds, and a queued outbox polls every 5.
const maxReasonDelay = 15 * time.Second

// isRecentSecretBlock reports whether explain shows, with a caveat, a Secret that was missing just now. If the Secret
// returned before the provider's status reported it, no object shows that the block has ended.
func (u unfinished) isRecentSecretBlock(finding explain.Finding, now time.Time) bool {
	if finding.State != v1alpha1.ReasonSecretNotFound || !strings.Contains(finding.Why, "may be out of date") {
		return false
	}
	blockStart := apiutil.TimeOf(u.outbox.Status.ExcusedSince)
	return now.Sub(blockStart) < maxReasonDelay
}

// checkList checks the item's row, whose one notice stands for all notifications.
func checkList(t *testing.T, row string, all []unfinished) {
	t.Helper()
	shows := func(notices ...string) bool {
		return slices.ContainsFunc(strings.Fields(row), func(word string) bool { return slices.Contains(notices, word) })
	}
	var notices []string
	for _, u := range all {
		notice := string(u.cause.Names().Notice)
		notices = append(notices, notice)
		if u.action != outbox.Wait && u.action != outbox.Attempt { // It is about to finish, and may still be blocked.
			notices = append(notices, string(outbox.RecordedCause(u.outbox).Names().Notice))
		}
		looksDone := shows("Sent", "Superseded", "NotDue", "Nobody") && u.cause != outbox.CauseSnooze
		if looksDone || (u.cause.IsBlocking() && notice != "Pending" && shows("Pending")) {
			t.Errorf("The cause of %s is %q, but list shows: %s", u.outbox.Name, u.cause, row)
		}
	}
	if shows("Suspended", "Quiet") && !shows(notices...) {
		t.Errorf("The causes call for %q, but list shows: %s", notices, row)
	}
}

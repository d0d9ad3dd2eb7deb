// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var groupTime = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

// newGroupMember returns the facts of a notification after grouped requests with the given results.
func newGroupMember(results ...outcome.Result) outbox.Facts {
	f := outbox.Facts{
		Outbox: wrappers.MakeOutbox("report", "ops").Obj(), Item: wrappers.MakeWorkItem("report", "ops").Obj(),
		Provider: wrappers.MakeProvider("ops", "ops").Type(v1alpha1.ProviderSlack).Obj(), Now: groupTime,
	}
	f.Provider.Spec.Grouping = &v1alpha1.Grouping{Wait: v1alpha1.Duration{Duration: time.Minute}}
	f.Outbox.Spec.Payload.Entry = &v1alpha1.GroupEntry{Headline: "Overdue: Report"}
	for _, res := range results {
		start := outbox.RunningAttempt{Number: f.Outbox.Status.Attempts + 1, Holder: "a", Group: "1f", At: f.Now}
		f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, start, outbox.GroupResult(res), f.Now, f.Now)
	}
	return f
}

func TestGroupingAfterFailures(t *testing.T) {
	t.Parallel()
	repeat := func(n int, res outcome.Result) []outcome.Result { return slices.Repeat([]outcome.Result{res}, n) }
	partial := outcome.Result{
		Class: outcome.Accepted, Follow: outcome.FollowRetry, Reason: outcome.ReasonRecipientsDeferred,
		Recipients: []outcome.Recipient{{ID: "1", State: outcome.RecipientAccepted}, {ID: "2", State: outcome.RecipientDeferred}},
	}
	for name, tc := range map[string]struct {
		results   []outcome.Result
		isGrouped bool
	}{
		"no attempt":               {nil, true},
		"rate limited":             {repeat(5, httpcall.FromStatus(429)), true},
		"unreachable":              {repeat(5, outcome.NotSent(outcome.ReasonConnectionRefused, "")), true},
		"cancelled":                {repeat(5, outcome.NoResponse(outcome.ReasonCancelled, "")), true},
		"two timeouts":             {repeat(2, outcome.NoResponse(outcome.ReasonTimeout, "")), true},
		"two failed logins":        {repeat(2, httpcall.FromStatus(401)), true},
		"three server errors":      {repeat(3, httpcall.FromStatus(500)), false},
		"three denials":            {repeat(3, httpcall.FromStatus(403)), false},
		"an unclear response":      {repeat(1, httpcall.FromStatus(999)), false},
		"rejected content":         {repeat(1, httpcall.FromStatus(400)), false},
		"rejected, then throttled": {[]outcome.Result{httpcall.FromStatus(413), httpcall.FromStatus(429)}, false},
		"partly delivered":         {repeat(1, partial), false},
	} {
		f := newGroupMember(tc.results...)
		if _, got := outbox.GroupingWait(f); got != tc.isGrouped || f.Outbox.Status.Phase == v1alpha1.OutboxDeadLettered {
			t.Errorf("%s: grouped is %t in phase %s, want %t", name, got, f.Outbox.Status.Phase, tc.isGrouped)
		}
	}
}

func TestGroupingWaitDependsOnPriorityAndEntry(t *testing.T) {
	t.Parallel()
	f := newGroupMember()
	if wait, isGrouped := outbox.GroupingWait(f); wait != time.Minute || !isGrouped {
		t.Errorf("Normal: %s, %t", wait, isGrouped)
	}
	f.Item.Spec.Priority = v1alpha1.PriorityCritical
	if wait, isGrouped := outbox.GroupingWait(f); wait != 0 || !isGrouped {
		t.Errorf("Critical: %s, %t", wait, isGrouped)
	}
	f.Outbox.Spec.Payload.Entry = nil
	if _, isGrouped := outbox.GroupingWait(f); isGrouped {
		t.Error("a notification without an entry is grouped")
	}
}

func TestFailuresThatAnotherMemberMayCauseUseUpNoRetryDeadline(t *testing.T) {
	t.Parallel()
	for status, shouldRun := range map[int]bool{400: false, 403: false, 500: false, 429: true} {
		f := newGroupMember(httpcall.FromStatus(status))
		st := &f.Outbox.Status
		_, isRunning := outbox.RetryDeadline(st, f.Provider.Spec.Retry, f.Now)
		if isRunning != shouldRun || st.NextAttemptTime == nil || st.LastAttempt.Group != "1f" {
			t.Errorf("HTTP %d: the deadline runs: %t; the status is %+v", status, isRunning, st)
		}
	}
}

func TestGroupResultDropsTheResponse(t *testing.T) {
	t.Parallel()
	results := []outcome.Result{outcome.NoResponse(outcome.ReasonConnectionLost, "")}
	for _, status := range []int{200, 302, 400, 401, 404, 410, 429, 500, 503} {
		results = append(results, httpcall.FromStatus(status))
	}
	for _, res := range results {
		res.Message = "echo of another tenant's link"
		if got := outbox.GroupResult(res).Message; strings.Contains(got, "echo") || got == "" {
			t.Errorf("%s: the message is %q", res.Reason, got)
		}
	}
}

func TestMembersOfAGroupAreRetriedTogether(t *testing.T) {
	t.Parallel()
	times := map[time.Time]bool{}
	for _, key := range []string{"a", "b", "c", "d"} {
		f := newGroupMember()
		f.Outbox.Spec.IdempotencyKey = key
		start := outbox.RunningAttempt{Number: 8, Group: "1f", At: f.Now}
		times[outbox.RecordOutcome(f.Outbox, f.Provider, start, httpcall.FromStatus(500), f.Now, f.Now).NextAttemptTime.Time] = true
	}
	if len(times) != 1 {
		t.Errorf("the retries are at %v", times)
	}
}

func TestGroupIDDependsOnAllKeysButNotTheirOrder(t *testing.T) {
	t.Parallel()
	id := outbox.GroupID([]string{"a", "b", "c"})
	if id != outbox.GroupID([]string{"c", "a", "b"}) || id == outbox.GroupID([]string{"a", "b", "d"}) {
		t.Errorf("the ID %s does not identify the set of keys", id)
	}
}

func TestGroupingWaitEndsBeforeQuietHours(t *testing.T) {
	t.Parallel()
	f := newGroupMember()
	wrappers.Quiet("09:00", "09:02")(f.Provider)
	const wait = 10 * time.Minute
	for before, want := range map[time.Duration]time.Duration{
		time.Hour: wait, wait: wait - 15*time.Second, time.Minute: 45 * time.Second, 10 * time.Second: 0, 0: wait, -2 * time.Minute: wait,
	} {
		f.Now = groupTime.Add(-before)
		if got := outbox.EndBeforeQuietHours(f, wait); got != want {
			t.Errorf("%s before quiet hours, the wait is %s, want %s", before, got, want)
		}
	}
}

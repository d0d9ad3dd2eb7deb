// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestRememberingATitleAddsNoActionAndNoWrite(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
	item := wrappers.MakeWorkItem("contract", "ops").Due(now.Add(time.Hour)).Obj()
	item.Spec.Title = "Draft"
	deadline.Complete(item, item.Spec.DueTime, deadline.Author{Time: now})
	plan := func() lifecycle.Plan {
		return lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: now}, lifecycle.Evaluate(item, nil, now))
	}
	item.Status = plan().Status

	item.Spec.Title = "Sign"
	item.Generation++
	next := plan().Status
	if got := next.History.Actions[0].PreviousTitle; got != "Draft" {
		t.Errorf("got the previous title %q, want Draft", got)
	}
	if added, _ := history.Diff(item.Status.History, next.History); len(added) > 0 {
		t.Errorf("got the new actions %+v, want none for the audit log", added)
	}

	// A manager that does not know the fields drops them.
	item.Status = next
	item.Status.History.Observed.Title = ""
	item.Status.History.Actions[0].PreviousTitle = ""
	if got := plan(); got.ShouldWrite || !got.ReportAt.IsZero() {
		t.Errorf("got %+v, want no write for a history without titles", got)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// failClosing completes an item whose tracker creates the ticket and then rejects its closing.
func failClosing(comment *v1alpha1.TicketComment) *stage.Stage {
	tracker := wrappers.MakeProvider("tracker", "ops").Type(v1alpha1.ProviderTicket).Obj()
	tracker.Spec.Ticket = &v1alpha1.TicketProvider{URL: "https://tracker.example/issues", Body: "{}", UpdateBody: "{}", Comment: comment}
	tracker.Spec.OnEnd = v1alpha1.EndNotify
	s := stage.New(day(2), wrappers.MakeWorkItem("x", "ops").Due(day(1)).Notify("tracker").Obj(), tracker).Reconcile()
	created := outcome.Result{Class: outcome.Accepted, Reason: outcome.ReasonAccepted, Receipt: "17"}
	s.RunAttempt("a", "tracker", created, time.Second).Reconcile()
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile()
	rejected := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	return s.RunAttempt("a", "tracker", rejected, time.Second).Reconcile()
}

func TestFailedTicketClosingShowsWhileAUserCanDecide(t *testing.T) {
	t.Parallel()
	comments := &v1alpha1.TicketComment{Path: "comments", Body: "{}"}
	reopen := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateActive }
	for name, tc := range map[string]struct {
		stage *stage.Stage
		want  bool
	}{
		"with comments":    {failClosing(comments), true},
		"without comments": {failClosing(nil), true},
		"abandoned":        {failClosing(comments).ApplyDecision("tracker", v1alpha1.DecisionAbandon, "closed", "ada"), false},
		"outbox expired":   {failClosing(comments).DeleteOutboxes(), false},
		"reopened":         {failClosing(comments).UpdateSpec(reopen), false},
	} {
		get := openTeam(t, clitest.NewShell(t, interceptor.Funcs{}, tc.stage.Reconcile().Item))
		for path, text := range map[string]string{"?phase=All": "Incident not closed", "items/ops/x": "could not be closed"} {
			if got := strings.Contains(get(path), text); got != tc.want {
				t.Errorf("%s: %s shows %q: got %t, want %t", name, path, text, got, tc.want)
			}
		}
	}
}

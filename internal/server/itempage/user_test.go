// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"net/url"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var renewedAt = time.Date(2027, 1, 10, 9, 0, 0, 0, time.UTC)

// newUserAction returns an item that was renewed for a year, and an action of a user who opened its page just afterward.
func newUserAction(kind string) (*v1alpha1.WorkItem, submission) {
	item := wrappers.MakeWorkItem("contract", "ops").Due(renewedAt).Obj()
	deadline.Renew(item, &metav1.Time{Time: renewedAt.AddDate(1, 0, 0)}, deadline.Author{By: "oidc:ada", Time: renewedAt})
	return item, submission{
		actor: actor{uid: item.UID, user: &User{Name: "oidc:bob"}}, kind: kind, zone: time.UTC, shouldConfirm: true,
		pageState: observeState(item, renewedAt), openedAt: renewedAt.Add(time.Minute), receivedAt: renewedAt.Add(2 * time.Hour),
	}
}

func TestSecondRenewalInARowNeedsConfirmation(t *testing.T) {
	item, a := newUserAction(actionComplete)
	a.fields = url.Values{"next": {"2029-01-10"}}
	if got := a.decide(item).result; got != resultUnconfirmed {
		t.Fatalf("got the result %v, want a confirmation", got)
	}
	if c := a.buildConfirmation(item, a.decide(item).applied); c.Fields["next"] != "2029-01-10" || !c.Problems[0].At.Equal(deadline.CurrentDueTime(item).Time) {
		t.Errorf("got the confirmation %+v", c)
	}
	a.receivedAt = renewedAt.AddDate(0, 11, 0)
	if got := a.decide(item).result; got != 0 {
		t.Errorf("got the result %v for the next year's renewal", got)
	}
}

func TestUndoOfAnEndedSnoozeKeepsTheRenewal(t *testing.T) {
	item, a := newUserAction(actionUndo)
	item.Spec.SnoozedUntil = &metav1.Time{Time: renewedAt.Add(time.Hour)}
	if got := a.decide(item).result; got != resultItemChanged {
		t.Errorf("got the result %v, want a conflict", got)
	}
}

func TestHandoverNeedsTheSamePermissionAsEditing(t *testing.T) {
	for _, user := range []User{{}, {CanAct: true}, {CanEdit: true}, {CanAct: true, CanEdit: true}} {
		who := actor{user: &user}
		if got := who.isAllowed(actionAssign); got != user.CanEdit {
			t.Errorf("%+v: got %t, want %t", user, got, user.CanEdit)
		}
	}
}

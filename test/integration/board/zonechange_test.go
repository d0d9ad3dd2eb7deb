// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
)

// zoneStory is an overdue item that inherits its time zone, on a board and an answer page under the shipped policies.
type zoneStory struct {
	*site

	// link is the answer link of the overdue message.
	link string
}

const zoneItem = "lease"

func newZoneStory(t *testing.T, zone string) *zoneStory {
	t.Helper()
	s := &zoneStory{site: newSite(t)}
	s.annotateNamespace(v1alpha1.AnnotationTimeZone, zone)
	receiver := s.Provider("hook", nil, func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.AnswerURL = "Include" })
	s.StartManager(framework.Run(options.WorkItem, options.Dispatcher), framework.WithActionPage(s.startAnswerPage()), runAs("workitem-operator"))
	s.Item(zoneItem, func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = nil
		item.Spec.DueDate = v1alpha1.Date(formatDayIn(-3))
		item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "hook"}}
	})
	var event struct {
		Data message.Data `json:"data"`
	}
	s.Await("decoding the message", json.Unmarshal(s.AwaitCalls(receiver, 1)[0].Body, &event))
	s.link = event.Data.AnswerURL
	s.start(map[string]idp.Account{})
	return s
}

// expect waits until the controller has seen the last action in a zone, and checks the item's day and whether it is completed.
func (s *zoneStory) expect(zone string, inDays int, isCompleted bool) {
	s.T.Helper()
	item := s.awaitZone(zoneItem, zone)
	d := deadline.Of(item)
	if got, want := deadline.CalendarOf(item).Day(d.Due.Time), formatDayIn(inDays); got != want || d.IsCompleted() != isCompleted {
		s.T.Fatalf("got the day %s and completed = %t, want %s and %t: %+v", got, d.IsCompleted(), want, isCompleted, item.Spec)
	}
	if c := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); c != nil {
		s.T.Fatalf("got %+v, want no problem", c)
	}
}

// undoWithLink presses the only button that a link has after its completion.
func (v visitor) undoWithLink(link string) {
	v.t.Helper()
	v.openForm(link).want(http.StatusGone, "Undo").submit("answer", "undo").want(http.StatusOK, "news good")
}

// tryUndo submits the board's undo of a renewal as a dry run, after a change to the completion that it restores.
func (s *zoneStory) tryUndo(change func(*v1alpha1.Completion)) error {
	item := s.GetItem(zoneItem)
	undone := item.DeepCopy()
	request := action.Request{Action: action.Undo{What: v1alpha1.UndoneRenewal}, Actor: action.User{Name: "oidc:bob"}, Time: time.Now()}
	undone.Spec = *action.Apply(item, request).Spec
	change(undone.Spec.Completion)
	return s.asBoard().Patch(s.T.Context(), undone, client.MergeFromWithOptions(item, client.MergeFromWithOptimisticLock{}), client.DryRunAll)
}

// forEachZoneChange runs a test for a move to the west and for one to the east. Each puts 09:00 on another day.
func forEachZoneChange(t *testing.T, test func(s *zoneStory, from, to string)) {
	t.Helper()
	const tokyo, honolulu = "Asia/Tokyo", "Pacific/Honolulu"
	t.Run("west", func(t *testing.T) { test(newZoneStory(t, tokyo), tokyo, honolulu) })
	t.Run("east", func(t *testing.T) { test(newZoneStory(t, honolulu), honolulu, tokyo) })
}

func TestLinkUndoesACompletionAfterTheInheritedZoneChanges(t *testing.T) {
	forEachZoneChange(t, func(s *zoneStory, from, to string) {
		guest := s.newVisitor("")
		guest.act(s.link, "done")
		s.expect(from, -3, true)
		s.annotateNamespace(v1alpha1.AnnotationTimeZone, to)
		s.awaitNamespaceZone(to)
		s.expect(from, -3, true) // A finished item keeps its zone.

		guest.undoWithLink(s.link)
		s.expect(to, -3, false)
		responder := s.signIn("responder")
		responder.act(s.itemURL(zoneItem), "done")
		s.expect(to, -3, true)
	})
}

func TestLinkUndoesARenewalAfterTheInheritedZoneChanges(t *testing.T) {
	forEachZoneChange(t, func(s *zoneStory, from, to string) {
		guest := s.newVisitor("")
		guest.act(s.link, "done", "next", formatDayIn(365))
		s.expect(from, 365, false)
		s.annotateNamespace(v1alpha1.AnnotationTimeZone, to)
		s.expect(to, 365, false)
		guest.undoWithLink(s.link)
		s.expect(to, -3, false)
	})
}

func TestUndoLeadsBackThroughTwoRenewalsAfterTheInheritedZoneChanges(t *testing.T) {
	forEachZoneChange(t, func(s *zoneStory, from, to string) {
		ada, bob := s.signIn("editor"), s.signIn("responder")
		address := s.itemURL(zoneItem)
		s.newVisitor("").act(s.link, "done", "next", formatDayIn(365), "note", "Signed")
		s.expect(from, 365, false)
		ada.act(address, "done", "next", formatDayIn(730))
		s.expect(from, 730, false)
		s.annotateNamespace(v1alpha1.AnnotationTimeZone, to)
		s.expect(to, 730, false)

		// The policy must recognize the link's completion, which the board restores under another name than its user's.
		s.expectDenial("restoring another day", s.tryUndo(func(c *v1alpha1.Completion) { c.DueDate = v1alpha1.Date(formatDayIn(-2)) }))
		bob.act(address, "undo")
		s.expect(to, 365, false)
		if got := s.GetItem(zoneItem).Spec.Completion; got == nil || got.Note != "Signed" {
			s.T.Errorf("got the completion %+v, want that of the first renewal", got)
		}
		if ended := s.GetItem(zoneItem).Status.History.Deadlines.Ended; len(ended) != 1 {
			s.T.Errorf("got the ended deadlines %+v, want only the first", ended)
		}

		bob.act(address, "undo")
		s.expect(to, -3, false)
		if ended := s.GetItem(zoneItem).Status.History.Deadlines.Ended; len(ended) != 0 {
			s.T.Errorf("got the ended deadlines %+v, want none", ended)
		}
	})
}

// awaitNamespaceZone waits until the controller gives a zone to the items of the namespace.
func (s *site) awaitNamespaceZone(zone string) {
	s.T.Helper()
	s.Item("probe", func(item *v1alpha1.WorkItem) {
		item.Spec.DueTime = nil
		item.Spec.DueDate = v1alpha1.Date(formatDayIn(100))
	})
	s.awaitZone("probe", zone)
}

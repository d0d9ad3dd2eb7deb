// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestUndoLeadsBackThroughTheRenewalsOfOtherUsers(t *testing.T) {
	s := newSite(t)
	s.start(map[string]idp.Account{})
	ada, bob := s.signIn("editor"), s.signIn("responder")
	s.Item("lease", wrappers.DueIn(-time.Hour))
	address := s.itemURL("lease")
	ada.act(address, "snooze", "until", formatDayIn(15))
	snoozed := s.GetItem("lease")
	ada.act(address, "done", "next", formatDayIn(365), "note", "Signed")
	ada.act(address, "done", "next", formatDayIn(730))
	ada.act(address, "reschedule", "due", formatDayIn(735))

	bob.act(address, "undo")
	if got := s.GetItem("lease").Spec.Completion; got == nil || got.Note != "Signed" {
		t.Errorf("got the completion %+v, want that of the first renewal", got)
	}
	bob.act(address, "undo")
	item := s.GetItem("lease")
	if !deadline.CurrentDueTime(item).Equal(deadline.CurrentDueTime(snoozed)) || !deadline.SnoozeEnd(item).Equal(deadline.SnoozeEnd(snoozed)) || item.Spec.Completion != nil {
		t.Errorf("got %+v, want the first due time with its snooze", item.Spec)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const changesSaved = "Changes saved"

func TestConcurrentEditsAreMergedOrReported(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	name := s.previewDeadline(editor, "description", "One\r\nTwo").confirm()
	stale := editor.openForm(s.editURL(name))
	stale.submit().want(http.StatusOK, "Nothing was saved")
	s.expectUnchanged(name)

	date := formatDayIn(200)
	s.api.Wire.Inject(wire.Is("patch", "workitems").And(wire.BodyHas("rescheduled")), 1, wire.FailWith(http.StatusBadGateway))
	halfSaved := stale.submit("title", "First", "date", date).want(http.StatusServiceUnavailable, date)
	s.api.Wire.Inject(wire.Is("patch", "workitems"), 1, wire.FailWith(http.StatusConflict))
	halfSaved.submit().want(http.StatusOK, changesSaved)
	halfSaved.submit().want(http.StatusOK, changesSaved)

	conflict := stale.submit("title", "Second", "renewal", "").want(http.StatusConflict, "“First”")
	if got := s.GetItem(name).Spec.Title; got != "First" {
		t.Errorf("after the conflict, the title is %q, want First", got)
	}
	conflict.submit().want(http.StatusOK, changesSaved)
	item := s.GetItem(name)
	if got := boarditem.ReadValues(item, time.Local); got["title"] != "Second" || got["date"] != date || got["renewal"] != "" {
		t.Errorf("got %v, want the first edit's date, and the second one's title and interval", got)
	}
	if got := item.Annotations[boarditem.AnnotationEditedBy]; got != "oidc:"+s.email("editor") {
		t.Errorf("got the editor %q, want the signed-in user", got)
	}

	s.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	stale.submit("description", "Typed").want(http.StatusConflict, "Reopen", "Typed")
}

func TestEditsNotifyOnlyForANewDate(t *testing.T) {
	s := newEditingSite(t)
	mail := s.Provider("mail", nil)
	s.startManager()
	editor := s.startAsEditor()
	name := s.previewDeadline(editor, "date", formatDayIn(10)).want(http.StatusOK, "as soon as you add").confirm()
	s.AwaitReported(name, v1alpha1.NotificationSent, 1)
	awaitObserved := func() *v1alpha1.WorkItem {
		return s.EventuallyItem(name, "the change is observed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
			return item.Status.ObservedGeneration == item.Generation
		})
	}

	editor.openForm(s.editURL(name)).submit("title", "Office lease").want(http.StatusOK, changesSaved)
	if st := awaitObserved().Status; len(st.Notifications) != 1 || len(st.History.Actions) != 1 {
		t.Errorf("after a new title, got %+v, want one notification and the record of the edit", st)
	}

	warning := editor.openForm(s.editURL(name)).submit("date", formatDayIn(-2)).want(http.StatusOK, "has passed")
	warning.submit().want(http.StatusOK, changesSaved)
	s.AwaitIntent(name, "mail", v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	s.AwaitCalls(mail, 2)

	s.ChangeItem(name, func(item *v1alpha1.WorkItem) {
		deadline.Renew(item, deadline.DefaultNextDueTime(item, time.Now()), deadline.Author{Time: time.Now()})
		deadline.SetSnooze(item, wrappers.DueTime(time.Now().AddDate(2, 0, 0)))
	})
	awaitObserved()
	date := formatDayIn(300)
	form := editor.openForm(s.editURL(name)).want(http.StatusOK, "ends the snooze")
	form.submit("date", date, "owner", "bob").want(http.StatusOK, "Check the spelling").submit().want(http.StatusOK, changesSaved)
	item := awaitObserved()
	if got := deadline.DueAt(item).Local().Format(time.DateOnly); got != date || item.Status.Phase != v1alpha1.PhaseOpen {
		t.Errorf("the item is %s and due on %s, want Open and %s", item.Status.Phase, got, date)
	}
	for _, condition := range []string{v1alpha1.ConditionDueTimeDropped, v1alpha1.ConditionMisleading} {
		if meta.IsStatusConditionTrue(item.Status.Conditions, condition) {
			t.Errorf("the edit has caused the condition %s", condition)
		}
	}
}

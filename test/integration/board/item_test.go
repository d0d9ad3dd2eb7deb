// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestResponderCorrectsADateWithoutCompletingIt(t *testing.T) {
	s := newSite(t)
	due := time.Now().AddDate(0, 0, 60)
	s.Item("contract", wrappers.Due(due))
	s.start(map[string]idp.Account{})
	v := s.signIn("responder")
	page := s.itemURL("contract") + "?list=search%3Dcontract"
	earlier := due.AddDate(0, 0, -30).Format(time.DateOnly)

	v.expect(page, v.fillForm(page, "done", "next", earlier), http.StatusUnprocessableEntity, "use “Change the due date”")
	form := v.fillForm(page, "reschedule", "due", earlier, "ask", "true")
	v.expect(page, form, http.StatusOK, `href="/?search=contract"`)
	v.expect(page, form, http.StatusOK, "is now due on")
	if strings.Contains(v.expect(page, nil, http.StatusOK, ""), "is now due on") {
		t.Error("the result is shown again after a reload")
	}
	v.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	v.expect(page, form, http.StatusSeeOther, "")

	item := s.GetItem("contract")
	if deadline.CurrentDueTime(item).Format(time.DateOnly) != earlier || item.Spec.Completion != nil || item.Generation != 2 {
		t.Errorf("want one move to %s without a completion, got generation %d with %+v", earlier, item.Generation, item.Spec)
	}
}

func TestCorrectedDateMayHavePassedButNotBeCompleted(t *testing.T) {
	s := newSite(t)
	s.Item("contract", wrappers.DueIn(1000*time.Hour))
	s.start(map[string]idp.Account{})
	v := s.signIn("responder")
	page := s.itemURL("contract")
	past := formatDayIn(-3)

	v.expect(page, v.fillForm(page, "reschedule", "due", past, "ask", "true"), http.StatusPreconditionRequired, "overdue at once")
	s.expectUnchanged("contract")
	v.expect(page, v.fillForm(page, "reschedule", "due", past), http.StatusOK, "days late")
	v.expect(page, v.fillForm(page, "done", "next", formatDayIn(300)), http.StatusOK, "next due on")
	v.expect(page, v.fillForm(page, "reschedule", "due", past), http.StatusUnprocessableEntity, "last marked as done")
}

func TestHandoverSuggestsTheOwnersOfTheTeam(t *testing.T) {
	s := newSite(t)
	s.Item("contract", func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "bob" })
	s.Item("lease", func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "carla@example.com" })
	framework.New(t).Item("merger", func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "lawyer@example.com" })
	s.start(map[string]idp.Account{})
	v := s.signIn("editor")
	page := s.itemURL("contract")
	handOver := func(owner string) url.Values { return v.fillForm(page, "assign", "assignee", owner, "ask", "true") }

	if strings.Contains(v.expect(page, nil, http.StatusOK, `<option value="carla@example.com">`), "lawyer") {
		t.Error("the page suggests an owner of another team")
	}
	v.expect(page, handOver("Carla Rossi"), http.StatusPreconditionRequired, "Check the spelling")
	v.expect(page, handOver(""), http.StatusPreconditionRequired, "You entered no owner")
	s.expectUnchanged("contract")
	v.expect(page, handOver("carla@example.com"), http.StatusOK, "The owner is now carla@example.com")
}

func TestItemPageNamesAMisspelledProvider(t *testing.T) {
	s := newSite(t)
	s.startManager()
	s.Item("contract", wrappers.Notify("mial"))
	s.EventuallyItem("contract", "reports the provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionProviderMissing)
	})
	s.start(map[string]idp.Account{})
	page := s.signIn("viewer").expect(s.itemURL("contract"), nil, http.StatusOK, "Needs attention")
	if !regexp.MustCompile(`does not exist.*mial`).MatchString(page) {
		t.Errorf("the page does not name the missing provider:\n%s", page)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// act opens the page of an item, submits an action and expects that it is saved.
func (v visitor) act(address, action string, fields ...string) string {
	v.t.Helper()
	return v.expect(address, v.fillForm(address, action, fields...), http.StatusOK, "news good")
}

func TestHistoryHasEveryActionFromWhileTheManagerWasDown(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	name := s.previewDeadline(editor, "link", "https://example.com/lease").confirm()
	address := s.itemURL(name)
	for i, action := range []string{"done", "undo", "finish", "undo"} {
		editor.act(address, action, "note", fmt.Sprint("Step ", i))
	}
	// The definition is stored, but the patch with its record is not.
	form, otherTab := editor.openForm(s.editURL(name)), editor.openForm(s.editURL(name))
	s.api.Wire.Inject(wire.Is("patch", "workitems"), 1, wire.ReplaceResponse(http.StatusBadGateway))
	form = form.submit("title", "Office lease", "link", "", "renewal", "").want(http.StatusServiceUnavailable, "may not be saved")
	for range 2 {
		form.submit().want(http.StatusOK, changesSaved)
	}
	otherTab.submit("title", "Office lease").want(http.StatusOK, "Nothing was saved")
	s.startManager()
	s.Eventually("the manager has observed the item", framework.Soon, func() error {
		if item := s.GetItem(name); item.Status.ObservedGeneration != item.Generation {
			return fmt.Errorf("the status is %+v", item.Status)
		}
		return nil
	})

	_, history, _ := strings.Cut(editor.expect(address, nil, http.StatusOK, "History"), `<ol class="history">`)
	for _, want := range []string{
		"Edited by " + s.email("editor"), "Title: “Lease” → “Office lease”; Renewal: “Every year” → “Never”; Link: “https://example.com/lease” → none",
		"Completion undone", "Step 3", "Completed", "Step 2", "Renewal undone", "Step 1", "Renewed until", "Step 0",
	} {
		_, rest, isListed := strings.Cut(history, want)
		if !isListed || strings.Contains(rest, want) {
			t.Fatalf("want %q once, and next, in:\n%s", want, history)
		}
		history = rest
	}
}

func TestActionThatIsNotStoredIsNoSuccess(t *testing.T) {
	s := newSite(t)
	s.start(map[string]idp.Account{})
	ada := s.signIn("editor")
	day, next := formatDayIn(30), formatDayIn(400)
	for i, tc := range []struct {
		// before is done before the form is opened, and meanwhile after that. Each has an action and its fields.
		before, meanwhile [][]string
		submitted         []string
	}{
		{[][]string{{"reschedule", "due", day}}, nil, []string{"reschedule", "due", day}},
		{[][]string{{"assign", "assignee", "bob"}}, nil, []string{"assign", "assignee", "bob"}},
		{nil, [][]string{{"assign", "assignee", "bob"}}, []string{"assign", "assignee", "bob"}},
		{nil, [][]string{{"done", "next", next, "note", "My note"}}, []string{"done"}},
		{[][]string{{"done", "next", next}}, [][]string{{"have"}, {"release"}}, []string{"undo"}},
		{[][]string{{"have"}}, [][]string{{"assign", "assignee", "bob"}, {"cancel"}}, []string{"release"}},
	} {
		name := fmt.Sprint("item-", i)
		s.Item(name, wrappers.DueIn(time.Hour))
		address := s.itemURL(name)
		for _, action := range tc.before {
			ada.act(address, action[0], action[1:]...)
		}
		form := ada.fillForm(address, tc.submitted[0], tc.submitted[1:]...)
		form.Set("note", "My note")
		for _, action := range tc.meanwhile {
			ada.act(address, action[0], action[1:]...)
		}
		generation := s.GetItem(name).Generation
		page := ada.expect(address, form, http.StatusConflict, `<p class="news bad" role="status">Your action was not saved`)
		if !strings.Contains(page, ">My note</textarea>") || s.GetItem(name).Generation != generation {
			t.Errorf("%v: want the note in the form, and no write:\n%s", tc, page)
		}
	}
}

func TestAnotherActionKeepsTheWarningOfALateOperator(t *testing.T) {
	s := newSite(t)
	s.Item("renew", wrappers.DueIn(time.Hour))
	s.runKubectl("", "-n", s.Namespace, "patch", "workitem", "renew", "--subresource=status", "--type=merge", "-p",
		`status: {phase: Open, observedGeneration: 1, history: {startTime: "2020-01-01T00:00:00Z"}}`)
	s.runKubectl("", "-n", s.Namespace, "patch", "workitem", "renew", "--type=merge", "-p",
		`spec: {recentActions: [{number: 1, type: Edited, time: "2020-01-02T00:00:00Z"}]}`)
	s.start(map[string]idp.Account{})
	if page := s.signIn("responder").act(s.itemURL("renew"), "have"); !strings.Contains(page, "The operator has not acted") {
		t.Errorf("want the warning:\n%s", page)
	}
}

func TestPoliciesLetEachAccountAppendOnlyItsOwnRecords(t *testing.T) {
	s := newSite(t)
	s.runKubectl("", "apply", "-k", root+"/config/rbac/answers")
	const pageAccount = "system:serviceaccount:" + system + ":workitem-operator-answers"
	s.Bind("workitem-operator-answers", rbacv1.Subject{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: pageAccount})
	s.bind("responder", rbacv1.UserKind, "ada")
	page, board, responder := s.As(pageAccount), s.asBoard(), s.As("oidc:ada")

	record := func(number int, kind, by string) string {
		return fmt.Sprintf(`{"number":%d,"type":%q,"by":%q}`, number, kind, by)
	}
	stored := func(from, to int) (records []string) {
		for number := from; number <= to; number++ {
			records = append(records, record(number, "Assigned", "eve"))
		}
		return records
	}
	patch := func(records []string, added ...string) string {
		return `{"spec":{"recentActions":[` + strings.Join(append(records, added...), ",") + `]}}`
	}
	for name, length := range map[string]int{"short": 2, "full": 16} {
		var spec struct{ Spec v1alpha1.WorkItemSpec }
		if err := json.Unmarshal([]byte(patch(stored(1, length))), &spec); err != nil {
			t.Fatal(err)
		}
		s.Item(name, func(item *v1alpha1.WorkItem) { item.Spec.RecentActions = spec.Spec.RecentActions })
	}
	const onlyAppend, ownName, ownAction = "can only append", "your own user name", "one record of its own actions"
	for _, tc := range []struct {
		client            client.Client
		item, patch, want string
	}{
		{page, "short", patch(stored(1, 2), record(3, "Reopened", "link:mail")), ""},
		{responder, "full", patch(stored(2, 16), record(17, "Cancelled", "oidc:ada")), ""},
		{page, "full", patch(stored(2, 16), record(17, "Reopened", "link:mail")), ""},
		{board, "full", patch(stored(3, 16), record(17, "Edited", "oidc:bob"), record(18, "Assigned", "oidc:bob")), ""},
		{page, "short", patch(stored(2, 2), record(3, "Reopened", "link:mail")), onlyAppend},
		{page, "short", patch(stored(1, 1), record(2, "Reopened", "link:mail")), onlyAppend},
		{page, "full", patch(stored(1, 15), record(17, "Reopened", "link:mail")), onlyAppend},
		{page, "full", `{"spec":{"recentActions":null}}`, onlyAppend},
		{responder, "full", patch(stored(2, 16)), onlyAppend},
		{responder, "short", patch(stored(1, 2), record(math.MaxInt32, "Cancelled", "oidc:ada")), onlyAppend},
		{page, "short", patch(stored(1, 2), record(3, "Reopened", "eve")), ownAction},
		{page, "short", patch(stored(1, 2), record(3, "Cancelled", "link:mail")), ownAction},
		{page, "full", patch(stored(3, 16), record(17, "Snoozed", "link:mail"), record(18, "Snoozed", "link:mail")), ownAction},
		{responder, "short", patch(stored(1, 2), record(3, "Cancelled", "eve")), ownName},
		{board, "short", patch(stored(1, 2), record(3, "Cancelled", "eve")), ownName},
	} {
		if tc.want == "" {
			s.Eventually("the role is in effect", framework.Soon, func() error { return s.tryPatch(tc.client, tc.item, tc.patch) })
		} else if err := s.tryPatch(tc.client, tc.item, tc.patch); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got %v, want a denial with %q", tc.patch, err, tc.want)
		}
	}
}

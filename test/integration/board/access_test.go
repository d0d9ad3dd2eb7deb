// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

var overviews = []string{"/", "/?phase=all&due-to=365d", "/?mine=true", "/months", "/report.html", "/report.csv", "/report.xlsx", "/calendar.ics"}

func (s *site) createSchedule(name string, isSuspended bool) {
	s.T.Helper()
	manifest := fmt.Sprintf(`{apiVersion: workitem.dev/v1alpha1, kind: WorkItemSchedule, metadata: {name: %s, namespace: %s},
spec: {schedule: "0 9 1 * *", timeZone: UTC, suspend: %t, template: {spec: {title: Secret %[1]s}}}}`, name, s.Namespace, isSuspended)
	if out, err := s.Kubectl(manifest, "create", "-f", "-"); err != nil {
		s.T.Fatalf("%v: %s", err, out)
	}
	ready := `{"status":{"conditions":[{"type":"Ready","status":"True","reason":"Reconciled","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}`
	schedule := &v1alpha1.WorkItemSchedule{Namespace: s.Namespace, Name: name}
	planner := s.As("system:serviceaccount:"+system+":workitem-operator-planner", "system:masters")
	if err := planner.Status().Patch(s.T.Context(), schedule, client.RawPatch(types.MergePatchType, []byte(ready))); err != nil {
		s.T.Fatal(err)
	}
}

func TestOutsiderSeesNoTitleCountOrSchedule(t *testing.T) {
	s := newSite(t)
	s.Item("renew", func(item *v1alpha1.WorkItem) {
		item.Spec.Title, item.Spec.Assignee = "Secret item", s.email("outsider")
	})
	s.createSchedule("audit", false)
	s.createSchedule("paused", true)
	s.start(map[string]idp.Account{})
	outsider, viewer := s.signIn("outsider"), s.signIn("viewer")
	for _, path := range overviews {
		status := http.StatusOK
		if isDownload := strings.Contains(path, "."); isDownload {
			status = http.StatusForbidden
		}
		page := strings.ReplaceAll(outsider.expect(s.url+path, nil, status, "No access"), s.email("outsider"), "")
		if leak := regexp.MustCompile(`Secret|audit|paused|` + s.Namespace + `|\d (overdue|item|schedule)|<(td|dd)[^>]*>[1-9]`).FindString(page); leak != "" {
			t.Errorf("%s shows %q:\n%s", path, leak, page)
		}
	}
	missing := outsider.expect(s.itemURL("missing"), nil, http.StatusNotFound, "")
	if outsider.expect(s.itemURL("renew"), nil, http.StatusNotFound, "") != missing {
		t.Error("the outsider can tell that the item exists")
	}
	for _, want := range []string{"1 overdue", "Secret item", "Secret audit", "Secret paused"} {
		viewer.expect(s.url, nil, http.StatusOK, want)
	}
}

func TestDownloadsFollowTheFilter(t *testing.T) {
	s := newSite(t)
	s.Item("own", func(item *v1alpha1.WorkItem) { item.Spec.Title, item.Spec.Assignee = "Own contract", s.email("viewer") })
	s.Item("other", func(item *v1alpha1.WorkItem) { item.Spec.Title = "Other licence" })
	s.createSchedule("audit", false)
	s.start(map[string]idp.Account{})
	v := s.signIn("viewer")
	v.expect(s.url+"/?mine=true", nil, http.StatusOK, `href="./calendar.ics?mine=true"`)
	v.expect(s.url+"/report.html?search=own", nil, http.StatusOK, "Search: own · Status: Unfinished")
	v.expect(s.url+"/calendar.ics", nil, http.StatusOK, "Secret audit")
	v.expect(s.url+"/report.csv?priority=Urgent", nil, http.StatusBadRequest, "Urgent")
	for _, path := range []string{"/?mine=true", "/report.html?mine=true", "/report.csv?search=contract", "/calendar.ics?mine=true"} {
		if page := v.expect(s.url+path, nil, http.StatusOK, "Own contract"); strings.Contains(page, "Other licence") || strings.Contains(page, "Secret audit") {
			t.Errorf("%s has other work:\n%s", path, page)
		}
	}
}

func TestRejectedActionsChangeNothing(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.Item("other")
	s.start(map[string]idp.Account{})
	page, responder, editor := s.itemURL("renew"), s.signIn("responder"), s.signIn("editor")
	form := responder.fillForm(page, "done")

	responder.expect(page, form, http.StatusForbidden, "from another site", "Sec-Fetch-Site", "cross-site")
	responder.expect(page, form, http.StatusForbidden, "from another site", "Origin", "https://other.example.com")
	editor.expect(page, form, http.StatusForbidden, "another user or for another deadline")
	responder.expect(s.itemURL("other"), form, http.StatusForbidden, "another user or for another deadline")
	responder.expect(page, responder.fillForm(page, "assign", "assignee", "bob"), http.StatusForbidden, "workitem-editor")
	responder.expect(page, responder.fillForm(page, "cancel"), http.StatusForbidden, "workitem-editor")
	responder.expect(page, responder.fillForm(page, "done", "next", "2020-01-01"), http.StatusUnprocessableEntity, "is in the past")

	outage := s.api.Wire.Inject(func(r *wire.Request) bool { return r.Verb != "watch" }, 1000, wire.Unreachable())
	responder.expect(page, form, http.StatusServiceUnavailable, "The cluster is not responding")
	form.Set("note", "Signed")
	responder.expect(page, form, http.StatusServiceUnavailable, `name="note" value="Signed"`)
	s.newVisitor("viewer").expect(s.url+"/login", nil, http.StatusServiceUnavailable, "The cluster is not responding")
	outage.Remove()

	// The user keeps the right to read, so only an uncached check can reject the action.
	s.bind("viewer", rbacv1.UserKind, s.email("responder"))
	s.remove(&rbacv1.RoleBinding{Namespace: s.Namespace, Name: "workitem-responder-oidc:" + s.email("responder")})
	s.Eventually("the role is revoked", framework.Soon, func() error {
		if out, _ := s.Kubectl("", "auth", "can-i", "patch", "workitems.workitem.dev", "-n", s.Namespace, "--as", "oidc:"+s.email("responder")); !strings.HasPrefix(out, "no") {
			return fmt.Errorf("got %s", out)
		}
		return nil
	})
	responder.expect(page, form, http.StatusForbidden, "Your roles do not permit this action")
	s.expectUnchanged("renew")
	s.expectUnchanged("other")
}

func TestEveryActionWorksOnEveryKindOfItem(t *testing.T) {
	s := newSite(t)
	s.Item("undated", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	s.Item("cancelled", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
	s.Item("taken", func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "kubectl-user", Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	})
	s.Item("late")
	s.start(map[string]idp.Account{})
	v := s.signIn("editor")
	inAYear := time.Now().AddDate(1, 0, 0)
	for _, step := range [][]string{
		{"undated", "Acknowledged.", "have"},
		{"undated", "Marked as done.", "done"},
		{"undated", "Undone.", "undo"},
		{"cancelled", "Undone.", "undo"},
		{"taken", "Acknowledgement released.", "release"},
		{"late", "Snoozed until", "week", "note", "Waiting"},
		{"late", "Undone.", "undo"},
		{"late", "The owner is now bob", "assign", "assignee", "bob"},
		{"late", "has no owner", "assign", "assignee", ""},
		{"late", "next due on", "done", "next", "2090-01-01"},
		{"late", "next due on", "done", "next", "2091-01-01"},
		{"late", "2090", "undo"},
		{"late", "is now due on", "reschedule", "due", inAYear.Format(time.DateOnly)},
		{"late", "Snoozed until", "snooze", "until", inAYear.AddDate(0, 1, 0).Format(time.DateOnly)},
		{"late", "Cancelled.", "cancel"},
	} {
		page := s.itemURL(step[0])
		before := s.GetItem(step[0]).Generation
		v.expect(page, v.fillForm(page, step[2], step[3:]...), http.StatusOK, step[1])
		if s.GetItem(step[0]).Generation != before+1 {
			t.Errorf("%v was not written", step)
		}
	}
	v.expect(s.itemURL("undated"), v.fillForm(s.itemURL("undated"), "week"), http.StatusConflict, "not saved")
	v.expect(s.itemURL("undated"), v.fillForm(s.itemURL("undated"), "done", "next", "2090-01-01"), http.StatusUnprocessableEntity, "no due date")
}

func TestOnlyTheBoardMayWriteItsUsersNames(t *testing.T) {
	s := newSite(t)
	if out, err := s.Kubectl("", "apply", "--server-side", "-k", root+"/config/answers/rbac"); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	item := s.Item("renew")
	const prefix = "system:serviceaccount:" + system + ":workitem-operator-"
	for _, tc := range []struct{ account, change, want string }{
		{"board", `{"state":"Completed","completion":{"by":"oidc:ada"}}`, ""},
		{"board", `{"assignee":"bob","lastAction":{"type":"Assigned","by":"oidc:ada"}}`, ""},
		{"board", `{"state":"Completed","completion":{"by":"ada"}}`, "your own user name"},
		{"board", `{"acknowledgement":{"by":"link:mail","occurrence":1}}`, "your own user name"},
		{"board", `{"dueTime":null}`, "workitem-editor"},
		{"answers", `{"state":"Completed","completion":{"by":"oidc:ada"}}`, "must start with link:"},
		{"answers", `{"assignee":"bob"}`, "workitem-editor"},
	} {
		s.Eventually(tc.account+" writes "+tc.change, framework.Soon, func() error {
			err := s.As(prefix+tc.account).Patch(t.Context(), item.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":`+tc.change+`}`)), client.DryRunAll)
			if (err == nil) != (tc.want == "") || (err != nil && !strings.Contains(err.Error(), tc.want)) {
				return fmt.Errorf("got %w, want %q", err, tc.want)
			}
			return nil
		})
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/boarditem"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestAddingKeepsTypedTextAndCreatesOneItem(t *testing.T) {
	t.Setenv("TZ", "Pacific/Auckland")
	s := newEditingSite(t)
	editor := s.startAsEditor()
	page := s.previewDeadline(editor, "title", "Büro lease", "date", "0099-03-01", "description", "One\r\n</textarea>", "priority", "High")
	page.want(http.StatusBadRequest, "Check the year", `<option value="ada@example.com">`)
	page = page.submit("date", "2099-03-01").want(http.StatusOK, "30 days before: remind via mail", "30 January 2099", "years away")
	page = page.submit("step", "back").want(http.StatusOK, "Continue")
	page = page.submit("token", "").want(http.StatusForbidden, "expired")
	outage := s.api.Wire.Inject(wire.Is("create", "subjectaccessreviews"), 1000, wire.Unreachable())
	page = page.submit().want(http.StatusServiceUnavailable, "Not saved yet, because the server is not responding")
	outage.Remove()
	page = page.submit().submit("step", "add", "notifications", "pager").want(http.StatusConflict, "choose again")
	s.api.Wire.Inject(wire.Is("create", "workitems"), 1, wire.ReplaceResponse(http.StatusBadGateway))
	page = page.submit("step", "add").want(http.StatusServiceUnavailable, "may not be saved")

	name := page.confirm()
	if again := page.confirm(); again != name || len(s.Items()) != 2 || !strings.HasPrefix(name, "buro-lease-") {
		t.Errorf("got the names %s and %s and %d items, want one new item", name, again, len(s.Items()))
	}
	item := s.GetItem(name)
	for _, field := range []struct{ got, want string }{
		{item.Spec.Description, "One\n</textarea>"},
		{string(item.Spec.Priority), "High"},
		{string(item.Spec.DueDate), "2099-03-01"},
		{deadline.CurrentDueTime(item).UTC().Format(time.RFC3339), "2099-02-28T20:00:00Z"},
		{item.Spec.Renewal.TimeZone, "Pacific/Auckland"},
		{item.Spec.Notify[0].ProviderName, "mail"},
		{item.Annotations[boarditem.AnnotationAddedBy], "oidc:" + s.email("editor")},
	} {
		if field.got != field.want {
			t.Errorf("got %q, want %q", field.got, field.want)
		}
	}
}

func TestAddedTitlesStayText(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	titles := []string{`"><b>bold</b>`, "=1+2", "賃貸契約", "賃貸契約", "عقد الإيجار", strings.Repeat("é", 256)}
	var pages []formPage
	for _, title := range titles {
		preview := s.previewDeadline(editor, "title", title).want(http.StatusOK, title)
		name := preview.confirm()
		pages = append(pages, preview, editor.openForm(s.itemURL(name)).want(http.StatusOK, title))
		pages = append(pages, editor.openForm(s.editURL(name)).want(http.StatusOK, title))
	}
	if got := len(s.Items()) - 1; got != len(titles) {
		t.Errorf("got %d new items, want %d", got, len(titles))
	}

	replica := "http://" + s.FreeAddress() // Its cache has the new items from the start.
	s.startReplica(replica)
	pages = append(pages, editor.openForm(replica+"/?search=bold").want(http.StatusOK, titles[0]))
	for _, page := range pages {
		if strings.Contains(page.body, "<b>bold") {
			t.Errorf("%s has the title as markup", page.address)
		}
	}
	editor.expect(replica+"/report.csv", nil, http.StatusOK, "'=1+2")
}

func TestOnlyEditorsOfTheTeamAddAndEdit(t *testing.T) {
	s := newEditingSite(t)
	s.Item("own", markAsAdded)
	other := &site{Env: framework.New(t), url: s.url}
	other.Item("own", markAsAdded, wrappers.Notify("mail"))
	other.bind("responder", "User", s.email("editor"))
	editor := s.startAsEditor()
	preview := s.previewDeadline(editor)
	form := editor.openForm(s.editURL("own"))

	preview.submit("step", "add", "namespace", other.Namespace).want(http.StatusForbidden, "editors", "Lease")
	elsewhere := form
	elsewhere.address = other.editURL("own")
	elsewhere.submit("title", "Typed").want(http.StatusForbidden, "editors", "Typed")
	for _, role := range []string{"responder", "viewer", "outsider"} {
		v := s.signIn(role)
		for _, page := range []formPage{preview, form} {
			page.visitor = v
			v.openForm(page.address).want(http.StatusForbidden, "editors")
			// The first response has a token for this user.
			page.submit("user", "").submit("step", "add", "title", "Typed").want(http.StatusForbidden, "editors")
		}
	}
	s.expectUnchanged("own")
	other.expectUnchanged("own")
	if got := len(s.Items()) + len(other.Items()); got != 3 {
		t.Errorf("got %d items, want the original 3", got)
	}
}

func TestAddingNeedsTheRoleAndAProvider(t *testing.T) {
	s := newSite(t)
	s.setEditing(false)
	s.Item("silent", markAsAdded, wrappers.Notify())
	editor := s.startAsEditor()
	editor.openForm(s.url+"/new").want(http.StatusForbidden, "turned off")
	editor.openForm(s.editURL("silent")).want(http.StatusForbidden, "turned off")

	s.setEditing(true)
	replica := "http://" + s.FreeAddress() // The first one has cached its permission.
	s.startReplica(replica)
	editor.openForm(replica+"/new").want(http.StatusOK, "Cannot add", "no way to be notified")
}

func TestPreviewWarnsOfADuplicateTitle(t *testing.T) {
	s := newEditingSite(t)
	s.previewDeadline(s.startAsEditor(), "title", s.GetItem("example").Spec.Title).want(http.StatusOK, "already has an open deadline")
}

func TestFirstReminderSkipsADuplicateAndRefusesANinth(t *testing.T) {
	s := newEditingSite(t)
	s.ChangeItem("example", func(item *v1alpha1.WorkItem) {
		for _, lead := range []string{"12mo", "2w", "5d", "4d", "3d", "2d", "1d"} {
			item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: lead})
		}
	})
	editor := s.startAsEditor()
	s.previewDeadline(editor, "reminder", "3mo").want(http.StatusBadRequest, "8 reminders")
	for _, duplicate := range []string{"1y", "14d"} {
		s.previewDeadline(editor, "reminder", duplicate).confirm()
	}
}

func TestLinkIsAddedChangedAndRemoved(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	page := s.previewDeadline(editor, "link", "javascript:void(0)").want(http.StatusBadRequest, "starts with https://")
	address := s.editURL(page.submit("link", "https://example.com/lease").confirm())
	editor.openForm(address).submit("link", "file:///lease.pdf").want(http.StatusBadRequest, "starts with https://")
	for _, link := range []string{"HTTPS://example.com:8443/a%20b?c=d#e", "http://wiki/#lease", ""} {
		editor.openForm(address).submit("link", link).want(http.StatusOK, changesSaved)
		if got := editor.openForm(address).values.Get("link"); got != link {
			t.Errorf("got the link %q, want %q", got, link)
		}
	}
}

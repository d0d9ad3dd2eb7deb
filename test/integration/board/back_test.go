// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestSavingAfterBackKeepsAColleaguesChanges(t *testing.T) {
	s := newEditingSite(t)
	colleague := s.startAsEditor()
	name := s.previewDeadline(colleague).confirm()
	ada := keyboard{browser.StartForTest(t), t}
	browser.Do(ada.tab, t, chromedp.Navigate(s.editURL(name)))
	ada.press("Sign in")
	ada.press("editor")
	ada.fill("Description", "From ada")
	ada.press("Save")
	ada.expect("Changes saved")

	earlier := formatDayIn(70)
	colleague.openForm(s.editURL(name)).submit("date", earlier, "renewal", "2y", "description", "From cy").want(http.StatusOK, "Changes saved")
	browser.GoBack(ada.tab, t)
	ada.press("Save")
	ada.expect("Not saved yet", "Changed in the meantime to “From cy”")
	item := s.GetItem(name)
	zone, _ := v1alpha1.LoadZone(item.Spec.TimeZone)
	if day := item.CurrentDueTime().In(zone).Format(time.DateOnly); day != earlier || item.Spec.Renewal.Every != "2y" || item.Spec.Description != "From cy" {
		t.Errorf("got %s and %+v, want the colleague's date, interval and description", day, item.Spec)
	}

	// After a reload, the form shows the current values and saves what its user changes.
	browser.Do(ada.tab, t, chromedp.Navigate(s.editURL(name)))
	ada.fill("Title", "Office lease")
	ada.press("Save")
	ada.expect("Changes saved", "From cy")
}

func TestLinkWithAFragmentRightAfterItsHostIsSaved(t *testing.T) {
	s := newEditingSite(t)
	name := s.previewDeadline(s.startAsEditor(), "link", "https://docs.example.com:8443#lease").confirm()
	if got := s.GetItem(name).Spec.Links[0].URL; got != "https://docs.example.com:8443/#lease" {
		t.Errorf("got the link %s, want the same address with a slash", got)
	}
}

func TestReloadKeepsTypedTextAndAColleaguesChanges(t *testing.T) {
	s := newEditingSite(t)
	colleague := s.startAsEditor()
	name := s.previewDeadline(colleague).confirm()
	ada := keyboard{browser.StartForTest(t), t}
	browser.Do(ada.tab, t, chromedp.Navigate(s.editURL(name)))
	ada.press("Sign in")
	ada.press("editor")
	ada.fill("Description", "From ada")
	colleague.openForm(s.editURL(name)).submit("title", "From cy").want(http.StatusOK, changesSaved)
	browser.Do(ada.tab, t, chromedp.Reload())
	ada.press("Save")
	ada.expect("Changes saved", "From ada")
	if title := s.GetItem(name).Spec.Title; title != "From cy" {
		t.Errorf("got the title %q, want the colleague's", title)
	}
}

func TestFormThatHasAddedADeadlineWarnsBeforeTheNext(t *testing.T) {
	s := newEditingSite(t)
	editor := s.startAsEditor()
	preview := s.previewDeadline(editor, "title", "Laese")
	name := preview.confirm()
	s.Eventually("the board has cached the item", framework.Soon, func() error {
		if list := editor.openForm(s.url + "/?mine=false"); !strings.Contains(list.body, "Laese") {
			return errors.New("the list lacks it")
		}
		return nil
	})
	const warning = "This form has already added “Laese”"
	preview.submit("step", "add", "title", "Lease").want(http.StatusConflict, "Not saved yet", warning)
	corrected := editor.openForm(preview.address) // Back fetches the form again, and the browser restores its visible fields.
	corrected = corrected.submit("title", "Lease", "date", formatDayIn(100), "owner", "ada@example.com").want(http.StatusOK, warning)
	if got := len(s.Items()); got != 2 {
		t.Fatalf("got %d items, want the example and one more", got)
	}
	corrected.confirm()

	editor.expect(s.itemURL(name), editor.fillForm(s.itemURL(name), "cancel"), http.StatusOK, "Cancelled.")
	if again := preview.submit("step", "add").want(http.StatusOK, "Not added again"); strings.Contains(again.body, "news good") {
		t.Errorf("want no green message above a cancelled deadline:\n%s", again.body)
	}
}

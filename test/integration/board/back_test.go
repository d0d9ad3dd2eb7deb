// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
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

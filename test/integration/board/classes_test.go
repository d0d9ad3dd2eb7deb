// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newClassSite returns a board for a team without items. Its namespace names a class, which has the namespace's name.
func newClassSite(t *testing.T) *site {
	t.Helper()
	s := newSite(t)
	s.setEditing(true)
	s.Provider("mail", nil)
	s.Create(&v1alpha1.WorkItemClass{Name: s.Namespace, Spec: v1alpha1.WorkItemClassSpec{
		TimeZone: "Asia/Tokyo", Notify: wrappers.Targets([]string{"mail"}), Reminders: []v1alpha1.Reminder{{Before: "7d"}},
	}})
	s.annotateNamespace(v1alpha1.AnnotationClass, s.Namespace)
	return s
}

func (s *site) annotateNamespace(key, value string) {
	s.T.Helper()
	s.runKubectl("", "annotate", "--overwrite", "namespace", s.Namespace, key+"="+value)
}

func (s *site) awaitZone(name, zone string) *v1alpha1.WorkItem {
	s.T.Helper()
	return s.EventuallyItem(name, "the item has the time zone "+zone, framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.ObservedGeneration == item.Generation && item.Settings().TimeZone == zone
	})
}

func (s *site) expectInheritsAll(name string) {
	s.T.Helper()
	spec := s.GetItem(name).Spec
	if !spec.InheritsZone() || spec.ClassName != "" || spec.Notify != nil || spec.Reminders != nil || spec.Escalations != nil {
		s.T.Errorf("got %+v, want a day without a zone, a class or notifications", spec)
	}
}

func TestFirstDeadlineOfATeamWithAClassNeedsOnlyATitleAndADate(t *testing.T) {
	s := newClassSite(t)
	editor := s.startAsEditor()
	form := editor.openForm(s.url+"/new").want(http.StatusOK, "ends in Asia/Tokyo", "optional, usually an email address")
	preview := form.submit("title", "Lease", "date", formatDayIn(100))
	name := preview.want(http.StatusOK, "Asia/Tokyo", "7 days before: remind via mail", "class “"+s.Namespace+"”").confirm()
	s.expectInheritsAll(name)
	if page := editor.openForm(s.itemURL(name)).want(http.StatusOK, "still being set up"); strings.Contains(page.body, "no recipients") {
		t.Errorf("want no claim about the recipients before the controller has seen the item:\n%s", page.body)
	}

	s.startManager()
	s.awaitZone(name, "Asia/Tokyo")
	editor.openForm(s.itemURL(name)).want(http.StatusOK, "Standard settings", "class “"+s.Namespace+"”", "Time zone: Asia/Tokyo")

	edit := editor.openForm(s.editURL(name)).want(http.StatusOK, "When due: notify via mail")
	edit.submit("renewal", "1y", "date", formatDayIn(120)).want(http.StatusOK, changesSaved)
	s.expectInheritsAll(name)
	s.annotateNamespace(v1alpha1.AnnotationTimeZone, "America/Lima")
	s.awaitZone(name, "America/Lima")
	if got := editor.openForm(s.editURL(name)).values.Get("date"); got != formatDayIn(120) {
		t.Errorf("got the day %s in the new zone, want %s", got, formatDayIn(120))
	}

	s.runKubectl("", "patch", "workitemclass", s.Namespace, "--type=merge", "-p", "spec: {repeatEvery: 3d}")
	s.EventuallyItem(name, "an edit of the class reaches the item", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Settings().RepeatEvery == "3d"
	})
}

func TestFormCopiesAClassNameAndEmptyLists(t *testing.T) {
	s := newClassSite(t)
	s.Item("example", wrappers.DueIn(1000*time.Hour), func(item *v1alpha1.WorkItem) {
		item.Spec.ClassName = s.Namespace
		item.Spec.Notify = nil
		item.Spec.Reminders = []v1alpha1.Reminder{}
	})
	editor := s.startAsEditor()
	preview := s.previewDeadline(editor)
	preview.values.Set("notifications", preview.findOption("Used by 1 deadline"))
	name := preview.confirm()
	editor.openForm(s.editURL(name)).submit("title", "Office lease", "date", formatDayIn(120)).want(http.StatusOK, changesSaved)
	spec := s.GetItem(name).Spec
	if spec.ClassName != s.Namespace || spec.Notify != nil || spec.Reminders == nil || len(spec.Reminders) > 0 || !spec.InheritsZone() {
		t.Errorf("got %+v, want only the class and an empty list of reminders", spec)
	}
}

func TestFormWorksIfItMayNotReadClassesOrNamespaces(t *testing.T) {
	s := newClassSite(t)
	s.Item("example", wrappers.DueIn(1000*time.Hour), wrappers.Notify("mail"))
	editor := s.startAsEditor()
	s.previewDeadline(editor).want(http.StatusOK, "replaces the class “"+s.Namespace+"”", "className")
	for _, resource := range []string{"workitemclasses", "namespaces"} {
		// In an outage, the form must not guess that the team has no class.
		outage := s.api.Wire.Inject(wire.Is("list", resource), 0, wire.FailWith(http.StatusBadGateway))
		editor.openForm(s.url+"/new").want(http.StatusServiceUnavailable, "not responding")
		outage.Remove()

		denial := s.api.Wire.Inject(wire.Is("list", resource), 0, wire.FailWith(http.StatusForbidden))
		if spec := s.GetItem(s.previewDeadline(editor).confirm()).Spec; len(spec.Notify) != 1 || spec.TimeZone == "" {
			t.Errorf("without %s: got %+v, want the settings of the other item and a time zone", resource, spec)
		}
		denial.Remove()
	}
}

func TestPagesOfAClassInABrowser(t *testing.T) {
	s := newClassSite(t)
	s.Item("example", wrappers.DueIn(1000*time.Hour), wrappers.Notify("mail"))
	s.startManager()
	s.startAsEditor()
	p := person{keyboard{browser.StartForTest(t), t}, device{width: 390, hasScripts: true}}
	browser.Do(p.tab, t, browser.SetView(browser.View{Width: p.width, Scale: 1, Zone: "UTC"}), chromedp.Navigate(s.url))
	p.press("Sign in")
	p.press("editor")
	p.press("New deadline")
	p.fill("Title", "Office lease")
	p.typeDate("Due date", time.Now().AddDate(1, 0, 0))
	p.choose("Extra reminder", "3 months before")
	p.inspect("form", "Asia/Tokyo")
	p.press("Continue")
	p.inspect("preview", "3 months before: remind via mail", "7 days before: remind via mail", "its own copy", "replaces the class")
	p.press("Add deadline")

	address := browser.Evaluate[string](p.tab, t, "location.origin + location.pathname")
	name := path.Base(address)
	s.awaitZone(name, "Asia/Tokyo")
	s.remove(&v1alpha1.WorkItemClass{Name: s.Namespace})
	s.EventuallyItem(name, "the item reports its class", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDegraded)
	})
	browser.Do(p.tab, t, chromedp.Navigate(address))
	p.inspect("item", "Standard settings", "When due: notify via mail", "keeps those that it had")
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func addProvider(env *framework.Env, name string, changes ...wrappers.ProviderChange) {
	env.T.Helper()
	env.Create(wrappers.DraftProvider(name, env.Namespace, "https://receiver.invalid/", changes...))
}

func shareWith(namespace string) wrappers.ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		selector := &v1alpha1.Selector{}
		selector.MatchLabels = map[string]v1alpha1.LabelValue{"kubernetes.io/metadata.name": v1alpha1.LabelValue(namespace)}
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: selector}
	}
}

func TestNewTeamChoosesAmongTheProvidersThatItMayUse(t *testing.T) {
	s, platform := newSite(t), framework.New(t)
	s.setEditing(true)
	addProvider(s.Env, "mail")
	addProvider(s.Env, "hidden-suspended", wrappers.Suspended)
	platform.Item("upgrade") // On an empty board, an outsider gets another page.
	addProvider(platform, "pager", shareWith(s.Namespace))
	addProvider(platform, "hidden-private")
	addProvider(platform, "hidden-foreign", shareWith("another-team"))
	editor := s.startAsEditor()
	editor.expect(s.url, nil, http.StatusOK, "New deadline")
	s.signIn("outsider").expect(s.url, nil, http.StatusOK, "No access")
	s.signIn("responder").openForm(s.url+"/new").want(http.StatusForbidden, "editors")

	pager := "When due: notify via " + platform.Namespace + "/pager"
	preview := s.previewDeadline(editor, "reminder", "30d").want(http.StatusOK, "30 days before: remind via mail", pager)
	if strings.Contains(preview.body, "hidden-") || preview.values.Has("notifications") {
		t.Errorf("want only usable providers, and none chosen for the user:\n%s", preview.body)
	}
	preview.submit("step", "add", "namespace", platform.Namespace).want(http.StatusForbidden, "editors")

	preview.values.Set("notifications", preview.findOption(pager))
	platform.ChangeProvider("pager", func(p *v1alpha1.NotificationProvider) { p.Spec.SharedWith = nil })
	preview = preview.submit("step", "add").want(http.StatusConflict, "choose again")
	if strings.Contains(preview.body, "pager") {
		t.Errorf("the form still offers a provider that is no longer shared:\n%s", preview.body)
	}
	spec := s.GetItem(preview.confirm()).Spec
	if len(spec.Notify) != 1 || spec.Notify[0].ProviderName != "mail" || len(spec.Reminders) != 1 {
		t.Errorf("got %+v, want a reminder and a notification via mail", spec)
	}

	// The first choice does not bind the team.
	platform.ChangeProvider("pager", shareWith(s.Namespace))
	s.awaitListed(editor, "Lease")
	s.previewDeadline(editor).want(http.StatusOK, "Used by 1 deadline", pager)
}

// findOption returns the value of the notifications that have a step.
func (p formPage) findOption(step string) string {
	before, _, _ := strings.Cut(p.body, step)
	_, value, _ := strings.CutLast(before, `name="notifications" value="`)
	value, _, _ = strings.Cut(value, `"`)
	return value
}

func TestEditorOfAnotherTeamFindsOneWithOnlyASharedProvider(t *testing.T) {
	s := newEditingSite(t)
	added := &site{Env: framework.New(t)}
	added.bind("editor", "User", s.email("editor"))
	addProvider(s.Env, "chat", shareWith(added.Namespace))
	s.start(map[string]idp.Account{})
	editor := s.signIn("editor")
	editor.openForm(s.url+"/new").want(http.StatusOK, `<option value="`+added.Namespace+`"`)
	s.previewDeadline(editor, "namespace", added.Namespace).want(http.StatusOK, "via "+s.Namespace+"/chat").confirm()

	// A team with deadlines to copy from needs no providers.
	s.api.Wire.Inject(wire.Is("list", "notificationproviders"), 0, wire.FailWith(http.StatusForbidden))
	s.previewDeadline(editor, "namespace", s.Namespace).confirm()
}

func TestViewerOfOneTeamCanAddToAnEmptyOneAsItsEditor(t *testing.T) {
	s := newEditingSite(t)
	empty := &site{Env: framework.New(t)}
	empty.bind("editor", "User", s.email("viewer"))
	addProvider(empty.Env, "chat")
	s.start(map[string]idp.Account{})
	viewer := s.signIn("viewer")
	viewer.expect(s.url, nil, http.StatusOK, "New deadline")
	s.previewDeadline(viewer).want(http.StatusOK, "via chat").confirm()
	if list := s.signIn("responder").openForm(s.url); strings.Contains(list.body, "New deadline") {
		t.Errorf("want no button for a user who is no team's editor:\n%s", list.body)
	}
}

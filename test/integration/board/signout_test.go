// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/idp"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// copySession returns another browser that has a visitor's cookies.
func (s *site) copySession(v visitor) visitor {
	host := &url.URL{Scheme: "http", Host: "127.0.0.1"}
	other := s.newVisitor("")
	other.Jar.SetCookies(host, v.Jar.Cookies(host))
	return other
}

func TestSignOutEndsACopiedSessionOnEveryReplica(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	second := "http://" + s.FreeAddress()
	s.startReplica(second)
	v, otherDevice := s.signIn("responder"), s.signIn("responder")
	copied := s.copySession(v)
	form := copied.fillForm(s.itemURL("renew"), "done", "note", "A private draft")
	v.expect(s.url+"/logout", url.Values{}, http.StatusUnauthorized, "Sign in to see")

	restarted := "http://" + s.FreeAddress()
	s.startReplica(restarted)
	for _, replica := range []string{second, s.url, restarted} {
		copied.expect(replica, nil, http.StatusUnauthorized, "Sign in to see")
		page := copied.expect(replica+"/items/"+s.Namespace+"/renew", form, http.StatusUnauthorized, "You have signed out")
		if strings.Contains(page, "A private draft") {
			t.Error("the page shows the draft to the next user")
		}
		otherDevice.expect(replica, nil, http.StatusOK, "Signed in as")
	}
	s.expectUnchanged("renew")
}

func TestSignOutDuringAnOutageIsStoredAfterwards(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.start(map[string]idp.Account{})
	second := "http://" + s.FreeAddress()
	s.startReplica(second)
	v := s.signIn("responder")
	copied := s.copySession(v)
	outage := s.api.Wire.Inject(wire.Is("get", "configmaps"), 1000, wire.Unreachable())
	v.expect(s.url, nil, http.StatusOK, "Signed in as")
	v.expect(s.url+"/logout", url.Values{}, http.StatusServiceUnavailable, "Sign-out incomplete")
	outage.Remove()
	for _, replica := range []string{s.url, second} {
		copied.expect(replica, nil, http.StatusUnauthorized, "Sign in to see")
	}
}

func TestFormOfAnotherUserIsNotShownAgain(t *testing.T) {
	s := newEditingSite(t)
	s.bind("editor", "User", s.email("viewer"))
	form := s.startAsEditor().openForm(s.url + "/new")
	form.visitor = s.signIn("viewer")
	if page := form.submit("title", "A private draft").want(http.StatusForbidden, "another user"); strings.Contains(page.body, "private") {
		t.Errorf("the next user gets the draft:\n%s", page.body)
	}
}

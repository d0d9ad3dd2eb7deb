// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// Release a163f13e issued these cookies with makeOptions, both on 5 January 2027 at 09:00 UTC. They have no nonce.
const (
	adasCookie = "eyJhbGciOiJkaXIiLCJlbmMiOiJBMjU2R0NNIiwiemlwIjoiREVGIn0..tPJ1i_0GELGA7JbN.JLj2l0mB8pgmXvWOtUxMflBWWYIO-iuBin7P" +
		"RNpzUcAuJlLfCrUqlkKudaDeVXfe6WxrEcdRo8xkpCxmVhyqijt-9Ng8mctwuNDBfRDIA_PmF_IRBfB_0iPfLEH7OftjT8hbNGJEkk9Gads_uT" +
		"UHW9JALn_O2l8dlaj0cLFOHd1SW414gYlsww.PCNFYzijwgHAFg49VK-iAg"
	bobsCookie = "eyJhbGciOiJkaXIiLCJlbmMiOiJBMjU2R0NNIiwiemlwIjoiREVGIn0..PxpdbT_j_PJQOckh.R66QEVmjabcpPiACzz6GzacV5dqT5gQAzART" +
		"X1jfyRzNQ3sElwteZ1VEUqUz5i-crBturuRVgch2VgvzBn-XgzYR4Y1Parj3_09ce6HxIoh-fj6k3hc-yp2IWETIb1yf_KQzguAuj-S-4HaB0A" +
		"9jYq8lPNP5kDElJzw-cxKjJ0_K93H33JOnzlkj6Q.Nfys8Mh4EToRVcmVC-7CKA"
)

func TestSessionOfThePreviousReleaseWorksUntilItIsSignedOut(t *testing.T) {
	t.Parallel()
	o := makeOptions()
	o.Clock = clocktesting.NewFakePassiveClock(time.Date(2027, time.January, 5, 16, 0, 0, 0, time.UTC))
	o.Client = fake.NewClientBuilder().Build()
	o.Namespace = "workitem-system"
	// Each request goes to a new replica.
	send := func(method, path, cookie string) *httptest.ResponseRecorder {
		server, err := signin.New(o)
		if err != nil {
			t.Fatal(err)
		}
		req := httptest.NewRequest(method, path, http.NoBody)
		req.Header.Set("Cookie", "__Host-workitem-session-0="+cookie)
		w := httptest.NewRecorder()
		server.Protect(func(w http.ResponseWriter, _ *http.Request, user *signin.User) {
			fmt.Fprint(w, user.Name, user.Groups, user.Aliases)
		}).ServeHTTP(w, req)
		return w
	}

	const ada = "oidc:ada@example.com[oidc:finance] [ada@example.com]"
	if got := send(http.MethodGet, "/", adasCookie).Body.String(); got != ada {
		t.Fatalf("got %s, want %s", got, ada)
	}
	if got := send(http.MethodPost, "/logout", adasCookie).Code; got != http.StatusSeeOther {
		t.Fatalf("got the status %d for the sign-out, want a redirect", got)
	}
	if got := send(http.MethodGet, "/", adasCookie).Code; got != http.StatusUnauthorized {
		t.Errorf("got the status %d after the sign-out, want 401", got)
	}
	if got := send(http.MethodGet, "/", bobsCookie).Code; got != http.StatusOK {
		t.Errorf("got the status %d for another user's session, want 200", got)
	}
}

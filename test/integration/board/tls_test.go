// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/test/util/browser"
)

func TestSignOutEndsTheSessionOnBothReplicasBehindATLSProxy(t *testing.T) {
	s := newSite(t)
	s.Item("renew")
	s.bind("responder", rbacv1.UserKind, s.email("ada"))
	first, second := s.FreeAddress(), s.FreeAddress()
	var chosen atomic.Pointer[string]
	chosen.Store(&first)
	proxy := httptest.NewTLSServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: *chosen.Load()})
		r.SetXForwarded()
	}})
	t.Cleanup(proxy.Close)
	s.url = proxy.URL
	s.startOIDCProvider()
	s.startReplica(first)
	s.startReplica(second)

	key := sha256.Sum256(proxy.Certificate().RawSubjectPublicKeyInfo)
	trustProxy := chromedp.Flag("ignore-certificate-errors-spki-list", base64.StdEncoding.EncodeToString(key[:]))
	ada := keyboard{browser.StartForTest(t, trustProxy), t}
	ada.navigate(s.itemURL("renew"))
	ada.press("Sign in")
	chosen.Store(&second) // One replica starts the sign-in, and the other finishes it.
	ada.fill("email", s.email("ada"))
	browser.Submit(ada.tab, t)
	chosen.Store(&first)
	ada.fill("Note", "Asked for a quote")
	ada.press("Acknowledge")
	ada.expect("Acknowledged.")

	var cookies []string
	browser.Do(ada.tab, t, chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		stored, err := cdp.Call(ctx, tab, network.GetCookies, network.GetCookiesParams{})
		if err != nil {
			return err
		}
		for _, cookie := range stored.Cookies {
			if !cookie.Secure || !cookie.HTTPOnly || !strings.HasPrefix(cookie.Name, "__Host-") {
				t.Errorf("the cookie %s is not restricted to HTTPS requests to this host", cookie.Name)
			}
			cookies = append(cookies, cookie.Name+"="+cookie.Value)
		}
		return nil
	}))
	copied := visitor{proxy.Client(), t}
	header := strings.Join(cookies, "; ")
	chosen.Store(&second)
	copied.expect(s.itemURL("renew"), nil, http.StatusOK, "Signed in as", "Cookie", header)

	chosen.Store(&first)
	ada.open(s.email("ada"))
	ada.press("Sign out")
	s.awaitText(ada.tab, "Sign in to see")
	for _, replica := range []string{second, first} {
		chosen.Store(&replica)
		copied.expect(s.itemURL("renew"), nil, http.StatusUnauthorized, "Sign in to see", "Cookie", header)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package signin authenticates browsers with OpenID Connect, using the code flow with PKCE. The session is an encrypted cookie, so
// it is valid on every replica that has the key, until it expires or is signed out. No request header is trusted to name a user.
package signin

import (
	"cmp"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-logr/logr"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// minKeyLength is the length of a 128-bit key in hexadecimal.
	minKeyLength = 32
	// providerTimeout limits each request to the identity provider.
	providerTimeout = 10 * time.Second
)

// Options configures a Server.
type Options struct {
	// URL is the external URL of the site.
	URL                            string
	Issuer, ClientID, ClientSecret string
	// CA has the PEM certificates that verify the identity provider's certificate. If it is empty, public CAs are trusted.
	CA                         []byte
	UsernameClaim, GroupsClaim string
	// Scopes replace the default scopes. The scope openid is always requested.
	Scopes []string
	// Prefix starts every user name, so that none equals a name from another authenticator.
	Prefix string
	// GroupsPrefix does the same for group names. It defaults to Prefix.
	GroupsPrefix string
	SessionKey   []byte
	// Client and Namespace are where the replicas share their sign-outs. Without a client, only this process knows of them.
	Client    client.Client
	Namespace string
	Clock     clock.PassiveClock
	Log       logr.Logger
}

// Server signs users in and out.
type Server struct {
	Options
	client      *http.Client
	key         [sha256.Size]byte
	revocations *revocations
	// provider is discovered on first use, so that sessions survive a restart while the identity provider is down.
	provider atomic.Pointer[oidc.Provider]
}

// New validates the options and returns a Server.
func New(options Options) (*Server, error) {
	options.URL = strings.TrimRight(options.URL, "/?#") // Redirects append a path.
	options.GroupsPrefix = cmp.Or(options.GroupsPrefix, options.Prefix)
	if err := options.validate(); err != nil {
		return nil, err
	}
	providerClient, err := newProviderClient(options.CA)
	if err != nil {
		return nil, err
	}
	// The cookies are encrypted with AES-256, so the hash turns a session key of any length into 32 bytes.
	return &Server{Options: options, client: providerClient, key: sha256.Sum256(options.SessionKey), revocations: newRevocations(&options)}, nil
}

// validate rejects options that are incomplete or unsafe.
func (o *Options) validate() error {
	// The site must be at the root of its host, because its links and redirects use absolute paths such as /login.
	if site := parseSecureURL(o.URL); site == nil || site.Path != "" {
		return fmt.Errorf("invalid board URL %q: use an https URL without a path, such as https://board.example.com", o.URL)
	}
	if parseSecureURL(o.Issuer) == nil {
		return fmt.Errorf("invalid issuer %q: use an https URL", o.Issuer)
	}
	if o.ClientID == "" || o.ClientSecret == "" || o.UsernameClaim == "" {
		return errors.New("the client ID, the client secret and the username claim must not be empty")
	}
	// Every user and group name gets a prefix. The result must never look like a Kubernetes system account or the actor of
	// an answer link. With the prefix "sys", for example, the group "tem:masters" would become "system:masters". This check
	// also rejects an empty prefix, which overlaps with every string.
	if overlaps(o.Prefix, systemPrefix) || overlaps(o.Prefix, apiutil.LinkActorPrefix) {
		return fmt.Errorf("invalid prefix %q: it must not be empty, or overlap with %q or %q",
			o.Prefix, systemPrefix, apiutil.LinkActorPrefix)
	}
	if overlaps(o.GroupsPrefix, systemPrefix) {
		return fmt.Errorf("invalid groups prefix %q: it must not overlap with %q", o.GroupsPrefix, systemPrefix)
	}
	if len(o.SessionKey) < minKeyLength {
		return errors.New(`the session key is shorter than 32 bytes; generate one with "openssl rand -hex 32"`)
	}
	return nil
}

// newProviderClient returns the HTTP client for the identity provider. It trusts only the certificates in caPEM, or the
// public CAs if caPEM is empty.
func newProviderClient(caPEM []byte) (*http.Client, error) {
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, IdleConnTimeout: time.Minute}
	if len(caPEM) > 0 {
		roots := x509.NewCertPool()
		if ok := roots.AppendCertsFromPEM(caPEM); !ok {
			return nil, errors.New("the identity provider's CA has no PEM certificate")
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}
	return &http.Client{Transport: transport, Timeout: providerTimeout}, nil
}

// parseSecureURL parses a base URL, and returns nil if the URL is not acceptable. The URL must use https, or http on the
// loopback interface. It must not have credentials, a query or a fragment.
func parseSecureURL(text string) *url.URL {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" {
		return nil
	}
	if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return nil
	}
	isLoopback := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	if u.Scheme == "https" || (u.Scheme == "http" && isLoopback) {
		return u
	}
	return nil
}

// overlaps reports whether one of the strings starts with the other.
func overlaps(a, b string) bool { return strings.HasPrefix(a, b) || strings.HasPrefix(b, a) }

// Protect returns a handler that calls next only for signed-in users, and asks the others to sign in. It serves /login,
// /callback, /signed-in, /session and /logout itself, and rejects forms from other sites.
func (s *Server) Protect(next func(http.ResponseWriter, *http.Request, *User)) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /login", s.startLogin)
	mux.HandleFunc("GET "+callbackPath, s.finishLogin)
	mux.HandleFunc("GET "+sessionPath, s.reportSession)
	mux.HandleFunc("POST /logout", s.logout)
	mux.HandleFunc("/", func(w http.ResponseWriter, req *http.Request) {
		current, err := s.readSession(req)
		if err != nil {
			askToSignIn(w, req, err)
			return
		}
		if req.URL.Path == signedInPath {
			confirmSignIn(w)
			return
		}
		next(w, req, &current.User)
	})
	protection := http.NewCrossOriginProtection()
	protection.SetDenyHandler(http.HandlerFunc(rejectCrossSiteForm))
	return protection.Handler(mux)
}

// askToSignIn responds to a request that has no valid session. It shows a sign-in link and does not redirect. The request
// may come from a form, and the page's Content-Security-Policy (form-action 'self') makes the browser silently block a
// form's redirect to the identity provider.
func askToSignIn(w http.ResponseWriter, req *http.Request, cause error) {
	if req.Method == http.MethodPost && errors.Is(cause, errSignedOut) {
		// The next person at this computer must not see the form's values.
		offerLogin(w, http.StatusUnauthorized, ui.Notice{Title: "Action not saved", Message: ui.Sentence{Before: "You have signed out."}}, "/")
		return
	}
	if req.Method == http.MethodPost {
		returnUnsavedForm(w, req)
		return
	}
	notice := ui.Notice{Title: "Your deadlines", Message: ui.Sentence{Before: "Sign in to see your team's deadlines."}, IsNeutral: true}
	offerLogin(w, http.StatusUnauthorized, notice, req.URL.RequestURI())
}

func rejectCrossSiteForm(w http.ResponseWriter, _ *http.Request) {
	_ = ui.Respond(w, http.StatusForbidden, ui.Policy, ui.Notice{
		Title: "Action not saved", Message: ui.Sentence{Before: "The form was submitted from another site."}, BoardURL: "/",
	})
}

func buildLoginURL(returnPath string) string { return "/login?next=" + url.QueryEscape(returnPath) }

// offerLogin responds with a notice and a "Sign in" link. After signing in, the user is sent to returnPath.
func offerLogin(w http.ResponseWriter, status int, notice ui.Notice, returnPath string) {
	notice.Link = &ui.Link{Title: "Sign in", URL: buildLoginURL(returnPath)}
	_ = ui.Respond(w, status, ui.Policy, notice) // A notice always renders.
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package idp is an OpenID provider without passwords, for "make run" and for tests that need invalid tokens.
package idp

import (
	"cmp"
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"html/template"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// The credentials of the only client.
const (
	ClientID     = "board"
	ClientSecret = "not-a-secret"
)

// AccessTokenPrefix starts every access token, so that a test can search a log for them.
const AccessTokenPrefix = "access-token-"

// Account is a user who can sign in.
type Account struct {
	// Description is shown on the sign-in page.
	Description string
	// Claims are added to the ID token, and replace the standard ones.
	Claims map[string]any
	// UserInfo has the claims of the UserInfo response. They can replace sub.
	UserInfo map[string]any
	// FailingPath, if set, is the endpoint that rejects the account: /token or /userinfo. The error's description quotes the
	// credentials, as that of a careless provider would.
	FailingPath string
	// Key, if set, signs the token instead of the provider's key.
	Key *rsa.PrivateKey
}

// Provider listens on the loopback interface. Its URL is the issuer.
type Provider struct {
	*httptest.Server
	key      *rsa.PrivateKey
	accounts map[string]Account
	// requests maps each unused code to the parameters of its authorization request.
	requests sync.Map
	// accessTokens maps each access token to the name of its account.
	accessTokens sync.Map
}

// Start starts a provider. A user picks an account on its page, or a client names one with the parameter login_hint.
func Start(accounts map[string]Account) (*Provider, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	p, mux := &Provider{key: key, accounts: accounts}, http.NewServeMux()
	mux.HandleFunc("/.well-known/openid-configuration", func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, map[string]any{
			"issuer": p.URL, "authorization_endpoint": p.URL + "/authorize", "token_endpoint": p.URL + "/token", "jwks_uri": p.URL + "/keys",
			"userinfo_endpoint": p.URL + "/userinfo", "scopes_supported": []string{"openid", "email", "profile", "groups"},
		})
	})
	mux.HandleFunc("/keys", func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: key.Public()}}})
	})
	mux.HandleFunc("/authorize", p.authorize)
	mux.HandleFunc("/token", p.issueToken)
	mux.HandleFunc("/userinfo", p.serveUserInfo)
	p.Server = httptest.NewServer(mux)
	return p, nil
}

var page = template.Must(template.New("").Parse(`<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
<title>Test sign-in</title><body style="font: 1.1rem/2 system-ui; margin: 2rem"><h1>Sign in as a test user</h1><ul>
{{range $name, $account := .Accounts}}<li><a href="{{$.URL}}&login_hint={{$name}}">{{$name}}</a>: {{$account.Description}}{{end}}</ul>`))

func (p *Provider) authorize(w http.ResponseWriter, req *http.Request) {
	query := req.URL.Query()
	if !query.Has("login_hint") {
		_ = page.Execute(w, map[string]any{"Accounts": p.accounts, "URL": req.URL.RequestURI()})
		return
	}
	code := rand.Text()
	p.requests.Store(code, query)
	http.Redirect(w, req, query.Get("redirect_uri")+"?"+url.Values{"code": {code}, "state": {query.Get("state")}}.Encode(), http.StatusFound)
}

func (p *Provider) issueToken(w http.ResponseWriter, req *http.Request) {
	stored, _ := p.requests.LoadAndDelete(req.FormValue("code"))
	request, ok := stored.(url.Values)
	if !ok {
		http.Error(w, "unknown code", http.StatusBadRequest)
		return
	}
	name := request.Get("login_hint")
	if p.accounts[name].FailingPath == req.URL.Path {
		p.requests.Store(req.FormValue("code"), request) // The client retries with the secret in the body.
		reject(w, "invalid_client", ClientSecret)
		return
	}
	claims := map[string]any{"iss": p.URL, "aud": ClientID, "sub": name, "nonce": request.Get("nonce"), "exp": time.Now().Add(time.Hour).Unix()}
	maps.Copy(claims, p.accounts[name].Claims)
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: cmp.Or(p.accounts[name].Key, p.key)}, nil)
	var token string
	if err == nil {
		token, err = jwt.Signed(signer).Claims(claims).Serialize()
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	accessToken := AccessTokenPrefix + rand.Text()
	p.accessTokens.Store(accessToken, name)
	writeJSON(w, map[string]string{"access_token": accessToken, "token_type": "Bearer", "id_token": token})
}

func (p *Provider) serveUserInfo(w http.ResponseWriter, req *http.Request) {
	accessToken := strings.TrimPrefix(req.Header.Get("Authorization"), "Bearer ")
	stored, _ := p.accessTokens.Load(accessToken)
	name, ok := stored.(string)
	if !ok || p.accounts[name].FailingPath == req.URL.Path {
		reject(w, "invalid_token", accessToken)
		return
	}
	claims := map[string]any{"sub": name}
	maps.Copy(claims, p.accounts[name].UserInfo)
	writeJSON(w, claims)
}

func reject(w http.ResponseWriter, code, credential string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusUnauthorized)
	writeJSON(w, map[string]string{"error": code, "error_description": credential + " has expired"})
}

func writeJSON(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) //nolint:errchkjson // An error means that the client has disconnected.
}

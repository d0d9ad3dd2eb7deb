// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

const (
	sessionCookie = "workitem-session"
	// signedOutCookie marks a browser from a sign-out until the next sign-in. It must outlast the identity provider's session.
	signedOutCookie   = "workitem-signed-out"
	signedOutLifetime = 365 * 24 * time.Hour
	// A long value is split into several cookies, called parts.
	// Browsers drop a cookie over 4 KiB, and proxies such as nginx reject a header over 8 KiB. A session therefore holds
	// about 200 groups with UUIDs as names.
	maxPartLength = 3600
	maxParts      = 2
)

// writeCookie stores value in a cookie, as an encrypted JWT. The JWT's audience claim holds the cookie's name, and
// readCookie checks that claim. A client therefore cannot present a login cookie as a session cookie.
func (s *Server) writeCookie(w http.ResponseWriter, name string, value any, lifetime time.Duration) error {
	recipient := jose.Recipient{Algorithm: jose.DIRECT, Key: s.key[:]}
	// The compression lets a session with many groups fit into the cookies.
	encrypter, err := jose.NewEncrypter(jose.A256GCM, recipient, &jose.EncrypterOptions{Compression: jose.DEFLATE})
	if err != nil {
		return err
	}
	expiry := s.Clock.Now().Add(lifetime)
	claims := jwt.Claims{Issuer: s.Issuer, Audience: jwt.Audience{name}, Expiry: jwt.NewNumericDate(expiry)}
	token, err := jwt.Encrypted(encrypter).Claims(value).Claims(claims).Serialize()
	if err != nil {
		return err
	}
	if len(token) > maxParts*maxPartLength {
		return fmt.Errorf("the cookie has %d bytes, and the limit is %d", len(token), maxParts*maxPartLength)
	}
	s.setCookie(w, name, token, lifetime)
	return nil
}

// setCookie stores text in up to maxParts cookies, and tells the browser to delete the parts that text does not need.
// Otherwise a part of an earlier, longer text would remain, and readCookie would append that part to the new text.
func (s *Server) setCookie(w http.ResponseWriter, name, text string, lifetime time.Duration) {
	const deleteNow = -1
	remaining := text
	for part := range maxParts {
		size := min(len(remaining), maxPartLength)
		value := remaining[:size]
		remaining = remaining[size:]

		maxAge := int(lifetime.Seconds())
		if value == "" {
			maxAge = deleteNow
		}
		// With SameSite=Strict, the browser would omit the login cookie when the identity provider redirects it back.
		cookie := &http.Cookie{ //nolint:gosec // Only a site on the loopback interface can use plain HTTP.
			Name: s.formatCookieName(name, part), Value: value, Path: "/", MaxAge: maxAge,
			HttpOnly: true, Secure: s.IsHTTPS(), SameSite: http.SameSiteLaxMode,
		}
		http.SetCookie(w, cookie)
	}
}

func (s *Server) deleteCookie(w http.ResponseWriter, name string) { s.setCookie(w, name, "", 0) }

// readCookie joins the parts of a cookie that writeCookie has stored, and decodes them into value. It fails if the cookie
// is missing, was changed or has expired.
func (s *Server) readCookie(req *http.Request, name string, value any) error {
	var text strings.Builder
	for part := range maxParts {
		if cookie, err := req.Cookie(s.formatCookieName(name, part)); err == nil {
			text.WriteString(cookie.Value)
		}
	}
	token, err := jwt.ParseEncrypted(text.String(), []jose.KeyAlgorithm{jose.DIRECT}, []jose.ContentEncryption{jose.A256GCM})
	if err != nil {
		return http.ErrNoCookie
	}
	var claims jwt.Claims
	if err := token.Claims(s.key[:], &claims, value); err != nil {
		return err
	}
	expected := jwt.Expected{Issuer: s.Issuer, AnyAudience: jwt.Audience{name}, Time: s.Clock.Now()}
	const noLeeway = 0
	return claims.ValidateWithLeeway(expected, noLeeway)
}

// formatCookieName returns the name of one part of a cookie, such as "__Host-workitem-session-0". The prefix "__Host-"
// keeps other hosts of the domain from setting the cookie. Browsers accept that prefix only over HTTPS.
func (s *Server) formatCookieName(name string, part int) string {
	if s.IsHTTPS() {
		name = "__Host-" + name
	}
	return name + "-" + strconv.Itoa(part)
}

// IsHTTPS reports whether browsers reach the site over HTTPS, so that its cookies can be Secure.
func (s *Server) IsHTTPS() bool { return strings.HasPrefix(strings.ToLower(s.URL), "https:") }

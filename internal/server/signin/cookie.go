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
	loginCookie   = "workitem-login"
	// Browsers drop a cookie over 4 KiB, and proxies such as nginx reject a header over 8 KiB.
	maxPartLength = 3600
	maxParts      = 2
)

// writeCookie stores a value as an encrypted JWT. Its audience keeps one kind of cookie from passing for another.
func (s *Server) writeCookie(w http.ResponseWriter, name string, value any, lifetime time.Duration) error {
	recipient := jose.Recipient{Algorithm: jose.DIRECT, Key: s.key[:]}
	encrypter, err := jose.NewEncrypter(jose.A256GCM, recipient, &jose.EncrypterOptions{Compression: jose.DEFLATE})
	if err != nil {
		return err
	}
	claims := jwt.Claims{Issuer: s.Issuer, Audience: jwt.Audience{name}, Expiry: jwt.NewNumericDate(s.Clock.Now().Add(lifetime))}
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

// setCookie splits a text into cookies, and deletes the parts that it does not need.
func (s *Server) setCookie(w http.ResponseWriter, name, text string, lifetime time.Duration) {
	for part := range maxParts {
		size := min(len(text), maxPartLength)
		cookie := &http.Cookie{ //nolint:gosec // Only a site on the loopback interface can use plain HTTP.
			Name: s.nameCookie(name, part), Value: text[:size], Path: "/", MaxAge: int(lifetime.Seconds()),
			HttpOnly: true, Secure: s.isHTTPS(), SameSite: http.SameSiteLaxMode,
		}
		text = text[size:]
		if size == 0 {
			cookie.MaxAge = -1
		}
		http.SetCookie(w, cookie)
	}
}

func (s *Server) deleteCookie(w http.ResponseWriter, name string) { s.setCookie(w, name, "", 0) }

// readCookie decodes what writeCookie has stored, unless it has expired.
func (s *Server) readCookie(req *http.Request, name string, value any) error {
	var text strings.Builder
	for part := range maxParts {
		if cookie, err := req.Cookie(s.nameCookie(name, part)); err == nil {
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
	return claims.ValidateWithLeeway(jwt.Expected{Issuer: s.Issuer, AnyAudience: jwt.Audience{name}, Time: s.Clock.Now()}, 0)
}

// nameCookie adds the prefix that keeps other hosts of the domain from setting the cookie.
func (s *Server) nameCookie(name string, part int) string {
	if s.isHTTPS() {
		name = "__Host-" + name
	}
	return name + "-" + strconv.Itoa(part)
}

func (s *Server) isHTTPS() bool { return strings.HasPrefix(strings.ToLower(s.URL), "https:") }

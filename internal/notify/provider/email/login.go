// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/wneessen/go-mail/smtp"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const xoauth2 = "XOAUTH2"

var errNoXOAuth2 = errors.New("oauth2 needs the mechanism " + xoauth2)

// authenticate logs in, if the provider has an account.
func (s *Sender) authenticate(client *smtp.Client, mechanisms []string) error {
	switch {
	case s.cfg.Username == "":
		return nil
	case s.tokens == nil:
		return client.Auth(s.login(mechanisms))
	case !slices.Contains(mechanisms, xoauth2):
		return errNoXOAuth2
	}
	return client.Auth(smtp.XOAuth2Auth(s.cfg.Username, s.token))
}

// addLoginAdvice adds the offered mechanisms to an authentication failure. A server that has disabled
// passwords may still offer LOGIN, so a rejected password is not necessarily a wrong one.
func (s *Sender) addLoginAdvice(result outcome.Result, mechanisms []string) outcome.Result {
	if result.Reason != outcome.ReasonUnauthorized {
		return result
	}
	advice := "; offered authentication mechanisms: " + cmp.Or(strings.Join(mechanisms, ", "), "none")
	if s.tokens == nil && slices.Contains(mechanisms, xoauth2) {
		advice += "; if the server has disabled password authentication, set spec.email.auth.oauth2, otherwise check spec.email.auth"
		result.Advised = true
	}
	result.Message = s.redactor.Text(result.Message + advice)
	return result
}

// login returns the way to log in to a server that offers these mechanisms. The connection is
// encrypted and the server is known, so that the password itself comes first: servers can check
// it for every account. If none is known, the server has to say why.
func (s *Sender) login(mechanisms []string) smtp.Auth {
	user, password, host := s.cfg.Username, s.cfg.Password, s.cfg.Host
	for _, way := range []struct {
		mechanism string
		auth      smtp.Auth
	}{
		{"PLAIN", smtp.PlainAuth("", user, password, host, false)},
		{"LOGIN", smtp.LoginAuth(user, password, host, false)},
		{"SCRAM-SHA-256", scram{smtp.ScramSHA256Auth(user, password)}},
		{"SCRAM-SHA-1", scram{smtp.ScramSHA1Auth(user, password)}},
		{"CRAM-MD5", smtp.CRAMMD5Auth(user, password)},
	} {
		if slices.Contains(mechanisms, way.mechanism) {
			return way.auth
		}
	}
	return smtp.PlainAuth("", user, password, host, false)
}

// maxRounds is how often a server may have a password hashed, which takes about 0.1 s.
const maxRounds = 1 << 18

// scram refuses servers that keep a processor busy: they say how often the password is hashed.
type scram struct{ smtp.Auth }

// Next implements smtp.Auth.
func (s scram) Next(challenge []byte, more bool) ([]byte, error) {
	if _, rest, found := strings.Cut(string(challenge), ",i="); found {
		rounds, _, _ := strings.Cut(rest, ",")
		if n, err := strconv.Atoi(rounds); err != nil || n > maxRounds {
			return nil, errors.New("the server wants the password hashed too often")
		}
	}
	return s.Auth.Next(challenge, more)
}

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

	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const xoauth2 = "XOAUTH2"

var errNoXOAuth2 = errors.New("oauth2 requires the authentication mechanism " + xoauth2)

// authenticate runs SMTP AUTH if a username is configured.
func (s *Sender) authenticate(client *smtp.Client, mechanisms []string) error {
	if s.cfg.Username == "" {
		return nil
	}
	if s.tokens == nil {
		return client.Auth(s.selectPasswordAuth(mechanisms))
	}
	if !slices.Contains(mechanisms, xoauth2) {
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
	switch {
	case apiutil.IsGmail(s.cfg.Host) || apiutil.IsGmail(result.Message):
		advice += "; Gmail requires an app password in spec.email.auth.passwordFrom, or its SMTP relay service"
		result.HasAdvice = true
	case s.tokens == nil && slices.Contains(mechanisms, xoauth2):
		advice += "; check spec.email.auth, which may need an app password; if the server has disabled passwords and supports " +
			"the client credentials grant, as Exchange Online does, set spec.email.auth.oauth2"
		result.HasAdvice = true
	}
	result.Message = s.redactor.Text(result.Message + advice)
	return result
}

// selectPasswordAuth selects a password mechanism from those the server offers. The connection is encrypted and the
// server verified, so PLAIN and LOGIN come first: servers can check them for every account. If no offered mechanism
// is supported, it falls back to PLAIN so that the server's reply explains the failure.
func (s *Sender) selectPasswordAuth(mechanisms []string) smtp.Auth {
	user := s.cfg.Username
	password := s.cfg.Password
	host := s.cfg.Host
	candidates := []struct {
		mechanism string
		auth      smtp.Auth
	}{
		{"PLAIN", smtp.PlainAuth("", user, password, host, false)},
		{"LOGIN", smtp.LoginAuth(user, password, host, false)},
		{"SCRAM-SHA-256", boundedSCRAM{smtp.ScramSHA256Auth(user, password)}},
		{"SCRAM-SHA-1", boundedSCRAM{smtp.ScramSHA1Auth(user, password)}},
		{"CRAM-MD5", smtp.CRAMMD5Auth(user, password)},
	}
	for _, candidate := range candidates {
		if slices.Contains(mechanisms, candidate.mechanism) {
			return candidate.auth
		}
	}
	return smtp.PlainAuth("", user, password, host, false)
}

// maxSCRAMIterations is the highest accepted SCRAM iteration count. Hashing that often takes about 0.1 s.
const maxSCRAMIterations = 1 << 18

// boundedSCRAM limits the iteration count, which the server chooses and could use to exhaust the CPU.
type boundedSCRAM struct{ smtp.Auth }

// Next implements smtp.Auth.
func (s boundedSCRAM) Next(challenge []byte, more bool) ([]byte, error) {
	if _, rest, found := strings.Cut(string(challenge), ",i="); found {
		rounds, _, _ := strings.Cut(rest, ",")
		if n, err := strconv.Atoi(rounds); err != nil || n > maxSCRAMIterations {
			return nil, errors.New("the server requested too many password hash iterations")
		}
	}
	return s.Auth.Next(challenge, more)
}

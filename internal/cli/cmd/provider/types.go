// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// always is the prompt for a credential that is needed whatever the answers are.
func always(prompt string) func(map[string]string) string {
	return func(map[string]string) string { return prompt }
}

// only are the kinds of credentials that fit whatever the answers are; none stands for any.
func only(kinds ...credentialKind) func(map[string]string) []credentialKind {
	return func(map[string]string) []credentialKind { return kinds }
}

// checkMailHost refuses what is no name of a server, such as an e-mail address.
func checkMailHost(host string) error {
	if strings.ContainsAny(host, "@/ ") {
		return cmdutil.UsageErrorf("--host is %q: write the name of the mail server, such as smtp.example.com", host)
	}
	return nil
}

// services are the types of providers that "provider create" makes.
var services = []service{
	{
		use: "slack", reaches: "a channel in Slack",
		example: `  # By an incoming webhook, whose URL is asked
  kubectl workitem provider create slack team-chat

  # By a bot, whose token is asked
  kubectl workitem provider create slack team-chat --channel C0123`,
		details: []detail{{flag: "channel", usage: "the `ID` or name of the channel, for a bot; without it, an incoming webhook is used"}},
		credential: func(answers map[string]string) string {
			if answers["channel"] != "" {
				return "Token of the bot (xoxb-…)"
			}
			return "URL of the incoming webhook"
		},
		takes: func(answers map[string]string) []credentialKind {
			if answers["channel"] != "" {
				return []credentialKind{ofSlackBot}
			}
			return []credentialKind{ofSlackWebhook, ofWebhook}
		},
		key: "credential",
		spec: func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			slack := &v1alpha1.SlackProvider{WebhookURLFrom: secret}
			if answers["channel"] != "" {
				slack = &v1alpha1.SlackProvider{TokenFrom: secret, Channel: answers["channel"]}
			}
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderSlack, Slack: slack}
		},
	},
	{
		use: "teams", reaches: "a channel or chat in Microsoft Teams",
		example:    `  kubectl workitem provider create teams team-chat`,
		credential: always("URL of the workflow"), takes: only(ofTeams, ofWebhook), key: "url",
		spec: func(_ map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{
				Type: v1alpha1.ProviderMicrosoftTeams, MicrosoftTeams: &v1alpha1.MicrosoftTeamsProvider{URLFrom: *secret},
			}
		},
	},
	{
		use: "pagerduty", reaches: "a service in PagerDuty",
		example:    `  kubectl workitem provider create pagerduty pager --region EU`,
		details:    []detail{{flag: "region", usage: "where the account is kept: `US` (the default) or EU"}},
		credential: always("Integration key of the service (Events API v2)"), takes: only(ofPagerDuty), key: "routing-key",
		spec: func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderPagerDuty, PagerDuty: &v1alpha1.PagerDutyProvider{
				RoutingKeyFrom: *secret, Region: v1alpha1.PagerDutyRegion(strings.ToUpper(answers["region"])),
			}}
		},
	},
	{
		use: "email", reaches: "e-mails",
		example: `  kubectl workitem provider create email ops-mail --host smtp.example.com \
    --from work@example.com --to ops@example.com --user work`,
		details: []detail{
			{flag: "host", usage: "the `name` of the mail server, with a port if it is an unusual one", prompt: "Mail server", check: checkMailHost},
			{flag: "from", usage: "the sender's `address`", prompt: "Sender's address"},
			{flag: "to", usage: "the `addresses` that get the e-mails, separated by commas", prompt: "Who gets the e-mails (addresses, separated by commas)"},
			{flag: "user", usage: "the `name` of the account at the mail server, if it wants one", prompt: "Account at the mail server (empty: none)", optional: true},
			{flag: "tls", usage: "when the connection is encrypted: `StartTLS` (the default), Implicit or None"},
		},
		credential: func(answers map[string]string) string {
			if answers["user"] == "" {
				return ""
			}
			return "Password of " + answers["user"]
		},
		takes: only(), key: "password",
		spec: func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			email := &v1alpha1.EmailProvider{Host: answers["host"], From: answers["from"]}
			for address := range strings.SplitSeq(answers["to"], ",") {
				email.To = append(email.To, v1alpha1.EmailAddress(strings.TrimSpace(address)))
			}
			if mode := answers["tls"]; mode != "" {
				email.TLS = &v1alpha1.EmailTLS{Mode: v1alpha1.EmailTLSMode(mode)}
			}
			if host, text, one := strings.Cut(email.Host, ":"); one {
				if port, err := strconv.ParseUint(text, 10, 16); err == nil {
					email.Host, email.Port = host, int32(port)
				}
			}
			if secret != nil {
				email.Auth = &v1alpha1.EmailAuth{Username: answers["user"], PasswordFrom: *secret}
			}
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderEmail, Email: email}
		},
	},
	{
		use: "webhook", reaches: "anything that takes an HTTP POST",
		example: `  kubectl workitem provider create webhook ops-webhook \
    --url https://hooks.example.com/ops

  # With a URL that is a secret, and is asked
  kubectl workitem provider create webhook ops-webhook`,
		details: []detail{{flag: "url", usage: "the receiver's `URL`, if it is no secret"}},
		credential: func(answers map[string]string) string {
			if answers["url"] != "" {
				return ""
			}
			return "URL of the receiver"
		},
		takes: only(ofWebhook, ofSlackWebhook, ofTeams),
		key:   "url",
		spec: func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{
				Type: v1alpha1.ProviderWebhook, Webhook: &v1alpha1.WebhookProvider{URL: answers["url"], URLFrom: secret},
			}
		},
	},
}

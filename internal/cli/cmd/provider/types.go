// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strconv"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// constantPrompt returns a credentialPrompt function that ignores the settings.
func constantPrompt(prompt string) func(map[string]string) string {
	return func(map[string]string) string { return prompt }
}

// constantKinds returns a credentialKinds function that ignores the settings. Without arguments, any kind is accepted.
func constantKinds(kinds ...credentialKind) func(map[string]string) []credentialKind {
	return func(map[string]string) []credentialKind { return kinds }
}

// checkMailHost rejects values that are clearly not a host name, such as an e-mail address.
func checkMailHost(host string) error {
	if strings.ContainsAny(host, "@/ ") {
		return cmdutil.UsageErrorf("--host is %q: write the name of the mail server, such as smtp.example.com", host)
	}
	return nil
}

// providerTypes are the types that "provider create" supports.
var providerTypes = []providerType{
	{
		use: "slack", target: "a channel in Slack",
		example: `  # By an incoming webhook, whose URL is asked
  kubectl workitem provider create slack team-chat

  # By a bot, whose token is asked
  kubectl workitem provider create slack team-chat --channel C0123`,
		settings: []setting{{flag: "channel", usage: "the `ID` or name of the channel, for a bot; without it, an incoming webhook is used"}},
		credentialPrompt: func(values map[string]string) string {
			if values["channel"] != "" {
				return "Token of the bot (xoxb-…)"
			}
			return "URL of the incoming webhook"
		},
		credentialKinds: func(values map[string]string) []credentialKind {
			if values["channel"] != "" {
				return []credentialKind{kindSlackBot}
			}
			return []credentialKind{kindSlackWebhook, kindWebhook}
		},
		secretKey: "credential",
		spec: func(values map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			slack := &v1alpha1.SlackProvider{WebhookURLFrom: secret}
			if values["channel"] != "" {
				slack = &v1alpha1.SlackProvider{TokenFrom: secret, Channel: values["channel"]}
			}
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderSlack, Slack: slack}
		},
	},
	{
		use: "teams", target: "a channel or chat in Microsoft Teams",
		example:          `  kubectl workitem provider create teams team-chat`,
		credentialPrompt: constantPrompt("URL of the workflow"), credentialKinds: constantKinds(kindTeams, kindWebhook), secretKey: "url",
		spec: func(_ map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{
				Type: v1alpha1.ProviderMicrosoftTeams, MicrosoftTeams: &v1alpha1.MicrosoftTeamsProvider{URLFrom: *secret},
			}
		},
	},
	{
		use: "pagerduty", target: "a service in PagerDuty",
		example:          `  kubectl workitem provider create pagerduty pager --region EU`,
		settings:         []setting{{flag: "region", usage: "where the account is kept: `US` (the default) or EU"}},
		credentialPrompt: constantPrompt("Integration key of the service (Events API v2)"), credentialKinds: constantKinds(kindPagerDuty), secretKey: "routing-key",
		spec: func(values map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderPagerDuty, PagerDuty: &v1alpha1.PagerDutyProvider{
				RoutingKeyFrom: *secret, Region: v1alpha1.PagerDutyRegion(strings.ToUpper(values["region"])),
			}}
		},
	},
	{
		use: "email", target: "e-mails",
		example: `  kubectl workitem provider create email ops-mail --host smtp.example.com \
    --from work@example.com --to ops@example.com --user work`,
		settings: []setting{
			{flag: "host", usage: "the `name` of the mail server, with a port if it is an unusual one", prompt: "Mail server", validate: checkMailHost},
			{flag: "from", usage: "the sender's `address`", prompt: "Sender's address"},
			{flag: "to", usage: "the `addresses` that get the e-mails, separated by commas", prompt: "Who gets the e-mails (addresses, separated by commas)"},
			{flag: "user", usage: "the `name` of the account at the mail server, if it wants one", prompt: "Account at the mail server (empty: none)", optional: true},
			{flag: "tls", usage: "when the connection is encrypted: `StartTLS` (the default), Implicit or None"},
		},
		credentialPrompt: func(values map[string]string) string {
			if values["user"] == "" {
				return ""
			}
			return "Password of " + values["user"]
		},
		credentialKinds: constantKinds(), secretKey: "password",
		spec: func(values map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			email := &v1alpha1.EmailProvider{Host: values["host"], From: values["from"]}
			for address := range strings.SplitSeq(values["to"], ",") {
				email.To = append(email.To, v1alpha1.EmailAddress(strings.TrimSpace(address)))
			}
			if mode := values["tls"]; mode != "" {
				email.TLS = &v1alpha1.EmailTLS{Mode: v1alpha1.EmailTLSMode(mode)}
			}
			if host, text, hasPort := strings.Cut(email.Host, ":"); hasPort {
				if port, err := strconv.ParseUint(text, 10, 16); err == nil {
					email.Host, email.Port = host, int32(port)
				}
			}
			if secret != nil {
				email.Auth = &v1alpha1.EmailAuth{Username: values["user"], PasswordFrom: *secret}
			}
			return v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderEmail, Email: email}
		},
	},
	{
		use: "webhook", target: "anything that takes an HTTP POST",
		example: `  kubectl workitem provider create webhook ops-webhook \
    --url https://hooks.example.com/ops

  # With a URL that is a secret, and is asked
  kubectl workitem provider create webhook ops-webhook`,
		settings: []setting{{flag: "url", usage: "the receiver's `URL`, if it is no secret"}},
		credentialPrompt: func(values map[string]string) string {
			if values["url"] != "" {
				return ""
			}
			return "URL of the receiver"
		},
		credentialKinds: constantKinds(kindWebhook, kindSlackWebhook, kindTeams),
		secretKey:       "url",
		spec: func(values map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec {
			return v1alpha1.NotificationProviderSpec{
				Type: v1alpha1.ProviderWebhook, Webhook: &v1alpha1.WebhookProvider{URL: values["url"], URLFrom: secret},
			}
		},
	},
}

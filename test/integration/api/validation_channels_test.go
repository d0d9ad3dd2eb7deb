// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import "strings"

// secretRef is a Secret key reference in YAML flow style.
const secretRef = `{secretKeyRef: {name: s, key: k}}`

// nonWebhookSpec returns a patch that changes the valid webhook provider to another type.
func nonWebhookSpec(member string) string { return `{spec: {webhook: null, ` + member + `}}` }

func badSlack(fields, field, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(`type: Slack, slack: {` + fields + `}`), field, wantMessage}
}

func badPagerDuty(fields, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(`type: PagerDuty, pagerDuty: {routingKeyFrom: ` + secretRef + `, ` + fields + `}`), "pagerDuty", wantMessage}
}

func badEmail(fields, field, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(`type: Email, email: {host: smtp.example.com, from: a@example.com, to: [b@example.com], ` + fields + `}`), field, wantMessage}
}

func badTicket(fields, field, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(`type: Ticket, ticket: {url: "https://example.com/issues", body: "{}", ` + fields + `}`), field, wantMessage}
}

func badRecipients(fields, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(slackBot + `, recipients: {` + fields + `}`), "spec.recipients", wantMessage}
}

const (
	slackBot   = `type: Slack, slack: {tokenFrom: ` + secretRef + `, channel: C1}`
	mailServer = `type: Email, email: {host: smtp.example.com, from: a@example.com, to: [b@example.com]}`
)

func badNamespaceRecipients(provider, entries, wantMessage string) invalidCase {
	return invalidCase{nonWebhookSpec(provider + `, namespaceRecipients: {` + entries + `}`), "spec.namespaceRecipients", wantMessage}
}

func badMailRecipient(address string) invalidCase {
	return invalidCase{
		nonWebhookSpec(`type: Email, email: {host: smtp.example.com, from: a@example.com, to: [b@example.com]}, recipients: {ada: ` + address + `}`),
		"spec.recipients", "recipients must be email addresses without a display name, such as ada@example.com",
	}
}

var badChannels = map[string]invalidCase{
	"Slack without its member":     {`spec: {type: Slack}`, "slack", "slack must be set when type is Slack; specify slack.webhookURLFrom"},
	"Teams without its member":     {`spec: {type: MicrosoftTeams}`, "microsoftTeams", "must be set when type is MicrosoftTeams; specify microsoftTeams.urlFrom"},
	"PagerDuty without its member": {`spec: {type: PagerDuty}`, "pagerDuty", "must be set when type is PagerDuty; specify pagerDuty.routingKeyFrom"},
	"Email without its member":     {`spec: {type: Email}`, "email", "must be set when type is Email; specify email.host, email.from and email.to"},
	"Ticket without its member":    {`spec: {type: Ticket}`, "ticket", "must be set when type is Ticket"},
	"a ticket without an ID field": badTicket(`updateMethod: PUT`, "ticket.idField", "Required value"),
	"a nested ID field":            badTicket(`idField: issue.id`, "ticket.idField", "must be the name of a top-level field"),
	"a comment without an update":  badTicket(`idField: id, comment: {body: "{}"}`, "ticket", "updateBody and comment must be set together"),
	"a nested comment path": badTicket(`idField: id, updateBody: "{}", comment: {body: "{}", path: ../notes}`,
		"ticket.comment.path", "must be one segment of a URL"),
	"a previous URL with a token": badTicket(`idField: id, previousURLs: ["https://example.com/issues?token=1"]`,
		"ticket.previousURLs[0]", "each entry of previousURLs must be an http or https URL"),
	"a ticket with a headline": {
		nonWebhookSpec(`type: Ticket, headline: event.id, ticket: {urlFrom: ` + secretRef + `, body: "{}", idField: id}`),
		"spec", "headline and text must not be set when type is Ticket",
	},
	"a ticket with two URLs":            badTicket(`idField: id, urlFrom: `+secretRef, "ticket", "exactly one of url and urlFrom must be set"),
	"a webhook that edits":              badSlack(`followUps: Edit, webhookURLFrom: `+secretRef, "slack", "an incoming webhook cannot edit messages"),
	"a query parameter with a value":    {`spec: {idempotency: {queryParameter: "id={key}"}}`, "queryParameter", "must be only the name of a parameter"},
	"a Slack without a credential":      badSlack(``, "slack", "exactly one of webhookURLFrom and tokenFrom must be set"),
	"a Slack with two credentials":      badSlack(`webhookURLFrom: `+secretRef+`, tokenFrom: `+secretRef+`, channel: C0123456789`, "slack", "exactly one of webhookURLFrom and tokenFrom must be set"),
	"a token without a channel":         badSlack(`tokenFrom: `+secretRef, "slack", "channel must be set with tokenFrom"),
	"a webhook with a channel":          badSlack(`webhookURLFrom: `+secretRef+`, channel: "#ops"`, "slack", "an incoming webhook posts to a fixed channel"),
	"a webhook with an API":             badSlack(`webhookURLFrom: `+secretRef+`, apiURL: "https://slack-gov.com/api/"`, "slack", "apiURL must only be set together with tokenFrom"),
	"an inline Slack webhook URL":       badSlack(`webhookURL: "https://hooks.slack.com/services/x"`, "webhookURL", "unknown field"),
	"a channel that is a user":          badSlack(`tokenFrom: `+secretRef+`, channel: "@ada"`, "slack.channel", "channel must be a channel ID, such as C0123456789, or a channel name"),
	"a channel with a space":            badSlack(`tokenFrom: `+secretRef+`, channel: "ops team"`, "slack.channel", "or a channel name, such as #ops"),
	"an API with a user":                badSlack(`tokenFrom: `+secretRef+`, channel: C1, apiURL: "https://u@slack.com/api/"`, "slack.apiURL", "without user information, a query or a fragment"),
	"an inline Teams workflow URL":      {nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {url: "https://example.com/"}`), "microsoftTeams.url", "unknown field"},
	"Teams without a URL":               {nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {}`), "microsoftTeams.urlFrom", "Required value"},
	"PagerDuty with a region and a URL": badPagerDuty(`region: EU, url: "https://events.example.com/"`, "region and url must not both be set; remove one of them"),
	"PagerDuty in another region":       badPagerDuty(`region: Mars`, `supported values: "US", "EU"`),
	"PagerDuty with an invalid URL":     badPagerDuty(`url: events.pagerduty.com`, "must be an http or https URL without user information or a fragment"),
	"a mail server with a port":         badEmail(`host: "smtp.example.com:25"`, "email.host", "must be a host name or IP address without a port"),
	"a mail server's URL":               badEmail(`host: "smtp://smtp.example.com"`, "email.host", "must be a host name or IP address without a port"),
	"a port out of range":               badEmail(`port: 70000`, "email.port", "less than or equal to 65535"),
	"an unknown TLS mode":               badEmail(`tls: {mode: STARTTLS}`, "email.tls.mode", `"StartTLS"`),
	"TLS as a string":                   badEmail(`tls: StartTLS`, "email.tls", "must be of type object"),
	"a password without TLS":            badEmail(`tls: {mode: None}, auth: {username: ops, passwordFrom: `+secretRef+`}`, "email", "auth must not be set if tls.mode is None"),
	"a user with a new line":            badEmail(`auth: {username: "a\nb", passwordFrom: `+secretRef+`}`, "email.auth.username", "username must not contain control characters"),
	"a sender that is a name":           badEmail(`from: ops`, "email.from", "from must be an email address, such as work@example.com"),
	"a sender with a header":            badEmail(`from: "a@example.com\nBcc: b@example.com"`, "email.from", "from must be an email address"),
	"a to entry that is a name":         badEmail(`to: [ops]`, "email.to", "each entry in to must be a single email address"),
	"a to entry with an accent":         badEmail(`to: ["zoë@example.com"]`, "email.to", "each entry in to must be a single email address"),
	"a name with a comma":               badEmail(`to: ["Ops, team <ops@example.com>"]`, "email.to", "each entry in to must be a single email address"),
	"two addresses in one to entry":     badEmail(`to: ["a@example.com, b@example.com"]`, "email.to", "each entry in to must be a single email address"),
	"a wildcard domain":                 badEmail(`assigneeDomains: ["*.example.com"]`, "email.assigneeDomains", "must be an ASCII domain name"),
	"a domain with an @":                badEmail(`assigneeDomains: ["@example.com"]`, "email.assigneeDomains", "without @ or wildcards"),
	"to as a string":                    badEmail(`to: ops@example.com`, "email.to", "must be of type array"),
	"an empty to list":                  badEmail(`to: []`, "email.to", "at least 1 item"),
	"51 to entries":                     badEmail(`to: `+flowList(51, "a%d@example.com"), "email.to", "must have at most 50 items"),

	"an account without a credential": badEmail(`auth: {username: ops}`, "email.auth", "exactly one of passwordFrom and oauth2 must be set"),
	"a burst above the rate limit":    {`spec: {rateLimit: {requests: 1, burst: 2}}`, "spec.rateLimit", "burst must not be greater than requests"},
	"a rate limit per week":           {`spec: {rateLimit: {requests: 1, period: 168h}}`, "rateLimit.period", "between 1s and 24h"},
	"an EHLO name with a space":       badEmail(`hello: "a b"`, "email.hello", "hello must be a host name"),
	"an SMTP server name with a port": badEmail(`tls: {serverName: "a:25"}`, "email.tls.serverName", "serverName must be a host name"),
	"a method without a body":         {`spec: {webhook: {method: GET}}`, "webhook.method", `"PUT"`},
	"a content type without a body":   {`spec: {webhook: {contentType: text/xml}}`, "webhook", "contentType must only be set together with"},
	"a malformed content type":        {`spec: {webhook: {format: Expression, body: "'a'", contentType: form}}`, "webhook.contentType", "contentType must be a media type"},
	"a token URL without a scheme":    {`spec: {webhook: {oauth2: {clientID: a, clientSecretFrom: ` + secretRef + `, tokenURL: x.test}}}`, "oauth2.tokenURL", "tokenURL must be an http or https URL"},
	"OAuth2 with an Authorization header": {
		`spec: {webhook: {headers: [{name: Authorization, value: a}], oauth2: {clientID: a, clientSecretFrom: ` + secretRef + `, tokenURL: "https://x.test"}}}`,
		"webhook", "oauth2 must not be set together with an Authorization header",
	},

	"recipients of a webhook":             {`{spec: {recipients: {ada: ada@example.com}}}`, "spec.recipients", "a webhook can route by data.assignee"},
	"recipients of PagerDuty":             {nonWebhookSpec(`type: PagerDuty, pagerDuty: {routingKeyFrom: ` + secretRef + `}, recipients: {ada: U0614TZR7}`), "spec.recipients", "must only be set when type is Slack, MicrosoftTeams or Email"},
	"a Slack member in Teams":             {nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {urlFrom: ` + secretRef + `}, recipients: {ada: U0614TZR7}`), "spec.recipients", "user principal names"},
	"markup in a Teams user":              {nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {urlFrom: ` + secretRef + `}, recipients: {ada: "a</at>@example.com"}`), "spec.recipients", "user principal names"},
	"a headline with text":                {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, headline: "'a'", text: "'b'"`), "spec.headline", "together with text"},
	"grouping for a webhook":              {`{spec: {grouping: {}}}`, "spec.grouping", "one request per notification"},
	"grouping with Hold":                  {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, grouping: {}, onAmbiguous: Hold`), "spec.grouping", "onAmbiguous is Hold"},
	"a wait above the maximum":            {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, grouping: {wait: 11m}`), "spec.grouping.wait", "between 1s and 10m"},
	"a wait without a unit":               {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, grouping: {wait: "30"}`), "spec.grouping.wait", "such as 30s"},
	"a wait up to the deadline":           {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, grouping: {wait: 10m}, retry: {deadline: 10m}`), "spec.grouping.wait", "shorter than retry.deadline"},
	"a headline of a webhook":             {`{spec: {headline: "'a'"}}`, "spec.headline", "use webhook.body"},
	"an offset as the time zone":          {`{spec: {timeZone: "+01:00"}}`, "spec.timeZone", "IANA time zone name"},
	"a channel that a webhook cannot use": {nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, recipients: {payments: "#payments"}`), "spec.recipients", "an incoming webhook posts to one channel"},
	"a Slack user by name":                badRecipients(`ada: "@ada"`, "member IDs (U0614TZR7)"),
	"a channel without #":                 badRecipients(`payments: payments`, "channels (#payments or C0123456789)"),
	"a channel-wide mention":              badRecipients(`ops: "<!channel>"`, "recipients must be channels"),
	"an address in Slack":                 badRecipients(`ada: ada@example.com`, "recipients must be channels"),
	"a recipient that is empty":           badRecipients(`ada: ""`, "at least 1 char"),
	"a recipient for no assignee":         badRecipients(`"": "#ops"`, "items without an assignee use the default recipient"),
	"an assignee that is too long":        badRecipients(strings.Repeat("x", 254)+`: "#ops"`, "of 1 to 253 characters"),
	"201 recipients":                      badRecipients(strings.Trim(flowList(201, `a%d: "#ops"`), "[]"), "must have at most 200 items"),
	"a recipient with a name":             badMailRecipient(`"Ada <ada@example.com>"`),
	"a recipient with a header": badMailRecipient(`"ada@example.com
Bcc: b@example.com"`),
	"two recipients in one":     badMailRecipient(`"a@example.com, b@example.com"`),
	"a member ID for an e-mail": badMailRecipient(`U0614TZR7`),

	"namespaces for a webhook": {`{spec: {namespaceRecipients: {shop: "#shop"}}}`, "spec.namespaceRecipients", "one provider per team"},
	"namespaces for an incoming webhook": badNamespaceRecipients(`type: Slack, slack: {webhookURLFrom: `+secretRef+`}`,
		`shop: "#shop"`, "Slack with slack.tokenFrom"),
	"namespaces in Teams": badNamespaceRecipients(`type: MicrosoftTeams, microsoftTeams: {urlFrom: `+secretRef+`}`,
		`shop: ada@example.com`, "one provider per team"),
	"a member ID for a namespace":      badNamespaceRecipients(slackBot, `shop: U0614TZR7`, "put mentions in recipients"),
	"@here for a namespace":            badNamespaceRecipients(slackBot, `shop: "@here"`, "put mentions in recipients"),
	"a namespace's channel without #":  badNamespaceRecipients(slackBot, `shop: shop`, "must be channels"),
	"a channel for a namespace's mail": badNamespaceRecipients(mailServer, `shop: "#shop"`, "must be email addresses"),
	"two addresses for a namespace":    badNamespaceRecipients(mailServer, `shop: "a@example.com, b@example.com"`, "must be email addresses"),
	"a wildcard for namespaces":        badNamespaceRecipients(slackBot, `"shop-*": "#shop"`, "must be names of namespaces"),
	"a namespace in upper case":        badNamespaceRecipients(slackBot, `Shop: "#shop"`, "must be names of namespaces"),
	"a namespace that is too long":     badNamespaceRecipients(slackBot, strings.Repeat("x", 64)+`: "#shop"`, "must be names of namespaces"),
	"201 namespaces":                   badNamespaceRecipients(slackBot, strings.Trim(flowList(201, `a%d: "#ops"`), "[]"), "at most 200 items"),

	"a replyTimeout of 24h": badEmail(`replyTimeout: 24h`, "email.replyTimeout", "replyTimeout must be a duration such as 10m, between 1s and 1h"),
	"a junk replyTimeout":   badEmail(`replyTimeout: long`, "email.replyTimeout", "replyTimeout must be a duration such as 10m, between 1s and 1h"),
}

var badLinks = map[string]invalidCase{
	"a link without a URL":         {`spec: {links: [{title: Runbook}]}`, "links[0].url", "Required value"},
	"a link that is a string":      {`spec: {links: ["https://wiki.example.com/"]}`, "links[0]", "must be of type object"},
	"a link to a script":           {`spec: {links: [{url: "javascript:alert(1)"}]}`, "links[0].url", "url must be an http or https URL without spaces"},
	"a link with a space":          {`spec: {links: [{url: "https://wiki.example.com/a b"}]}`, "links[0].url", "without spaces or non-ASCII characters"},
	"a link's title with a break":  {`spec: {links: [{title: "a\nb", url: "https://wiki.example.com/"}]}`, "links[0].title", "title must not contain control characters; remove them"},
	"a link's title with U+FFFD":   {`spec: {links: [{title: "M\ufffdller", url: "https://wiki.example.com/"}]}`, "links[0].title", "title must not contain the Unicode replacement character (U+FFFD)"},
	"a link's title that is long":  {`spec: {links: [{title: ` + strings.Repeat("x", 129) + `, url: "https://wiki.example.com/"}]}`, "links[0].title", "may not be more than 128"},
	"nine links":                   {`spec: {links: ` + flowList(9, `{url: "https://wiki.example.com/%d"}`) + `}`, "spec.links", "must have at most 8 items"},
	"a link with an unknown field": {`spec: {links: [{href: "https://wiki.example.com/", url: "https://wiki.example.com/"}]}`, "links[0].href", "unknown field"},
}

// validChannels are realistic provider specs.
var validChannels = map[string]string{
	"quiet hours": `spec: {quiet: {timeZone: America/Argentina/Buenos_Aires, weekly: [{from: "20:00", to: "07:00"},
		{from: "00:00", to: "24:00", weekdays: [Saturday, Sunday]}], dates: ["2026-12-24/2027-01-01", "2027-05-01"]}}`,
	"an incoming webhook of Slack":   nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}`),
	"a bot by a channel's ID":        nonWebhookSpec(`type: Slack, slack: {tokenFrom: ` + secretRef + `, channel: C0123456789}`),
	"a bot by a channel's name":      nonWebhookSpec(`type: Slack, slack: {tokenFrom: ` + secretRef + `, channel: "#größe-1_x", apiURL: "https://slack-gov.com/api/"}`),
	"a bot with recipients":          nonWebhookSpec(`type: Slack, slack: {tokenFrom: ` + secretRef + `, channel: C1}, recipients: {payments: "#zahlungen-größe", ops: C0123456789, old: G0123456789, dm: D0123456789, ada: U0614TZR7, "Grace H.": W0614TZR7}`),
	"a bot for namespaces":           nonWebhookSpec(slackBot + `, namespaceRecipients: {shop: "#größe", team-2: C0123456789, a: G1}`),
	"mail for 200 namespaces":        nonWebhookSpec(mailServer + `, namespaceRecipients: {` + strings.Trim(flowList(200, `a%d: `+strings.Repeat("x", 308)+`@example.com`), "[]") + `}`),
	"a webhook with user IDs":        nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, recipients: {ada: U0614TZR7}`),
	"group mentions":                 nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `, followUps: Quiet}, recipients: {sre: S0614TZR7, ops: "@here", all: "@channel"}`),
	"users in Teams":                 nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {urlFrom: ` + secretRef + `}, recipients: {ada: "o'neil@example.com", bob: 49c4641c-ab91-4248-aebb-6a7de286397b}`),
	"grouping with the default wait": nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, grouping: {}`),
	"a headline and a time zone":     nonWebhookSpec(`type: Slack, slack: {webhookURLFrom: ` + secretRef + `}, headline: event.data.title, timeZone: Etc/GMT+8`),
	"e-mail by assignee":             nonWebhookSpec(`type: Email, email: {host: smtp.example.com, from: a@example.com, to: [b@example.com]}, recipients: {"ada@example.com": "o'neil+x@müller.example"}`),
	"a workflow in Teams":            nonWebhookSpec(`type: MicrosoftTeams, microsoftTeams: {urlFrom: ` + secretRef + `}`),
	"PagerDuty in Europe":            nonWebhookSpec(`type: PagerDuty, pagerDuty: {routingKeyFrom: ` + secretRef + `, region: EU}`),
	"e-mail with a name":             nonWebhookSpec(`type: Email, email: {host: smtp.example.com, from: "Work items <work@example.com>", to: [ops@example.com, "Ada <ada@example.com>", "\"Ops, team\" <o'neil+x@mail.example.com>", "Zoë B. <zoe@müller.example>"]}`),
	"e-mail with all fields": nonWebhookSpec(`type: Email, email: {host: "fd00::25", port: 465, tls: {mode: Implicit, caSecretRef: {name: s, key: k}}, ` +
		`auth: {username: ops, passwordFrom: ` + secretRef + `}, from: work@example.com, to: [ops@example.com], replyTimeout: 5m}`),
	"an inactive union member": `{spec: {slack: {webhookURLFrom: ` + secretRef + `}}}`,
}

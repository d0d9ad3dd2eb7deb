// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ProviderType is the type of service that a NotificationProvider sends to.
// +kubebuilder:validation:Enum=Webhook;Slack;MicrosoftTeams;PagerDuty;Email;Ticket
type ProviderType string

// IdempotencyMode specifies whether a receiver deduplicates requests by idempotency key.
// +kubebuilder:validation:Enum=Keyed;None
type IdempotencyMode string

// The idempotency modes.
const (
	// IdempotencyKeyed means that the provider deduplicates requests with the same key within the idempotency window.
	IdempotencyKeyed IdempotencyMode = "Keyed"
	// IdempotencyNone means that the provider does not deduplicate requests.
	IdempotencyNone IdempotencyMode = "None"
)

// IdempotencyDialect is the encoding of the key in the Idempotency-Key header and in the URL.
// +kubebuilder:validation:Enum=IETF;Raw;UUID
type IdempotencyDialect string

// The dialects.
const (
	// DialectIETF sends the key in double quotes, as a structured field string
	// (draft-ietf-httpapi-idempotency-key-header-07).
	DialectIETF IdempotencyDialect = "IETF"
	// DialectRaw sends the key without quotes.
	DialectRaw IdempotencyDialect = "Raw"
	// DialectUUID sends a version 5 UUID that is derived from the key, without quotes.
	DialectUUID IdempotencyDialect = "UUID"
)

// PathSegmentPolicy specifies whether the idempotency key is appended to the path of the URL.
// +kubebuilder:validation:Enum=Append;Omit
type PathSegmentPolicy string

// The values of PathSegmentPolicy.
const (
	// PathSegmentAppend sends the key as the last segment of the path.
	PathSegmentAppend PathSegmentPolicy = "Append"
	// PathSegmentOmit leaves the path unchanged.
	PathSegmentOmit PathSegmentPolicy = "Omit"
)

// AmbiguousPolicy specifies what to do when it is unknown whether the receiver accepted a
// notification.
// +kubebuilder:validation:Enum=Retry;Hold
type AmbiguousPolicy string

// Policies for ambiguous outcomes.
const (
	// AmbiguousRetry sends the notification again, with the same key.
	AmbiguousRetry AmbiguousPolicy = "Retry"
	// AmbiguousHold holds the notification for a manual decision.
	AmbiguousHold AmbiguousPolicy = "Hold"
)

// EndPolicy specifies whether a provider is notified when an item is completed, cancelled, rescheduled or snoozed.
// +kubebuilder:validation:Enum=Notify;Tell;Ignore
type EndPolicy string

// Policies for items that are no longer overdue.
const (
	// EndNotify notifies the provider, if it was notified about the item.
	EndNotify EndPolicy = "Notify"
	// EndIgnore sends no follow-up.
	EndIgnore EndPolicy = "Ignore"
)

// AcknowledgePolicy specifies whether a provider is notified when a user acknowledges an item.
// +kubebuilder:validation:Enum=Notify;Ignore
type AcknowledgePolicy string

// Policies for acknowledgements.
const (
	// AcknowledgeNotify notifies the provider, if it was notified about the item.
	AcknowledgeNotify AcknowledgePolicy = "Notify"
	// AcknowledgeIgnore sends no follow-up.
	AcknowledgeIgnore AcknowledgePolicy = "Ignore"
)

// Weekday is a day of the week.
// +kubebuilder:validation:Enum=Monday;Tuesday;Wednesday;Thursday;Friday;Saturday;Sunday
type Weekday string

// QuietTime is a recurring time range during which a provider is not notified.
type QuietTime struct {
	// from is the start of the range, as a time of day in the time zone of the quiet hours, for
	// example 20:00.
	// +required
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')",message="from must be a time of day between 00:00 and 23:59, for example 20:00"
	From string `json:"from,omitempty"`

	// to is the end of the range, for example 07:00. If it is not later than from, the range ends on
	// the next day. Use 24:00 for the end of the day.
	// +required
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')",message="to must be a time of day between 00:00 and 24:00, for example 07:00"
	To string `json:"to,omitempty"`

	// weekdays lists the days on which the range starts. Defaults to every day.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=7
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// QuietDate is a day such as 2026-12-25, or an inclusive range of days such as
// 2026-12-24/2027-01-01.
// +kubebuilder:validation:MinLength=10
// +kubebuilder:validation:MaxLength=21
// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(/[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01]))?$') && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))",message="dates must contain days such as 2026-12-25, or ranges such as 2026-12-24/2027-01-01"
type QuietDate string

// CommandsPolicy specifies whether messages include kubectl commands.
// +kubebuilder:validation:Enum=Include;Omit
type CommandsPolicy string

// The values of CommandsPolicy.
const (
	// CommandsInclude adds the commands that acknowledge, snooze and complete the item.
	CommandsInclude CommandsPolicy = "Include"
	// CommandsOmit adds no commands.
	CommandsOmit CommandsPolicy = "Omit"
)

// QuietHours defines when a provider is not notified. Notifications are delayed until the quiet
// hours end.
//
// +kubebuilder:validation:XValidation:rule="has(self.weekly) || has(self.dates)",message="weekly or dates must be set to define the quiet hours"
type QuietHours struct {
	// timeZone is the IANA time zone of all times and dates, for example Europe/Berlin.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// weekly lists up to 16 time ranges that recur every week.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Weekly []QuietTime `json:"weekly,omitempty"`

	// dates lists up to 100 whole days or ranges of days, such as public holidays.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	Dates []QuietDate `json:"dates,omitempty"`
}

// Recipient is a Slack channel, a Slack or Microsoft Teams mention, or an email address that applies
// to the items of one assignee or namespace.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=320
type Recipient string

// Sharing defines which other namespaces can use a provider.
type Sharing struct {
	// namespaceSelector selects the namespaces by label. Items in those namespaces reference the
	// provider as namespace/name, for example platform/pager.
	// +required
	// +kubebuilder:validation:XValidation:rule="has(self.matchLabels) && self.matchLabels.size() > 0 || has(self.matchExpressions) && self.matchExpressions.size() > 0",message="namespaceSelector must not be empty; to share with all namespaces, use matchExpressions: [{key: kubernetes.io/metadata.name, operator: Exists}]"
	// +kubebuilder:validation:XValidation:rule="!has(self.matchExpressions) || self.matchExpressions.all(e, (e.operator in ['In', 'NotIn']) == (has(e.values) && e.values.size() > 0))",message="matchExpressions must have values for the In and NotIn operators, and no values for other operators",fieldPath=".matchExpressions"
	NamespaceSelector *Selector `json:"namespaceSelector,omitempty"`
}

// SecretKeyReference references a key of a Secret in the same namespace.
type SecretKeyReference struct {
	// name is the name of the Secret. The Secret does not need to exist yet.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message="name must be a valid Secret name (lowercase letters, digits, '-' and '.'), for example ops-webhook"
	Name string `json:"name,omitempty"`

	// key is the key in the Secret's data.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-._a-zA-Z0-9]+$')`,message="key must be a valid Secret key (letters, digits, '-', '_' and '.'), for example whsec"
	Key string `json:"key,omitempty"`
}

// SecretSource reads a value from a Secret.
type SecretSource struct {
	// secretKeyRef references the Secret and key that contain the value.
	// +required
	SecretKeyRef SecretKeyReference `json:"secretKeyRef,omitzero"`
}

// Idempotency describes how a webhook receiver handles idempotency keys.
type Idempotency struct {
	// mode is Keyed if the receiver deduplicates requests by idempotency key, and None if it does not.
	// Defaults to None.
	// +optional
	// +kubebuilder:default=None
	Mode IdempotencyMode `json:"mode,omitempty"`

	// dialect is the encoding of the key: IETF (in double quotes), Raw (without quotes) or UUID (a UUID
	// that is derived from the key). In the URL, the key never has quotes. Defaults to IETF.
	// +optional
	// +kubebuilder:default=IETF
	Dialect IdempotencyDialect `json:"dialect,omitempty"`

	// queryParameter is the name of a query parameter in which the key is also sent, for example
	// requestId. It replaces a parameter with that name in the URL.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-._a-zA-Z0-9]+$')`,message="queryParameter must be only the name of a parameter (letters, digits, '-', '_' and '.'), for example requestId"
	QueryParameter string `json:"queryParameter,omitempty"`

	// pathSegment is Append to also send the key as the last segment of the URL's path, or Omit.
	// Defaults to Omit.
	// +optional
	PathSegment PathSegmentPolicy `json:"pathSegment,omitempty"`

	// window is how long the receiver remembers a key, measured from the first delivery attempt.
	// Defaults to 24h. It must be between 1s and 3650d.
	// +optional
	// +kubebuilder:default="24h"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1s" "3650d"}}`,message="window must be a duration such as 24h, between 1s and 3650d"
	Window Duration `json:"window,omitzero"`
}

// RetryPolicy configures the backoff and the deadline for retrying failed deliveries.
//
// +kubebuilder:validation:XValidation:rule=`![self.initialBackoff, self.maxBackoff].all(d, {{isDuration "d"}}) || {{length "self.initialBackoff"}} <= {{length "self.maxBackoff"}}`,message="initialBackoff must not be longer than maxBackoff; shorten initialBackoff or set a longer maxBackoff"
// +kubebuilder:validation:XValidation:rule=`![self.maxBackoff, self.deadline].all(d, {{isDuration "d"}}) || {{length "self.maxBackoff"}} <= {{length "self.deadline"}}`,message="maxBackoff must not be longer than deadline; set a shorter maxBackoff (its default is 10m) or a longer deadline"
type RetryPolicy struct {
	// deadline is how long the operator retries a notification that still applies, measured from the
	// first delivery attempt. The deadline is paused while the provider is suspended, missing, not Ready
	// or missing its Secret. Defaults to 8760h, which is a year. It must be between 1s and 3650d.
	// +optional
	// +kubebuilder:default="8760h"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1s" "3650d"}}`,message="deadline must be a duration such as 24h, between 1s and 3650d"
	Deadline Duration `json:"deadline,omitzero"`

	// initialBackoff is the minimum delay between two delivery attempts. Each delay is chosen at
	// random between initialBackoff and an upper bound that doubles with every attempt, up to
	// maxBackoff. Defaults to 1s. It must be between 100ms and 3650d.
	// +optional
	// +kubebuilder:default="1s"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "100ms" "3650d"}}`,message="initialBackoff must be a duration such as 1s, between 100ms and 3650d"
	InitialBackoff Duration `json:"initialBackoff,omitzero"`

	// maxBackoff is the maximum delay between two delivery attempts, except after a day of server errors
	// that may each hide a delivery. It also caps the receiver's Retry-After value. Defaults to 10m. It
	// must be between 100ms and 3650d and must not exceed deadline, so set it if deadline is shorter
	// than 10m.
	// +optional
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "100ms" "3650d"}}`,message="maxBackoff must be a duration such as 10m, between 100ms and 3650d"
	MaxBackoff Duration `json:"maxBackoff,omitzero"`
}

// RateLimit limits the delivery attempts to a provider across all replicas.
//
// +kubebuilder:validation:XValidation:rule="!has(self.burst) || self.burst <= self.requests",message="burst must not be greater than requests; lower or omit it"
type RateLimit struct {
	// requests is the maximum number of delivery attempts in any period. It must be between 1 and
	// 10000.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Requests int32 `json:"requests,omitempty"`

	// period is the length of the sliding window. Defaults to 1m. It must be between 1s and 24h.
	// +optional
	// +kubebuilder:default="1m"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "1s" "24h"}}`,message="period must be a duration such as 5m, between 1s and 24h"
	Period Duration `json:"period,omitzero"`

	// burst is the number of delivery attempts that can start at once. Further attempts are spaced
	// evenly. Defaults to the value of requests.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Burst int32 `json:"burst,omitempty"`
}

// NotificationProviderSpec defines where and how notifications are sent.
//
// +kubebuilder:validation:XValidation:rule="self.type != 'Webhook' || has(self.webhook)",message="webhook must be set when type is Webhook; specify webhook.url or webhook.urlFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'Slack' || has(self.slack)",message="slack must be set when type is Slack; specify slack.webhookURLFrom, or slack.tokenFrom and slack.channel"
// +kubebuilder:validation:XValidation:rule="self.type != 'MicrosoftTeams' || has(self.microsoftTeams)",message="microsoftTeams must be set when type is MicrosoftTeams; specify microsoftTeams.urlFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'PagerDuty' || has(self.pagerDuty)",message="pagerDuty must be set when type is PagerDuty; specify pagerDuty.routingKeyFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'Email' || has(self.email)",message="email must be set when type is Email; specify email.host, email.from and email.to"
// +kubebuilder:validation:XValidation:rule="self.type != 'Ticket' || has(self.ticket)",message="ticket must be set when type is Ticket; specify ticket.url or ticket.urlFrom, ticket.body and ticket.idField"
// +kubebuilder:validation:XValidation:rule="self.type != 'Ticket' || !has(self.headline) && !has(self.text)",message="headline and text must not be set when type is Ticket; use ticket.body"
// +kubebuilder:validation:XValidation:rule="!has(self.recipients) || self.type in ['Slack', 'MicrosoftTeams', 'Email']",message="recipients must only be set when type is Slack, MicrosoftTeams or Email; a webhook can route by data.assignee, and PagerDuty needs one provider per team",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Slack' || self.recipients.all(a, self.recipients[a].matches('^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDGSUW][A-Z0-9]{1,31}|@here|@channel)$'))`,message="recipients must be channels (#payments or C0123456789), member IDs (U0614TZR7), user group IDs (S0614TZR7), @here or @channel when type is Slack",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Slack' || !has(self.slack) || !has(self.slack.webhookURLFrom) || self.recipients.all(a, self.recipients[a].matches('^[SUW@]'))`,message="recipients must not be channels when slack.webhookURLFrom is set, because an incoming webhook posts to one channel; use mentions, or use slack.tokenFrom",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'MicrosoftTeams' || self.recipients.all(a, self.recipients[a].matches('^([-!#\\x27+^_~.0-9A-Za-z]{1,64}@[-.0-9A-Za-z]{1,48}|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})$'))`,message="recipients must be user principal names, such as ada@example.com, or Microsoft Entra object IDs when type is MicrosoftTeams",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule="!has(self.headline) || !has(self.text)",message="headline must not be set together with text, whose first line is the headline",fieldPath=".headline"
// +kubebuilder:validation:XValidation:rule="!has(self.headline) || self.type != 'Webhook'",message="headline must not be set when type is Webhook; use webhook.body",fieldPath=".headline"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Email' || self.recipients.all(a, self.recipients[a].matches('^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$'))`,message="recipients must be email addresses without a display name, such as ada@example.com, when type is Email",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule="!has(self.namespaceRecipients) || self.type == 'Email' || self.type == 'Slack' && has(self.slack) && has(self.slack.tokenFrom)",message="namespaceRecipients must only be set when type is Email, or Slack with slack.tokenFrom; for the other types and for an incoming webhook, create one provider per team",fieldPath=".namespaceRecipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.namespaceRecipients) || self.type != 'Slack' || self.namespaceRecipients.all(n, self.namespaceRecipients[n].matches('^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDG][A-Z0-9]{1,31})$'))`,message="namespaceRecipients must be channels, such as #payments or C0123456789, when type is Slack; put mentions in recipients",fieldPath=".namespaceRecipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.namespaceRecipients) || self.type != 'Email' || self.namespaceRecipients.all(n, self.namespaceRecipients[n].matches('^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$'))`,message="namespaceRecipients must be email addresses without a display name, such as payments@example.com, when type is Email",fieldPath=".namespaceRecipients"
// +kubebuilder:validation:XValidation:rule="!has(self.grouping) || self.type in ['Slack', 'MicrosoftTeams', 'Email']",message="grouping must only be set when type is Slack, MicrosoftTeams or Email; webhooks and PagerDuty need one request per notification",fieldPath=".grouping"
// +kubebuilder:validation:XValidation:rule="!has(self.grouping) || self.onAmbiguous != 'Hold'",message="grouping must not be set when onAmbiguous is Hold, because one ambiguous request would hold all notifications of the group; remove one of the two",fieldPath=".grouping"
// +kubebuilder:validation:XValidation:rule=`!has(self.grouping) || ![self.grouping.wait, self.retry.deadline].all(d, {{isDuration "d"}}) || {{length "self.grouping.wait"}} < {{length "self.retry.deadline"}}`,message="grouping.wait must be shorter than retry.deadline, because retries also wait for their group; set a shorter wait or a longer deadline",fieldPath=".grouping.wait"
type NotificationProviderSpec struct {
	// type is the type of service: Webhook, Slack, MicrosoftTeams, PagerDuty, Email or Ticket. The
	// matching field, such as webhook, must also be set.
	// +required
	Type ProviderType `json:"type,omitempty"`

	// webhook configures the HTTP endpoint. It is required if type is Webhook.
	// +optional
	Webhook *WebhookProvider `json:"webhook,omitempty"`

	// slack configures the Slack channel and credentials. It is required if type is Slack.
	// +optional
	Slack *SlackProvider `json:"slack,omitempty"`

	// microsoftTeams configures the Microsoft Teams workflow. It is required if type is
	// MicrosoftTeams.
	// +optional
	MicrosoftTeams *MicrosoftTeamsProvider `json:"microsoftTeams,omitempty"`

	// pagerDuty configures the PagerDuty service. It is required if type is PagerDuty.
	// +optional
	PagerDuty *PagerDutyProvider `json:"pagerDuty,omitempty"`

	// email configures the SMTP server, sender and recipients. It is required if type is Email.
	// +optional
	Email *EmailProvider `json:"email,omitempty"`

	// ticket configures the issue tracker. It is required if type is Ticket.
	// +optional
	Ticket *TicketProvider `json:"ticket,omitempty"`

	// text is a CEL expression over `event` that replaces the whole message. Its first line is the
	// headline. For Email and PagerDuty, a result of one line replaces only the subject or summary.
	// If the expression fails for an event, the default message is sent. Webhook providers ignore this
	// field and use webhook.body.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Text string `json:"text,omitempty"`

	// headline is a CEL expression over `event` that replaces only the headline of a message, which
	// is also the email subject and the PagerDuty summary. For example:
	// `'Billing: ' + event.data.headline`. If the expression fails for an event, the default headline
	// is used. It cannot be combined with text.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Headline string `json:"headline,omitempty"`

	// commands is Include or Omit. With Omit, messages have no kubectl commands, for recipients who use
	// only the answer link. Defaults to Include.
	// +optional
	Commands CommandsPolicy `json:"commands,omitempty"`

	// timeZone is the IANA time zone in which messages show times, such as Europe/Berlin. Defaults to
	// quiet.timeZone, then to the item's timeZone, and then to UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, such as Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// recipients maps assignees to recipients. For Slack, a value is a channel to post to, or a member
	// ID, user group ID, @here or @channel to mention. For MicrosoftTeams, it is a user to mention. For
	// Email, it is an address that replaces email.to. If a channel or an address is rejected, the
	// notification goes to the default recipient. Mentions are not verified. If no key matches the
	// assignee exactly, case and surrounding spaces are ignored.
	// +optional
	// +kubebuilder:validation:MaxProperties=200
	// +kubebuilder:validation:XValidation:rule="self.all(a, a.size() >= 1 && a.size() <= 253)",message="recipients keys must be assignees of 1 to 253 characters; items without an assignee use the default recipient"
	Recipients map[string]Recipient `json:"recipients,omitempty"`

	// namespaceRecipients maps the namespace of an item to its recipient: a channel for a Slack bot, or
	// an address for Email. It replaces slack.channel or email.to for that namespace, and recipients
	// applies on top of it. It takes the place of an assignee's channel or address that is rejected. If
	// it is rejected itself, the notification goes to the provider's default recipient.
	// +optional
	// +kubebuilder:validation:MaxProperties=200
	// +kubebuilder:validation:XValidation:rule="self.all(n, n.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))",message="namespaceRecipients keys must be names of namespaces, such as payments, without wildcards"
	NamespaceRecipients map[string]Recipient `json:"namespaceRecipients,omitempty"`

	// idempotency describes how a webhook receiver handles idempotency keys. By default, the operator
	// assumes that a retry can cause a duplicate. Other provider types ignore this field.
	// +optional
	// +kubebuilder:default={mode: "None", dialect: "IETF", window: "24h"}
	Idempotency Idempotency `json:"idempotency,omitzero"`

	// onAmbiguous specifies what to do when it is unknown whether the receiver accepted a
	// notification, for example after a timeout. Retry resends it with the same idempotency key. Hold
	// waits for a manual decision. The update of a ticket is always retried. Defaults to Retry.
	// +optional
	// +kubebuilder:default=Retry
	OnAmbiguous AmbiguousPolicy `json:"onAmbiguous,omitempty"`

	// onEnd specifies whether a notified provider is told when the item is completed, cancelled,
	// rescheduled or snoozed. Notify sends a follow-up after the earlier notifications and resolves
	// incidents. Ignore sends no follow-up. Defaults to Notify for PagerDuty and with
	// `slack.followUps: Edit` or ticket.comment, and to Ignore otherwise.
	// +optional
	OnEnd EndPolicy `json:"onEnd,omitempty"`

	// onAcknowledge specifies whether the provider is notified when a user acknowledges an item. Notify
	// sends a follow-up after the earlier notifications and acknowledges incidents. Ignore sends no
	// follow-up. Defaults to Notify for PagerDuty and with `slack.followUps: Edit` or ticket.comment,
	// and to Ignore otherwise.
	// +optional
	OnAcknowledge AcknowledgePolicy `json:"onAcknowledge,omitempty"`

	// quiet configures quiet hours, such as nights and weekends. During quiet hours, notifications are
	// delayed and their retry deadline is paused. Afterward, the latest notification for each item is
	// sent.
	// +optional
	Quiet *QuietHours `json:"quiet,omitempty"`

	// grouping combines notifications that are due at about the same time into one message that lists
	// each item. It is supported for Slack, MicrosoftTeams and Email. If omitted, each notification is a
	// separate message.
	// +optional
	Grouping *Grouping `json:"grouping,omitempty"`

	// sharedWith allows items in other namespaces to use this provider without access to its Secrets.
	// If omitted, only items in the same namespace can use it.
	// +optional
	SharedWith *Sharing `json:"sharedWith,omitempty"`

	// timeout is the time limit for one request. Defaults to 10s. It must be between 100ms and 1h.
	// +optional
	// +kubebuilder:default="10s"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "100ms" "1h"}}`,message="timeout must be a duration such as 10s, between 100ms and 1h"
	Timeout Duration `json:"timeout,omitzero"`

	// leaseDuration is how long a replica's claim on a notification lasts without renewal. If a
	// replica crashes during a request, the next delivery attempt waits until the claim expires.
	// Defaults to 60s. It must be between 5s and 1h, and is rounded up to whole seconds.
	// +optional
	// +kubebuilder:default="60s"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "5s" "1h"}}`,message="leaseDuration must be a duration such as 60s, between 5s and 1h"
	LeaseDuration Duration `json:"leaseDuration,omitzero"`

	// retry configures the backoff and the deadline for retrying failed deliveries.
	// +optional
	// +kubebuilder:default={deadline: "8760h", initialBackoff: "1s", maxBackoff: "10m"}
	Retry RetryPolicy `json:"retry,omitzero"`

	// maxInFlight is the maximum number of concurrent requests to this provider per replica. Defaults
	// to 16. It must be between 1 and 1000.
	// +optional
	// +kubebuilder:default=16
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MaxInFlight int32 `json:"maxInFlight,omitempty"`

	// rateLimit limits delivery attempts across all replicas. The default depends on the type: 25 per
	// 5m with a burst of 5 for MicrosoftTeams, 1 per second for Slack, 2 per second for PagerDuty, and
	// no limit for the other types.
	// +optional
	RateLimit *RateLimit `json:"rateLimit,omitempty"`

	// suspend stops all delivery to this provider. Notifications remain pending and their retry
	// deadline is paused.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// ttlAfterFinished is the retention period for a finished NotificationOutbox and its Lease.
	// Defaults to 168h. It must be between 10m and 3650d.
	// +optional
	// +kubebuilder:default="168h"
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "10m" "3650d"}}`,message="ttlAfterFinished must be a duration such as 1w, between 10m and 3650d; the minimum prevents duplicates from a replica with a stale cache"
	TTLAfterFinished Duration `json:"ttlAfterFinished,omitzero"`
}

// AnnotationRetryNow on a NotificationProvider triggers an immediate retry of all its pending notifications. Set it to a new value, such as
// the current time. status.correction.retryNow records the last handled value.
const AnnotationRetryNow = GroupName + "/retry-now"

// ProviderPause describes why and for how long delivery to a provider is paused.
type ProviderPause struct {
	// reason is the cause of the pause. RateLimited, Unavailable, RequestTimeout and TooEarly mean
	// that the receiver requested the pause. Redirected, Unauthorized, Forbidden, EndpointNotFound,
	// EndpointGone, RefusesAll and TimesOut mean that the provider's configuration or the receiver
	// must be fixed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// scope is DefaultRecipient if the receiver rejected only the provider's default addresses or
	// channel. Notifications for other addresses or channels are then still sent. It is omitted if the
	// pause applies to all notifications.
	// +optional
	Scope PauseScope `json:"scope,omitempty"`

	// since is the time of the response that caused the pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="since must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Since *metav1.Time `json:"since,omitempty"`

	// until is the earliest time for the next request. It is omitted if only a configuration change
	// can end the pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`

	// generation is the provider's metadata.generation at the time of the request. Changing the spec
	// ends the pause.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Generation int64 `json:"generation,omitempty"`

	// secrets lists the Secret versions that the request used, as comma-separated name@resourceVersion
	// pairs. Changing one of these Secrets ends the pause.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=16384
	Secrets string `json:"secrets,omitempty"`

	// observedCorrectionTime is the time of the provider's creation or last configuration change, as
	// observed at the time of the request. A later configuration change ends the pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="observedCorrectionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ObservedCorrectionTime *metav1.Time `json:"observedCorrectionTime,omitempty"`

	// message describes the response and how to fix the problem. It never contains credentials.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
}

// PauseScope limits a pause to some of a provider's notifications.
// +kubebuilder:validation:Enum=DefaultRecipient
type PauseScope string

// PauseScopeDefaultRecipient limits a pause to the notifications for the provider's default addresses or channel.
const PauseScopeDefaultRecipient PauseScope = "DefaultRecipient"

// ProviderCorrection records the last configuration change of a provider, and the values that the
// operator uses to detect the next one.
type ProviderCorrection struct {
	// time is when the operator last detected a change to the spec, a Secret or the
	// workitem.dev/retry-now annotation. Notifications that failed before this time are retried
	// immediately. It is omitted if the configuration has never changed.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// generation is the last observed metadata.generation.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Generation int64 `json:"generation,omitempty"`

	// secrets lists the last observed Secret versions, as comma-separated name@resourceVersion pairs.
	// The operator reads Secrets only while a notification needs them.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=16384
	Secrets string `json:"secrets,omitempty"`

	// retryNow is the last handled value of the workitem.dev/retry-now annotation, truncated to 1024
	// bytes.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	RetryNow string `json:"retryNow,omitempty"`
}

// ProviderWaiting describes the backlog of notifications for a provider.
type ProviderWaiting struct {
	// notifications is the approximate number of waiting notifications. It is updated when the number
	// changes by more than 25%.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Notifications int32 `json:"notifications,omitempty"`

	// since is when the oldest waiting notification was recorded.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`

	// until is the estimated time at which the backlog is cleared, assuming that only the rate limit
	// delays it. It is omitted if the rate limit is unknown or the backlog makes no progress.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
}

// NotificationProviderStatus is the observed state of a NotificationProvider. Only the provider
// controller writes it.
type NotificationProviderStatus struct {
	// conditions contains the Ready condition. Reconciling, Stalled, ExpressionFailed,
	// QuietHoursInvalid and UpdatesSilent are present only while they are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the last metadata.generation that the operator reconciled. It is -1 before
	// the first reconciliation.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// guarantee is the delivery guarantee: EffectivelyOnce if the receiver deduplicates requests by
	// idempotency key, and AtLeastOnce otherwise.
	// +optional
	Guarantee Guarantee `json:"guarantee,omitempty"`

	// pause is set while delivery is paused because of a response from the receiver.
	// +optional
	Pause *ProviderPause `json:"pause,omitempty"`

	// correction records the last configuration change.
	// +optional
	Correction *ProviderCorrection `json:"correction,omitempty"`

	// waiting describes the backlog. It is set only after notifications have been waiting for some
	// time.
	// +optional
	Waiting *ProviderWaiting `json:"waiting,omitempty"`
}

// NotificationProvider is a destination for notifications: a Slack channel, a Microsoft Teams
// workflow, a PagerDuty service, email recipients, an issue tracker or a webhook.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=np,categories=workitem-objects
// +kubebuilder:selectablefield:JSONPath=`.spec.type`
// +kubebuilder:validation:XValidation:rule=`self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && self.metadata.name.size() <= 63`,message="metadata.name must be a DNS label of at most 63 characters, without dots, because it is part of every idempotency key; for example ops-webhook"
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Guarantee",type=string,JSONPath=`.status.guarantee`
// +kubebuilder:printcolumn:name="Suspend",type=boolean,JSONPath=`.spec.suspend`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type NotificationProvider struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines where and how notifications are sent.
	// +required
	Spec NotificationProviderSpec `json:"spec"`

	// status is the observed state of the provider. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status NotificationProviderStatus `json:"status,omitempty,omitzero"`
}

// NotificationProviderList is a list of NotificationProviders.
//
// +kubebuilder:object:root=true
type NotificationProviderList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the NotificationProviders.
	Items []NotificationProvider `json:"items"`
}

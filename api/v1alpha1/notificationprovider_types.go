// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ProviderType is the kind of service that a provider is. It names the member of the spec that
// is set.
// +kubebuilder:validation:Enum=Webhook;Slack;MicrosoftTeams;PagerDuty;Email
type ProviderType string

// IdempotencyMode says whether a provider recognises idempotency keys.
// +kubebuilder:validation:Enum=Keyed;None
type IdempotencyMode string

// The idempotency modes.
const (
	// IdempotencyKeyed means that the provider deduplicates requests with the same key within the idempotency window.
	IdempotencyKeyed IdempotencyMode = "Keyed"
	// IdempotencyNone means that the provider does not deduplicate requests.
	IdempotencyNone IdempotencyMode = "None"
)

// IdempotencyDialect is how the key is written in the header Idempotency-Key.
// +kubebuilder:validation:Enum=IETF;Raw
type IdempotencyDialect string

// The dialects.
const (
	// DialectIETF puts the key in double quotes, as a structured field string
	// (draft-ietf-httpapi-idempotency-key-header-07).
	DialectIETF IdempotencyDialect = "IETF"
	// DialectRaw is the key alone.
	DialectRaw IdempotencyDialect = "Raw"
)

// AmbiguousPolicy says what to do when the provider may or may not have accepted a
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

// EndPolicy says whether a provider hears that an item is not overdue any more.
// +kubebuilder:validation:Enum=Tell;Ignore
type EndPolicy string

// Policies for items that are no longer overdue.
const (
	// EndTell notifies the provider, if it was notified that the item was overdue.
	EndTell EndPolicy = "Tell"
	// EndIgnore sends no follow-up.
	EndIgnore EndPolicy = "Ignore"
)

// Weekday is a day of the week.
// +kubebuilder:validation:Enum=Monday;Tuesday;Wednesday;Thursday;Friday;Saturday;Sunday
type Weekday string

// QuietTime is a time of day at which a provider is left alone.
type QuietTime struct {
	// from and to are times of day such as 20:00, in the time zone of the quiet hours. If to is not
	// later than from, it is on the next day. 24:00 is the end of the day.
	// +required
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')",message="from must be a time of day between 00:00 and 23:59, for example 20:00"
	From string `json:"from,omitempty"`

	// to is the end; see from.
	// +required
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')",message="to must be a time of day between 00:00 and 24:00, for example 07:00"
	To string `json:"to,omitempty"`

	// weekdays are the days on which this begins. Without them it begins on each day.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=7
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// QuietDate is a day such as 2026-12-25, or a range such as 2026-12-24/2027-01-01, whose last day is
// quiet, too.
// +kubebuilder:validation:MinLength=10
// +kubebuilder:validation:MaxLength=21
// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(/[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01]))?$') && (self.size() < 21 || self.substring(0, 10) <= self.substring(11))",message="dates must have days such as 2026-12-25, or ranges such as 2026-12-24/2027-01-01"
type QuietDate string

// QuietHours say when a provider is left alone. What is due then is sent afterwards.
//
// +kubebuilder:validation:XValidation:rule="has(self.weekly) || has(self.dates)",message="weekly or dates must be set: say when it is quiet"
type QuietHours struct {
	// timeZone is the time zone of all times and dates, by its name in the IANA database, for example
	// Europe/Berlin.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self != 'Local' && self.matches('^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$')",message="timeZone must be the name of a time zone, for example Europe/Berlin or UTC"
	TimeZone string `json:"timeZone,omitempty"`

	// weekly lists quiet times that come back each week; at most 16.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Weekly []QuietTime `json:"weekly,omitempty"`

	// dates lists whole days and ranges of them, for example holidays; at most 100.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	Dates []QuietDate `json:"dates,omitempty"`
}

// Recipient is who gets a notification in place of a provider's usual recipient: a channel or a
// person in Slack, or an e-mail address.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=320
type Recipient string

// Sharing says who else may use a provider.
type Sharing struct {
	// namespaceSelector selects the namespaces by their labels. Their items name the provider with
	// its namespace, for example platform/pager.
	// +required
	// +kubebuilder:validation:XValidation:rule="has(self.matchLabels) && self.matchLabels.size() > 0 || has(self.matchExpressions) && self.matchExpressions.size() > 0",message="namespaceSelector must not be empty; to share with all namespaces, write matchExpressions: [{key: kubernetes.io/metadata.name, operator: Exists}]"
	// +kubebuilder:validation:XValidation:rule="!has(self.matchExpressions) || self.matchExpressions.all(e, (e.operator in ['In', 'NotIn']) == (has(e.values) && e.values.size() > 0))",message="matchExpressions must have values for the operators In and NotIn, and for no others",fieldPath=".matchExpressions"
	NamespaceSelector *Selector `json:"namespaceSelector,omitempty"`
}

// SecretKeyReference names one key of one Secret in the same namespace.
type SecretKeyReference struct {
	// name is the Secret's name. The Secret may be created later.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')`,message="name must be the name of a Secret: lower-case letters, digits, '-' and '.', for example ops-webhook"
	Name string `json:"name,omitempty"`

	// key is a key in the Secret's data.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[-._a-zA-Z0-9]+$')`,message="key must be a key of a Secret: letters, digits, '-', '_' and '.', for example whsec"
	Key string `json:"key,omitempty"`
}

// SecretSource is a value in a Secret.
type SecretSource struct {
	// secretKeyRef names the Secret and the key within it.
	// +required
	SecretKeyRef SecretKeyReference `json:"secretKeyRef,omitzero"`
}

// Idempotency says how the provider treats idempotency keys.
type Idempotency struct {
	// mode is Keyed if the provider recognises a repeated call by its key, so that the call
	// does not take effect again. It is None (the default) if the provider does not.
	// +optional
	// +kubebuilder:default=None
	Mode IdempotencyMode `json:"mode,omitempty"`

	// dialect is how the key is written in the header Idempotency-Key: in double quotes (IETF,
	// the default) or without them (Raw).
	// +optional
	// +kubebuilder:default=IETF
	Dialect IdempotencyDialect `json:"dialect,omitempty"`

	// window is how long the provider recognises a key, counted from the first attempt.
	// Defaults to 24h. Minimum 1s, maximum 87600h.
	// +optional
	// +kubebuilder:default="24h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('87600h')`,message="window must be a duration such as 24h, between 1s and 87600h"
	Window metav1.Duration `json:"window,omitzero"`
}

// RetryPolicy says how often, and for how long, the operator tries to send a notification.
//
// +kubebuilder:validation:XValidation:rule="![self.initialBackoff, self.maxBackoff].all(d, d.matches('^([0-9.]+(ms|s|m|h))+$')) || duration(self.initialBackoff) <= duration(self.maxBackoff)",message="initialBackoff must not be longer than maxBackoff; shorten initialBackoff or set a longer maxBackoff"
// +kubebuilder:validation:XValidation:rule="![self.maxBackoff, self.deadline].all(d, d.matches('^([0-9.]+(ms|s|m|h))+$')) || duration(self.maxBackoff) <= duration(self.deadline)",message="maxBackoff must not be longer than deadline; set a shorter maxBackoff (its default is 10m) or a longer deadline"
type RetryPolicy struct {
	// deadline is how long the operator goes on trying, counted from the first attempt.
	// Defaults to 24h. Minimum 1s, maximum 87600h. Time does not count while the provider is
	// suspended, missing, without its Secret or not Ready.
	// +optional
	// +kubebuilder:default="24h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('87600h')`,message="deadline must be a duration such as 24h, between 1s and 87600h"
	Deadline metav1.Duration `json:"deadline,omitzero"`

	// initialBackoff is the shortest pause between two attempts. Defaults to 1s. Minimum 100ms,
	// maximum 87600h. The longest possible pause doubles with each attempt, up to maxBackoff.
	// The actual pause is random between the two.
	// +optional
	// +kubebuilder:default="1s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('100ms') && duration(self) <= duration('87600h')`,message="initialBackoff must be a duration such as 1s, between 100ms and 87600h"
	InitialBackoff metav1.Duration `json:"initialBackoff,omitzero"`

	// maxBackoff is the longest pause between two attempts. Defaults to 10m. Minimum 100ms,
	// maximum 87600h. It also limits the provider's Retry-After. It must not be longer than
	// deadline: if deadline is under 10m, set maxBackoff too.
	// +optional
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('100ms') && duration(self) <= duration('87600h')`,message="maxBackoff must be a duration such as 10m, between 100ms and 87600h"
	MaxBackoff metav1.Duration `json:"maxBackoff,omitzero"`
}

// RateLimit limits the delivery attempts that all replicas together make to a provider.
//
// +kubebuilder:validation:XValidation:rule="!has(self.burst) || self.burst <= self.requests",message="burst must not be greater than requests; lower it or leave it out"
type RateLimit struct {
	// requests is the maximum number of attempts within any period. Minimum 1, maximum 10000.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Requests int32 `json:"requests,omitempty"`

	// period is the length of the sliding window. Defaults to 1m. Minimum 1s, maximum 24h.
	// +optional
	// +kubebuilder:default="1m"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message="period must be a duration such as 5m, between 1s and 24h"
	Period metav1.Duration `json:"period,omitzero"`

	// burst is how many attempts may be made at once. Further ones are spaced evenly. Without it,
	// all requests of a period may be made at once.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Burst int32 `json:"burst,omitempty"`
}

// NotificationProviderSpec says where notifications are sent, and how.
//
// +kubebuilder:validation:XValidation:rule="self.type != 'Webhook' || has(self.webhook)",message="webhook must be set when type is Webhook: give webhook.url or webhook.urlFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'Slack' || has(self.slack)",message="slack must be set when type is Slack: give slack.webhookURLFrom, or slack.tokenFrom and slack.channel"
// +kubebuilder:validation:XValidation:rule="self.type != 'MicrosoftTeams' || has(self.microsoftTeams)",message="microsoftTeams must be set when type is MicrosoftTeams: give microsoftTeams.urlFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'PagerDuty' || has(self.pagerDuty)",message="pagerDuty must be set when type is PagerDuty: give pagerDuty.routingKeyFrom"
// +kubebuilder:validation:XValidation:rule="self.type != 'Email' || has(self.email)",message="email must be set when type is Email: give email.host, email.from and email.to"
// +kubebuilder:validation:XValidation:rule="!has(self.recipients) || self.type in ['Slack', 'Email']",message="recipients must only be set when type is Slack or Email: a webhook finds the assignee in the event (data.assignee), and PagerDuty and MicrosoftTeams need a provider for each team; remove recipients",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Slack' || self.recipients.all(a, self.recipients[a].matches('^(#[^#@\\s\\x00-\\x1f]{1,80}|[CDGUW][A-Z0-9]{1,31})$'))`,message="recipients must be channels, such as #payments or C0123456789, or people by their member ID, such as U0614TZR7, when type is Slack",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Slack' || !has(self.slack) || !has(self.slack.webhookURLFrom) || self.recipients.all(a, self.recipients[a].matches('^[UW]'))`,message="recipients must be people by their member ID, such as U0614TZR7, when slack.webhookURLFrom is set: an incoming webhook cannot choose its channel; to name channels, use slack.tokenFrom",fieldPath=".recipients"
// +kubebuilder:validation:XValidation:rule=`!has(self.recipients) || self.type != 'Email' || self.recipients.all(a, self.recipients[a].matches('^[-!#$%&\\x27*+/=?^_{|}~.0-9A-Za-z]+@[^\\s\\x00-\\x1f\\x7f<>,;@\"]+$'))`,message="recipients must be e-mail addresses without a name, such as ada@example.com, when type is Email",fieldPath=".recipients"
type NotificationProviderSpec struct {
	// type is the kind of service: Webhook, Slack, MicrosoftTeams, PagerDuty or Email. The
	// member that belongs to it, such as webhook, must be set too.
	// +required
	Type ProviderType `json:"type,omitempty"`

	// webhook says where the webhook is and how to call it. It must be set if type is Webhook.
	// +optional
	Webhook *WebhookProvider `json:"webhook,omitempty"`

	// slack says which channel in Slack is told. It must be set if type is Slack.
	// +optional
	Slack *SlackProvider `json:"slack,omitempty"`

	// microsoftTeams says which workflow in Microsoft Teams posts the notifications. It must be
	// set if type is MicrosoftTeams.
	// +optional
	MicrosoftTeams *MicrosoftTeamsProvider `json:"microsoftTeams,omitempty"`

	// pagerDuty says which service in PagerDuty gets the incidents. It must be set if type is
	// PagerDuty.
	// +optional
	PagerDuty *PagerDutyProvider `json:"pagerDuty,omitempty"`

	// email says who gets e-mails, and which server takes them. It must be set if type is Email.
	// +optional
	Email *EmailProvider `json:"email,omitempty"`

	// text gives the words of each notification, instead of those that the type has for people.
	// It is an expression in CEL over event, the event that webhooks are sent, and gives a
	// string; at most 4096 characters. The first line is the headline. For example
	// event.data.title + ' is due'. If it fails for an event, the type's own words are sent.
	// Webhooks ignore this field; they have webhook.body.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Text string `json:"text,omitempty"`

	// recipients says who is told of the items of an assignee, in place of the provider's usual
	// recipient. Each key is an assignee; at most 200. For Slack, a value is a channel, such as
	// #payments, or a person whom the message mentions, by the member ID. For Email it is an address.
	// If the service refuses a recipient, the usual one is told. Other types do without this field.
	// +optional
	// +kubebuilder:validation:MaxProperties=200
	// +kubebuilder:validation:XValidation:rule="self.all(a, a.size() >= 1 && a.size() <= 253)",message="recipients must have assignees as keys, of 1 to 253 characters; items without an assignee go to the usual recipient"
	Recipients map[string]Recipient `json:"recipients,omitempty"`

	// idempotency says how the webhook treats idempotency keys. Without it, every call may take
	// effect. For other types the operator knows that, and ignores this field.
	// +optional
	// +kubebuilder:default={mode: "None", dialect: "IETF", window: "24h"}
	Idempotency Idempotency `json:"idempotency,omitzero"`

	// onAmbiguous says what to do when the provider may or may not have accepted a
	// notification, for example after a timeout. Retry (the default) sends it again with the
	// same key. Hold leaves the decision to a person.
	// +optional
	// +kubebuilder:default=Retry
	OnAmbiguous AmbiguousPolicy `json:"onAmbiguous,omitempty"`

	// onEnd says whether the provider hears that an item is not overdue any more: completed,
	// cancelled, rescheduled or snoozed. Tell notifies it after what it was notified of before,
	// and resolves incidents. Ignore does not. Without it, PagerDuty is told and others are not.
	// +optional
	OnEnd EndPolicy `json:"onEnd,omitempty"`

	// quiet says when the provider is left alone, for example at night. Notifications wait, and the
	// wait does not count towards their retry deadline. Afterwards the newest one of each item is
	// sent.
	// +optional
	Quiet *QuietHours `json:"quiet,omitempty"`

	// sharedWith lets items of other namespaces use the provider, without a provider or a Secret of
	// their own. Without it, only items of the same namespace can.
	// +optional
	SharedWith *Sharing `json:"sharedWith,omitempty"`

	// timeout is how long one call may take. Defaults to 10s. Minimum 100ms, maximum 1h.
	// +optional
	// +kubebuilder:default="10s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('100ms') && duration(self) <= duration('1h')`,message="timeout must be a duration such as 10s, between 100ms and 1h"
	Timeout metav1.Duration `json:"timeout,omitzero"`

	// leaseDuration is how long a replica's claim on a notification lasts unless the replica
	// renews it. Defaults to 60s. Minimum 5s, maximum 1h, rounded up to whole seconds. If a
	// replica stops during a call, the next attempt waits until its claim has run out.
	// +optional
	// +kubebuilder:default="60s"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('5s') && duration(self) <= duration('1h')`,message="leaseDuration must be a duration such as 60s, between 5s and 1h"
	LeaseDuration metav1.Duration `json:"leaseDuration,omitzero"`

	// retry says how often, and for how long, the operator tries to send a notification.
	// +optional
	// +kubebuilder:default={deadline: "24h", initialBackoff: "1s", maxBackoff: "10m"}
	Retry RetryPolicy `json:"retry,omitzero"`

	// maxInFlight is how many calls to this provider each replica makes at the same time.
	// Defaults to 16. Minimum 1, maximum 1000.
	// +optional
	// +kubebuilder:default=16
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MaxInFlight int32 `json:"maxInFlight,omitempty"`

	// rateLimit limits delivery attempts across all replicas. It replaces the default of the type:
	// 25 in 5m with a burst of 5 for MicrosoftTeams, 1 per second for Slack, 2 per second for
	// PagerDuty, and no limit for Webhook and Email.
	// +optional
	RateLimit *RateLimit `json:"rateLimit,omitempty"`

	// suspend stops all calls to this provider while it is true. Notifications wait, and the
	// wait does not count towards their retry deadline.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// ttlAfterFinished is how long a finished outbox and its Lease are kept. Defaults to 168h.
	// Minimum 10m, maximum 87600h.
	// +optional
	// +kubebuilder:default="168h"
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('10m') && duration(self) <= duration('87600h')`,message="ttlAfterFinished must be a duration such as 168h, between 10m and 87600h: a replica with an old cache relies on the outbox being kept that long"
	TTLAfterFinished metav1.Duration `json:"ttlAfterFinished,omitzero"`
}

// AnnotationRetryNow on a NotificationProvider triggers an immediate retry of all its pending notifications. Set it to a new value, such as
// the current time. status.correction.retryNow records the last handled value.
const AnnotationRetryNow = GroupName + "/retry-now"

// ProviderPause says why, and until when, nothing is sent to a provider.
type ProviderPause struct {
	// reason says why. With RateLimited, Unavailable, RequestTimeout or TooEarly the provider
	// asked for a pause. With Redirected, Unauthorized, Forbidden, EndpointNotFound,
	// EndpointGone, RefusesAll or TimesOut the provider or its receiver has to be corrected.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`

	// since is when the provider gave the answer that caused the pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="since must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Since *metav1.Time `json:"since,omitempty"`

	// until is when the next call may be made. It is absent if only a correction ends the
	// pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="until must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Until *metav1.Time `json:"until,omitempty"`

	// generation is the provider's metadata.generation at the time of the call. A change of the
	// spec ends the pause.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Generation int64 `json:"generation,omitempty"`

	// secrets lists the versions of the provider's Secrets that the call used, as
	// name@resourceVersion separated by commas. A change of one of them ends the pause.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=16384
	Secrets string `json:"secrets,omitempty"`

	// observedCorrectionTime is when the provider had last been created or corrected, as known
	// at the time of the call. A later correction ends the pause.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="observedCorrectionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	ObservedCorrectionTime *metav1.Time `json:"observedCorrectionTime,omitempty"`

	// message describes the provider's answer and what to do about it. It never contains a
	// secret.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message,omitempty"`
}

// ProviderCorrection says when somebody last corrected a provider. It also has the values by
// which the operator notices the next correction.
type ProviderCorrection struct {
	// time is when the operator last noticed a correction: a change of the spec or of a Secret,
	// or a new value of the annotation workitem.dev/retry-now. Notifications that failed before
	// are then sent again at once. It is absent if there was no correction.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970 && self.getFullYear() <= 9999",message="time must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Time *metav1.Time `json:"time,omitempty"`

	// generation is the metadata.generation that the operator saw last.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Generation int64 `json:"generation,omitempty"`

	// secrets lists the versions of the provider's Secrets that the operator saw last, as
	// name@resourceVersion separated by commas. The operator reads Secrets only while a
	// notification needs them.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=16384
	Secrets string `json:"secrets,omitempty"`

	// retryNow is the last value of the annotation workitem.dev/retry-now that the operator
	// handled; at most its first 1,024 bytes.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=1024
	RetryNow string `json:"retryNow,omitempty"`
}

// ProviderWaiting says how many notifications wait for a provider, and for how long.
type ProviderWaiting struct {
	// notifications is about how many wait. It is written again when it has changed by more than a quarter.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	Notifications int32 `json:"notifications,omitempty"`

	// since is when the oldest of them was recorded.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`

	// until is about when the last of them is sent, if nothing but the service's own limit delays them. It is
	// absent if that limit is not known.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
}

// NotificationProviderStatus says whether the provider can be called. Only the provider
// controller writes it.
type NotificationProviderStatus struct {
	// conditions has Ready, and Reconciling, Stalled, ExpressionFailed or QuietHoursInvalid while one
	// of them is True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the metadata.generation that this status is based on. It is -1
	// until the operator has processed the provider.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// guarantee is EffectivelyOnce if the provider recognises idempotency keys, and AtLeastOnce
	// otherwise.
	// +optional
	Guarantee Guarantee `json:"guarantee,omitempty"`

	// pause is present while nothing is sent to the provider because of one of its answers.
	// +optional
	Pause *ProviderPause `json:"pause,omitempty"`

	// correction says when somebody last corrected the provider.
	// +optional
	Correction *ProviderCorrection `json:"correction,omitempty"`

	// waiting is present while notifications have been waiting for the provider for some time.
	// +optional
	Waiting *ProviderWaiting `json:"waiting,omitempty"`
}

// NotificationProvider is a service that the operator sends notifications to, such as a
// webhook.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=np,categories=workitem-objects
// +kubebuilder:selectablefield:JSONPath=`.spec.type`
// +kubebuilder:validation:XValidation:rule=`self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && self.metadata.name.size() <= 63`,message="metadata.name must be a DNS label of at most 63 characters, without dots, because it is a part of every idempotency key; for example ops-webhook"
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Guarantee",type=string,JSONPath=`.status.guarantee`
// +kubebuilder:printcolumn:name="Suspend",type=boolean,JSONPath=`.spec.suspend`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type NotificationProvider struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the object's standard metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec says where notifications are sent, and how.
	// +required
	Spec NotificationProviderSpec `json:"spec"`

	// status says whether the provider can be called. Only the operator writes it.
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

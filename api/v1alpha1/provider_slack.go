// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ProviderSlack posts to a Slack channel.
const ProviderSlack ProviderType = "Slack"

// SlackFollowUps specifies how Slack shows that an item was acknowledged, completed, cancelled, rescheduled or snoozed.
// +kubebuilder:validation:Enum=Broadcast;Quiet;Edit
type SlackFollowUps string

// Values of SlackFollowUps.
const (
	// SlackFollowUpsBroadcast also shows the reply in the channel, and mentions the recipient.
	SlackFollowUpsBroadcast SlackFollowUps = "Broadcast"
	// SlackFollowUpsQuiet shows the reply only in its thread, without a mention.
	SlackFollowUpsQuiet SlackFollowUps = "Quiet"
	// SlackFollowUpsEdit replaces the first and the latest message. If that is not possible, it replies like Broadcast.
	SlackFollowUpsEdit SlackFollowUps = "Edit"
)

// SlackProvider configures the channel and credentials of a Slack provider.
//
// +kubebuilder:validation:XValidation:rule="has(self.webhookURLFrom) != has(self.tokenFrom)",message="exactly one of webhookURLFrom and tokenFrom must be set; use webhookURLFrom for an incoming webhook or tokenFrom for a bot token"
// +kubebuilder:validation:XValidation:rule="has(self.channel) == has(self.tokenFrom)",message="channel must be set with tokenFrom and omitted with webhookURLFrom, because an incoming webhook posts to a fixed channel"
// +kubebuilder:validation:XValidation:rule="!has(self.apiURL) || has(self.tokenFrom)",message="apiURL must only be set together with tokenFrom"
// +kubebuilder:validation:XValidation:rule="!has(self.followUps) || self.followUps != 'Edit' || has(self.tokenFrom)",message="followUps must not be Edit with webhookURLFrom, because an incoming webhook cannot edit messages; use tokenFrom and channel"
type SlackProvider struct {
	// webhookURLFrom reads the URL of an incoming webhook from a Secret. Each notification is posted
	// as a separate message. Set either webhookURLFrom, or tokenFrom and channel.
	// +optional
	WebhookURLFrom *SecretSource `json:"webhookURLFrom,omitempty"`

	// tokenFrom reads a bot token (xoxb-...) from a Secret. The bot needs the chat:write scope and
	// must be a member of the channel. Follow-up notifications for an overdue item are posted in the
	// thread of the first message.
	// +optional
	TokenFrom *SecretSource `json:"tokenFrom,omitempty"`

	// channel is the ID or name of the channel to post to, for example C0123456789 or #ops. It is
	// required with tokenFrom. Prefer the ID, which does not change when the channel is renamed.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=81
	// +kubebuilder:validation:XValidation:rule=`self.matches('^#?[^#@\\s\\x00-\\x1f]+$')`,message="channel must be a channel ID, such as C0123456789, or a channel name, such as #ops"
	Channel string `json:"channel,omitempty"`

	// followUps controls the messages that `onEnd: Notify` and `onAcknowledge: Notify` send.
	// Broadcast (the default) shows them in the channel and mentions the recipient. Quiet keeps them in
	// the thread and mentions no one. Edit replaces the first and the latest message, and requires
	// tokenFrom. Reminders, escalations and repeats are always broadcast.
	// +optional
	FollowUps SlackFollowUps `json:"followUps,omitempty"`

	// apiURL is the base URL of the Slack Web API. Defaults to https://slack.com/api/. For GovSlack,
	// use https://slack-gov.com/api/.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[\\x21-\\x7e]+$') && isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != '' && !self.matches('^[^/?#]*//[^/?#]*@') && !self.matches('[?#]')`,message="apiURL must be an http or https URL without user information, a query or a fragment, for example https://slack-gov.com/api/"
	APIURL string `json:"apiURL,omitempty"`
}

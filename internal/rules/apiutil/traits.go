// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Traits is what the rules know about a provider type. The rules test these traits instead of comparing types.
type Traits struct {
	// OpensIncidents is true if each notification opens an incident, which stays open until it is resolved. The receiver
	// deduplicates by the incident key.
	OpensIncidents bool
	// HasTickets is true if one notification of a deadline creates a ticket, and the others update it.
	HasTickets bool
	// WantsEveryEvent is true if the receiver is a program, for which a later notification does not replace an earlier one.
	WantsEveryEvent bool
	// CanGroup is true if one message can list several notifications.
	CanGroup bool
	// IsGeneric is true if the provider's spec describes the receiver, including whether it deduplicates.
	IsGeneric bool
	// UsesSMTP is true if spec.email applies. Other types can have an unused spec.email.
	UsesSMTP bool
	// WhereToLook is advice on finding a message. It is empty if the receiver can be searched for the idempotency key.
	WhereToLook string
	// readAccount returns the account at the service. It is nil for a generic type.
	readAccount func(*v1alpha1.NotificationProviderSpec) Account
}

// Account has the settings that select where a service delivers a provider's messages.
type Account struct {
	// Credential is nil if the service needs none. Field names the spec field that must fit the credential, such as
	// spec.pagerDuty.region, or is empty. Advice for users points to both.
	Credential *v1alpha1.SecretSource
	Field      string
	// URLFrom is the Secret with the service's URL. If it is nil, URLField names the spec field with the URL. Both are
	// empty if the credential determines the URL.
	URLFrom  *v1alpha1.SecretSource
	URLField string
	// Defaults and Domains are as in Routing.
	Defaults []string
	Domains  []v1alpha1.EmailDomain
}

var traits = map[v1alpha1.ProviderType]Traits{
	v1alpha1.ProviderWebhook:   {WantsEveryEvent: true, IsGeneric: true},
	v1alpha1.ProviderPagerDuty: {OpensIncidents: true, readAccount: readPagerDuty},
	v1alpha1.ProviderSlack:     {CanGroup: true, readAccount: readSlack, WhereToLook: "check the Slack channel and its threads"},
	v1alpha1.ProviderMicrosoftTeams: {
		CanGroup: true, readAccount: readTeams,
		WhereToLook: "check Teams and the workflow's run history (the workflow responds before it posts)",
	},
	v1alpha1.ProviderTicket: {HasTickets: true, readAccount: readTicket, WhereToLook: "search the issue tracker for the item's title"},
	v1alpha1.ProviderEmail: {
		CanGroup: true, UsesSMTP: true, readAccount: readEmail,
		WhereToLook: "check the spam folder or ask the mail server's administrator",
	},
}

// TraitsOf returns the traits of a provider type or payload format. A type that a later version added has none.
func TraitsOf(format v1alpha1.ProviderType) Traits { return traits[format] }

// AccountOf returns the account of a provider, which is empty for a generic or unknown type.
func AccountOf(p *v1alpha1.NotificationProvider) Account {
	if read := traits[p.Spec.Type].readAccount; read != nil {
		return read(&p.Spec)
	}
	return Account{}
}

// EditsMessages reports whether a provider's follow-ups replace earlier messages.
func EditsMessages(p *v1alpha1.NotificationProvider) bool {
	return p.Spec.Type == v1alpha1.ProviderSlack && p.Spec.Slack != nil && p.Spec.Slack.FollowUps == v1alpha1.SlackFollowUpsEdit
}

// CommentsOnTickets reports whether a provider adds a comment whenever it updates a ticket.
func CommentsOnTickets(p *v1alpha1.NotificationProvider) bool {
	return p.Spec.Type == v1alpha1.ProviderTicket && p.Spec.Ticket != nil && p.Spec.Ticket.Comment != nil
}

// readTicket returns the account of a Ticket provider. Such a provider has no field for its credential, so the last header
// that comes from a Secret is assumed to be the credential. Without such a header, the Secret with the URL is used.
func readTicket(spec *v1alpha1.NotificationProviderSpec) Account {
	ticket := cmp.Or(spec.Ticket, &v1alpha1.TicketProvider{})
	account := Account{Credential: ticket.URLFrom, URLFrom: ticket.URLFrom, URLField: "spec.ticket.url"}
	for _, header := range ticket.Headers {
		account.Credential = cmp.Or(header.ValueFrom, account.Credential)
	}
	return account
}

func readPagerDuty(spec *v1alpha1.NotificationProviderSpec) Account {
	pagerDuty := cmp.Or(spec.PagerDuty, &v1alpha1.PagerDutyProvider{})
	return Account{Credential: &pagerDuty.RoutingKeyFrom, Field: "spec.pagerDuty.region"}
}

func readTeams(spec *v1alpha1.NotificationProviderSpec) Account {
	teams := cmp.Or(spec.MicrosoftTeams, &v1alpha1.MicrosoftTeamsProvider{})
	return Account{Credential: &teams.URLFrom}
}

func readSlack(spec *v1alpha1.NotificationProviderSpec) Account {
	slack := cmp.Or(spec.Slack, &v1alpha1.SlackProvider{})
	account := Account{Credential: cmp.Or(slack.TokenFrom, slack.WebhookURLFrom)}
	if slack.Channel != "" {
		account.Field = "spec.slack.channel"
		account.Defaults = []string{slack.Channel}
	}
	return account
}

func readEmail(spec *v1alpha1.NotificationProviderSpec) Account {
	email := cmp.Or(spec.Email, &v1alpha1.EmailProvider{})
	account := Account{Field: "spec.email", Domains: email.AssigneeDomains}
	for _, address := range email.To {
		account.Defaults = append(account.Defaults, string(address))
	}
	if email.Auth == nil {
		return account
	}
	if email.Auth.OAuth2 != nil {
		account.Credential = &email.Auth.OAuth2.ClientSecretFrom
	} else {
		account.Credential = &email.Auth.PasswordFrom
	}
	return account
}

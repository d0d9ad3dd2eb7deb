// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Route is where a message goes and whom it mentions. The zero value stands for the provider's default recipient.
//
// Both fields are set only for a mention in a namespace's Slack channel.
type Route struct {
	// Recipient is the recipient for the item's assignee.
	Recipient v1alpha1.Recipient
	// NamespaceRecipient is the entry of spec.namespaceRecipients to which the message goes.
	NamespaceRecipient v1alpha1.Recipient
}

// RouteOf returns the route that an attempt took.
func RouteOf(attempt *v1alpha1.Attempt) Route {
	return Route{Recipient: attempt.Recipient, NamespaceRecipient: attempt.NamespaceRecipient}
}

// Target returns the recipient that replaces the provider's default one, or "". A mention is the target only in the default channel.
func (r Route) Target() v1alpha1.Recipient { return cmp.Or(r.NamespaceRecipient, r.Recipient) }

// Mention returns who is mentioned in the namespace's channel, or "".
func (r Route) Mention() v1alpha1.Recipient {
	if r.NamespaceRecipient == "" {
		return ""
	}
	return r.Recipient
}

// IsDefault reports whether a message goes to the provider's default recipient, with or without a Slack mention.
func (r Route) IsDefault() bool { return r.Target() == "" || IsSlackMention(string(r.Target())) }

// Describe returns a text such as "#payments" or "U0614TZR7 in #payments". It is empty for the zero value.
func (r Route) Describe() string {
	if r.Mention() == "" {
		return string(r.Target())
	}
	return string(r.Mention() + " in " + r.Target())
}

// FindRoute returns the route for the items of an assignee in a namespace.
func (r Routing) FindRoute(namespace, assignee string) Route {
	return r.RouteTo(namespace, r.FindRecipient(assignee))
}

// RouteTo applies an assignee's recipient, which may be "", on top of the entry for a namespace.
func (r Routing) RouteTo(namespace string, recipient v1alpha1.Recipient) Route {
	entry := r.Namespaces[namespace]
	switch {
	case recipient == "" || recipient == entry:
		return Route{NamespaceRecipient: entry}
	case IsSlackMention(string(recipient)):
		return Route{Recipient: recipient, NamespaceRecipient: entry}
	}
	return Route{Recipient: recipient}
}

// Fallback returns the route that replaces a rejected one. The assignee's channel or address is replaced by the namespace's, where
// the team looks for its messages, and that by the provider's default. A mention is kept.
func (r Routing) Fallback(namespace string, rejected Route) Route {
	if rejected.NamespaceRecipient != "" {
		return Route{Recipient: rejected.Mention()}
	}
	if entry := r.Namespaces[namespace]; entry != rejected.Recipient {
		return Route{NamespaceRecipient: entry}
	}
	return Route{}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IsSameAssignee reports whether two assignees differ at most in case and surrounding spaces.
func IsSameAssignee(a, b string) bool {
	return strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}

// Routing holds the settings with which a provider maps assignees and namespaces to recipients.
type Routing struct {
	// Recipients is spec.recipients, and Domains is spec.email.assigneeDomains.
	Recipients map[string]v1alpha1.Recipient
	Domains    []v1alpha1.EmailDomain
	// Namespaces is spec.namespaceRecipients.
	Namespaces map[string]v1alpha1.Recipient
	// Defaults is spec.email.to or spec.slack.channel. Other destinations are part of a Secret or a URL.
	Defaults []string
}

// RoutingOf returns the routing settings of a provider.
func RoutingOf(p *v1alpha1.NotificationProvider) Routing {
	account := AccountOf(p)
	return Routing{Recipients: p.Spec.Recipients, Domains: account.Domains, Namespaces: p.Spec.NamespaceRecipients, Defaults: account.Defaults}
}

// IsEnabled reports whether any assignee has a recipient other than the default one.
func (r Routing) IsEnabled() bool { return len(r.Recipients) > 0 || len(r.Domains) > 0 }

// FindRecipient returns the recipient for an assignee, which is the first of these that applies:
//   - the assignee's entry in Recipients;
//   - the assignee itself, if it is an email address in one of the Domains;
//   - "", which stands for the namespace's or the provider's default recipient.
func (r Routing) FindRecipient(assignee string) v1alpha1.Recipient {
	if to := r.FindEntry(assignee); to != "" {
		return to
	}
	if len(r.Domains) == 0 {
		return ""
	}
	address, domain := ParsePlainAddress(assignee)
	if slices.ContainsFunc(r.Domains, func(d v1alpha1.EmailDomain) bool { return strings.EqualFold(string(d), domain) }) {
		return address
	}
	return ""
}

// FindEntry returns the entry of Recipients for an assignee, or "". It prefers a key that matches exactly, and otherwise
// ignores case and surrounding spaces.
func (r Routing) FindEntry(assignee string) v1alpha1.Recipient {
	if to, ok := r.Recipients[assignee]; ok {
		return to
	}
	if strings.TrimSpace(assignee) == "" {
		return "" // An unassigned item must not match a key that consists of spaces.
	}
	// Several keys can match, such as "ada" and "Ada". Sorting makes every replica choose the same one.
	for _, key := range slices.Sorted(maps.Keys(r.Recipients)) {
		if IsSameAssignee(key, assignee) {
			return r.Recipients[key]
		}
	}
	return ""
}

// plainAddress is narrower than RFC 5322, because mail servers interpret some valid local parts: %, !, = and quotes can
// route a message to another domain, and | and / can name a program or a file.
var plainAddress = regexp.MustCompile(`^(\w[-\w+'&]*(?:\.[-\w+'&]+)*)@([-A-Za-z0-9]+(?:\.[-A-Za-z0-9]+)*)$`)

// maxLocalPart is the limit of RFC 5321 section 4.5.3.1.1.
const maxLocalPart = 64

// ParsePlainAddress returns an assignee as an email address, and the domain of that address. Both results are empty if the
// assignee is anything but a single bare address such as ada@example.com. The results are in lower case, so that the
// notifications for Ada@example.com and ada@example.com share grouped messages and threads.
func ParsePlainAddress(assignee string) (address v1alpha1.Recipient, domain string) {
	match := plainAddress.FindStringSubmatch(strings.TrimSpace(assignee))
	if match == nil {
		return "", ""
	}
	if localPart := match[1]; len(localPart) > maxLocalPart {
		return "", ""
	}
	address = v1alpha1.Recipient(strings.ToLower(match[0]))
	domain = strings.ToLower(match[2])
	return address, domain
}

var slackMention = regexp.MustCompile(`^(?:[SUW][A-Z0-9]+|@here|@channel)$`)

// IsSlackMention reports whether a recipient is mentioned in the default channel: a member ID, a user group ID, @here or
// @channel.
func IsSlackMention(recipient string) bool { return slackMention.MatchString(recipient) }

// HasOwnDestination reports whether the messages for a recipient bypass the provider's default addresses or channel.
func HasOwnDestination(p *v1alpha1.NotificationProvider, recipient v1alpha1.Recipient) bool {
	if recipient == "" {
		return false
	}
	if TraitsOf(p.Spec.Type).UsesSMTP {
		return true
	}
	channels := RoutingOf(p).Defaults
	if len(channels) == 0 {
		return false // The URL determines the channel, as with a Teams workflow.
	}
	return !IsSlackMention(string(recipient)) && !slices.Contains(channels, string(recipient))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"net/mail"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
)

// listMailboxesInsteadOfOwner returns the email addresses that were notified since an active item got its owner. It returns nil
// if one of them looks like the owner's.
func listMailboxesInsteadOfOwner(item *v1alpha1.WorkItem, now time.Time) []string {
	if item.Spec.Assignee == "" || !deadline.Of(item).IsActive() {
		return nil
	}
	recorded := history.Of(item, now)
	var assignedAt time.Time
	for _, record := range recorded.Actions {
		if record.Type == v1alpha1.ActionAssigned {
			assignedAt = apiutil.TimeOf(record.RecordedTime)
		}
	}

	mailboxes := map[string]bool{}
	for _, sent := range recorded.Deliveries {
		if sent.Result != v1alpha1.NotificationSent || apiutil.TimeOf(sent.Time).Before(assignedAt) {
			continue
		}
		addresses, _ := mail.ParseAddressList(string(sent.Recipient)) // A chat channel has no addresses.
		for _, address := range addresses {
			if isLikelyAddressOf(item.Spec.Assignee, address.Address) {
				return nil
			}
			if sent.Transition != v1alpha1.TransitionEscalated { // An escalation is meant for others.
				mailboxes[address.Address] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(mailboxes))
}

// isLikelyAddressOf reports whether an address is the owner, or has part of the owner's name, as c.rossi@example.com has for
// "Carla Rossi". Only the provider knows for certain.
func isLikelyAddressOf(owner, address string) bool {
	if apiutil.IsSameAssignee(owner, address) {
		return true
	}
	mailbox, _, _ := strings.Cut(strings.ToLower(address), "@")
	parts := strings.FieldsFunc(mailbox, func(char rune) bool { return !unicode.IsLetter(char) })
	return slices.ContainsFunc(strings.Fields(strings.ToLower(owner)), func(word string) bool {
		const minSubstring = 5 // "Rossi" matches crossi@, but "Ed" does not match credit@.
		if len(word) >= minSubstring {
			return strings.Contains(mailbox, word)
		}
		return slices.Contains(parts, word)
	})
}

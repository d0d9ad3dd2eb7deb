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

	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// listMailboxesInsteadOfOwner returns the email addresses that were notified since an active item got its owner. It returns nil
// if one of them looks like the owner's.
//
// A handover sends nothing if the new owner's messages go to the same place, so the previous owner's mailboxes count until then.
func listMailboxesInsteadOfOwner(item *v1alpha1.WorkItem, now time.Time) []string {
	if item.Spec.Assignee == "" || !deadline.Of(item).IsActive() {
		return nil
	}
	recorded := history.Of(item, now)
	var handover v1alpha1.ActionRecord
	for _, record := range recorded.Actions {
		if record.Type == v1alpha1.ActionAssigned {
			handover = record
		}
	}
	var before, since []v1alpha1.DeliveryRecord
	for _, sent := range recorded.Deliveries {
		if !sent.Time.Before(handover.RecordedTime) {
			since = append(since, sent)
		} else if sent.DueTime.Equal(deadline.CurrentDueTime(item)) {
			before = append(before, sent)
		}
	}
	mayStillNotify := item.Status.ObservedGeneration != item.Generation ||
		slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool { return intent.IsPending(in.Phase) })
	previousOwner := ptr.Deref(handover.PreviousAssignee, "")
	if len(since) > 0 || mayStillNotify || listOtherMailboxes(previousOwner, before) == nil {
		return listOtherMailboxes(item.Spec.Assignee, since)
	}
	return listOtherMailboxes(item.Spec.Assignee, before)
}

// listOtherMailboxes returns the email addresses in deliveries, or nil if one of them looks like the owner's.
func listOtherMailboxes(owner string, deliveries []v1alpha1.DeliveryRecord) []string {
	mailboxes := map[string]bool{}
	for _, sent := range deliveries {
		if sent.Result != v1alpha1.NotificationSent {
			continue
		}
		addresses, _ := mail.ParseAddressList(string(sent.Recipient)) // A chat channel has no addresses.
		for _, address := range addresses {
			if isLikelyAddressOf(owner, address.Address) {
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

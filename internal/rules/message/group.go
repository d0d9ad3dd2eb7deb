// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// Group is the content of a grouped message: notifications of several items with the same transition.
type Group struct {
	Transition v1alpha1.Transition
	// Entries are in the order of display.
	Entries []Entry
}

// Entry is one notification in a Group. All fields are plain text, as in a Notice.
type Entry struct {
	// Headline is the frozen headline of the notification.
	Headline string
	// Item is the namespace/name of the item.
	Item string
	// AnswerURL is the signed answer link. It may be empty.
	AnswerURL string
	// Recipient is the provider's recipient for the item's assignee, if any. A mention is shown on the entry.
	Recipient string
	// Priority is the item's priority.
	Priority v1alpha1.WorkItemPriority
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package providertest

import (
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// NewSampleGroup returns a group of three overdue items for golden files. The last one has no answer link.
func NewSampleGroup() message.Group {
	return message.Group{Transition: "Overdue", BoardURL: "https://board.example.com", Entries: []message.Entry{
		{Headline: "Overdue: Renew the certificate <ingress> & co.", Item: "ops/renew", AnswerURL: "https://workitems.example.com/a/first"},
		{Headline: "3 days overdue: Review the access list", Item: "shop/review", AnswerURL: "https://workitems.example.com/a/second"},
		{Headline: "Overdue: Rotate the database password", Item: "billing/rotate"},
	}}
}

// NewTypicalGroup returns a group of overdue items with ordinary titles and answer links of 230 characters.
func NewTypicalGroup(size int, recipient string) message.Group {
	group := message.Group{Transition: "Overdue"}
	for i := range size {
		link := fmt.Sprintf("https://workitems.example.com/a/%03d", i)
		group.Entries = append(group.Entries, message.Entry{
			Headline:  fmt.Sprintf("[prod] Overdue: Review the access to namespace payments-%03d", i),
			Item:      fmt.Sprintf("payments-%03d/namespace-review-20261201", i),
			AnswerURL: link + strings.Repeat("x", 230-len(link)),
			Recipient: recipient,
		})
	}
	return group
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// The limits of a v1alpha1.GroupEntry, in characters.
const (
	maxEntryHeadlineLength = 512
	maxEntryURLLength      = 2048
)

// Grouper is a Type that can list several notifications in one message.
type Grouper interface {
	Type
	// Destination returns the recipient if it selects where a message goes, and "" if it is only mentioned there.
	Destination(recipient string) string
	// RenderGroup returns the body of a grouped message, in the format of Render. It names every entry. fits is false
	// if the body is too large for the service; a group with a subset of the entries of a fitting one also fits.
	RenderGroup(p *v1alpha1.NotificationProvider, group message.Group) (body string, fits bool)
}

// GrouperOf returns the provider's type if it supports grouping.
func GrouperOf(p *v1alpha1.NotificationProvider) (g Grouper, ok bool) {
	g, ok = types[p.Spec.Type].(Grouper)
	return g, ok
}

// renderEntry returns the short form of an event, or nil if the event must be sent individually.
func renderEntry(event message.Event) *v1alpha1.GroupEntry {
	notice := event.Notice()
	needsBody := event.Type == message.TypeTest || event.Data.Digest || event.ReplacesMessage
	if needsBody || notice.Headline == "" || len(notice.AnswerURL) > maxEntryURLLength {
		return nil
	}
	return &v1alpha1.GroupEntry{Headline: apiutil.Shorten(notice.Headline, maxEntryHeadlineLength), AnswerURL: notice.AnswerURL}
}

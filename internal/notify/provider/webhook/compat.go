// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// storedContentType returns the media type to store in the outbox, or "" to let the sender choose it on each attempt.
//
// Event types that release 1 does not know always get a media type. That version cannot render them and never sets one,
// so the CRD rejects their outboxes if it is missing. Remove it once the CRD of the previous release lacks that
// validation rule.
func storedContentType(p *v1alpha1.NotificationProvider, event message.Event) string {
	switch event.Type {
	case message.TypeReminder, message.TypeRepeated, message.TypeAcknowledged, message.TypeCleared:
		return cmp.Or(configuredMediaType(p), cloudEventsMediaType)
	}
	return ""
}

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
// The CRD of a163f13e rejects the outboxes of these event types without a media type, so reminders would stop until the CRDs are
// upgraded. Remove this file once a163f13e is no longer the previous release.
func storedContentType(p *v1alpha1.NotificationProvider, event message.Event) string {
	switch event.Type {
	case message.TypeReminder, message.TypeRepeated, message.TypeAcknowledged, message.TypeCleared:
		return cmp.Or(configuredMediaType(p), cloudEventsMediaType)
	}
	return ""
}

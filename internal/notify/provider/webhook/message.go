// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import "github.com/workitem-operator/workitem-operator/internal/rules/message"

// maxBodyBytes is the longest body in bytes: Standard Webhooks advises less than 20 kB.
const maxBodyBytes = 20000

// renderBody is the body that tells of an event: the event itself.
func renderBody(event message.Event) string {
	return message.Fit(event, maxBodyBytes, message.Event.JSON)
}

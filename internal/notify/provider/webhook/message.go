// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import "github.com/workitem-operator/workitem-operator/internal/rules/message"

// maxBodyBytes follows the Standard Webhooks advice to keep payloads under 20 kB.
const maxBodyBytes = 20000

// renderBody returns the event as JSON, shortened to fit maxBodyBytes.
func renderBody(event message.Event) string {
	return message.Fit(event, maxBodyBytes, message.Event.JSON)
}

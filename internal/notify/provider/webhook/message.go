// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import "github.com/workitem-operator/workitem-operator/internal/rules/message"

// maxBody is the longest body in bytes: Standard Webhooks advises less than 20 kB.
const maxBody = 20000

// bodyOf is the body that tells of an event: the event itself.
func bodyOf(event message.Event) string { return message.Fit(event, maxBody, message.Event.JSON) }

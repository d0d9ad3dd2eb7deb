// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty

import (
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// RenderResolve returns the event that resolves an incident, without the routing key.
func (Type) RenderResolve(incidentKey string) (body, contentType string) {
	return message.MustJSON(updateEvent{Action: actionResolve, DedupKey: incidentKey}), mediaType
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RenderResolve returns the payload that resolves an incident. ok is false if the type has no incidents.
func RenderResolve(format v1alpha1.ProviderType, incidentKey string) (payload v1alpha1.Payload, ok bool) {
	opener, ok := types[format].(IncidentOpener)
	if !ok {
		return payload, false
	}
	payload.Format = format
	payload.Body, payload.ContentType = opener.RenderResolve(incidentKey)
	return payload, true
}

// ParseResolve returns the key of the incident that an outbox resolves, or "" if its payload does anything else.
func ParseResolve(ob *v1alpha1.NotificationOutbox) string {
	key := apiutil.ReadDedupKey(ob)
	if resolve, _ := RenderResolve(ob.Spec.Payload.Format, key); resolve.Body != ob.Spec.Payload.Body {
		return ""
	}
	return key
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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

// ParseResolve returns the key of the incident that a payload resolves, or "" if it does anything else.
func ParseResolve(payload v1alpha1.Payload) string {
	opener, ok := types[payload.Format].(IncidentOpener)
	if !ok {
		return ""
	}
	key := opener.ReadIncidentKey(payload.Body)
	if body, _ := opener.RenderResolve(key); body != payload.Body {
		return ""
	}
	return key
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// MissedRoute returns the first route that the receiver rejected, if a notification was sent to a fallback instead.
func MissedRoute(ob *v1alpha1.NotificationOutbox) (missed apiutil.Route, wasRerouted bool) {
	if ob.Status.Phase != v1alpha1.OutboxSent {
		return apiutil.Route{}, false
	}
	delivered := DeliveredRoute(ob)
	for i := range ob.Status.History {
		attempt := &ob.Status.History[i]
		if attempt.Reason == outcome.ReasonRecipientRefused && isFallback(delivered, apiutil.RouteOf(attempt)) {
			return apiutil.RouteOf(attempt), true
		}
	}
	return apiutil.Route{}, false
}

// isFallback reports whether a route stood in for a rejected one. It did not if a user had corrected the entry or the assignee
// in between.
func isFallback(route, rejected apiutil.Route) bool {
	if rejected.NamespaceRecipient != "" {
		return route.IsDefault()
	}
	return route.Recipient == ""
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"slices"
	"strconv"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// CurrentRoute returns the route of an attempt that is made now.
func CurrentRoute(f Facts) apiutil.Route {
	// Only a delivery to the default recipients can be partial, because any other recipient is a single address.
	if HasPartialDelivery(&f.Outbox.Status) {
		return apiutil.Route{} // Finish the delivery to the default recipients, even if the assignee has changed.
	}
	if isRerouting(f) {
		return routingOf(f).Fallback(f.Outbox.Namespace, apiutil.RouteOf(f.Outbox.Status.LastAttempt))
	}
	return preferredRoute(f)
}

// isRerouting reports whether the next attempt follows at once on a rejection of one of the outbox's routes; see
// RerouteRejection. After any other result or a block, the preferred route is tried first again, because the receiver may have
// rejected everyone for a while.
func isRerouting(f Facts) bool {
	st := &f.Outbox.Status
	showsRejection := apiutil.DeliveredCondition(st).Reason == outcome.ReasonRecipientRefused
	if !showsRejection || st.LastAttempt == nil {
		return false
	}
	for _, route := range listOwnRoutes(f) {
		if route == apiutil.RouteOf(st.LastAttempt) {
			return true
		}
		if !providerhealth.WasRouteRejected(f.Outbox, route) {
			return false // For example, the item got an assignee with a channel just after its namespace's was rejected.
		}
	}
	return false
}

// listOwnRoutes returns the routes that are tried before the provider's default recipient, in that order.
func listOwnRoutes(f Facts) []apiutil.Route {
	var routes []apiutil.Route
	routing := routingOf(f)
	for route := preferredRoute(f); !route.IsDefault(); route = routing.Fallback(f.Outbox.Namespace, route) {
		routes = append(routes, route)
	}
	return routes
}

func routingOf(f Facts) apiutil.Routing {
	if f.Provider == nil {
		return apiutil.Routing{}
	}
	return apiutil.RoutingOf(f.Provider)
}

// preferredRoute returns where a notification should go, regardless of earlier attempts. That is usually the route for the
// item's current assignee. The namespace is that of the outbox, which no user can change.
func preferredRoute(f Facts) apiutil.Route {
	stored := routingOf(f).RouteTo(f.Outbox.Namespace, f.Outbox.Spec.Payload.Recipient)
	if f.Item == nil || f.Provider == nil {
		return stored // The current recipient cannot be looked up.
	}
	if !intent.IsFollowUp(f.Outbox.Spec.Transition) {
		return routingOf(f).FindRoute(f.Outbox.Namespace, f.Item.Spec.Assignee)
	}
	// A follow-up takes the route of the notification that it updates, even if the provider has changed. Its payload has only
	// the target of that route, and not even that if the outbox had expired.
	for _, notification := range slices.Backward(intent.ReferencedBy(f.Item.Status.Notifications, FindIntent(f))) {
		earlier := findOutboxOf(f, notification)
		if earlier != nil && apiutil.MayHaveArrived(earlier) && DeliveredTo(earlier) == f.Outbox.Spec.Payload.Recipient {
			return DeliveredRoute(earlier)
		}
	}
	return stored
}

// SkipsProbe reports whether an outbox need not wait for a probe once a pause has expired, because the pause concerns only the
// default recipient and the outbox is meant for another. pause may be nil.
func SkipsProbe(f Facts, pause *v1alpha1.ProviderPause) bool {
	if f.Provider == nil || !providerhealth.IsForDefaultRecipient(pause) {
		return false
	}
	return !HasPartialDelivery(&f.Outbox.Status) && apiutil.HasOwnDestination(f.Provider, preferredRoute(f).Target())
}

// IsExemptFrom reports whether an outbox is sent despite a pause, which may be nil. An outbox whose own routes were all rejected
// may need the default recipient, so it waits.
func IsExemptFrom(f Facts, pause *v1alpha1.ProviderPause) bool {
	if !SkipsProbe(f, pause) {
		return false
	}
	return slices.ContainsFunc(listOwnRoutes(f), func(route apiutil.Route) bool {
		return apiutil.HasOwnDestination(f.Provider, route.Target()) && !providerhealth.WasRouteRejected(f.Outbox, route)
	})
}

// ApplicablePause returns the provider's pause, or nil if there is none or the outbox is exempt from it.
func ApplicablePause(f Facts) *v1alpha1.ProviderPause {
	if IsExemptFrom(f, f.Pause) {
		return nil
	}
	return f.Pause
}

// DeliveredRoute returns the route of the latest attempt that may have arrived. It returns the zero value for the provider's
// default recipient, and also if every attempt was rejected.
func DeliveredRoute(ob *v1alpha1.NotificationOutbox) apiutil.Route {
	for _, attempt := range slices.Backward(ob.Status.History) {
		if attempt.Outcome != v1alpha1.OutcomeRejected {
			return apiutil.RouteOf(&attempt)
		}
	}
	return apiutil.Route{}
}

// DeliveredTo returns the target of DeliveredRoute.
func DeliveredTo(ob *v1alpha1.NotificationOutbox) v1alpha1.Recipient {
	return DeliveredRoute(ob).Target()
}

// RerouteRejection turns the permanent rejection of one route, such as an archived channel, into a retry to its fallback.
// Neither the notification nor the provider is at fault in that case. Any other result is returned unchanged.
func RerouteRejection(res outcome.Result, route apiutil.Route, f Facts) outcome.Result {
	if !res.IsRecipientSpecific {
		return res
	}
	if res.Class != outcome.Rejected {
		return res // The recipient may have been notified.
	}
	if res.Follow == outcome.FollowRetry {
		return res // The rejection is temporary, so the same recipient is tried again.
	}

	subject, setting := describeRoute(route, f)
	fallback, _ := describeRoute(routingOf(f).Fallback(f.Outbox.Namespace, route), f)
	res.Follow = outcome.FollowRetry
	res.Reason = outcome.ReasonRecipientRefused
	res.Message = subject + " was rejected, so " + fallback + " is notified instead. Check " + setting +
		" and the receiver's settings: " + res.Message
	return res
}

// describeRoute returns a route as the subject of a sentence, and the setting that it came from, so that the user can fix it.
func describeRoute(route apiutil.Route, f Facts) (subject, setting string) {
	if route.IsDefault() {
		return "the default recipient", "the provider " + f.Provider.Name
	}
	subject = string(route.Target())
	if route.NamespaceRecipient != "" {
		subject += ", the recipient for namespace " + f.Outbox.Namespace + ","
		return subject, "spec.namespaceRecipients of the provider " + f.Provider.Name
	}
	setting = "spec.recipients of the provider " + f.Provider.Name
	if f.Item == nil {
		return subject, setting
	}
	switch assignee := f.Item.Spec.Assignee; route.Recipient {
	case routingOf(f).FindEntry(assignee):
		subject += ", the recipient for assignee " + strconv.Quote(assignee) + ","
	case routingOf(f).FindRecipient(assignee):
		setting = "the assignee of the item " + f.Item.Name // The assignee is an email address.
	}
	return subject, setting
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"cmp"
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// The actions of this package's Events.
const (
	actionDispatch = "Dispatch"
	actionDecide   = "Decide"
)

// reportOutcome reports a recorded outcome in the log and the metrics, and with an Event if the outbox has finished.
func (r *Reconciler) reportOutcome(j *job, ob *v1alpha1.NotificationOutbox, res outcome.Result) {
	r.log(j).Info("Recorded outcome of attempt", "attempt", j.start.Number, "outcome", res.Class, "reason", res.Reason,
		"httpStatus", res.HTTPStatus, "phase", ob.Status.Phase, "guarantee", ob.Status.Guarantee, "provider", j.provider.Name)
	metrics.RecordAttempt(ob.Namespace, ob.Spec.ProviderName, string(res.Class), res.Reason)
	if res.Class == outcome.Accepted && ob.Status.SentTime != nil {
		if at, known := outbox.TransitionTime(ob); known {
			metrics.ObserveTransitionToSent(ob.Namespace, ob.Spec.ProviderName, ob.Status.SentTime.Sub(at))
		}
	}
	isCrossNamespaceFailure := j.provider.Namespace != ob.Namespace && res.Class != outcome.Accepted
	concernsOwner := isCrossNamespaceFailure || outcome.IsPartial(res.Reason) || res.Reason == outcome.ReasonGroupRefused
	isNew := !isRepeatedReason(ob.Status.History) || apiutil.IsFinished(&ob.Status)
	switch {
	case res.Reason == outcome.ReasonQuotaExceeded: // The Event names no outbox, so that the probes form one series.
		r.Events.Eventf(j.provider, nil, corev1.EventTypeWarning, res.Reason, actionDispatch, "%s", providerhealth.DescribeQuota(res))
	case concernsOwner && isNew, res.Reason == outcome.ReasonRecipientRefused:
		// An outbox in another namespace omits the receiver's response, and a bad address must be
		// corrected in the provider's spec.
		r.Events.Eventf(j.provider, ob, corev1.EventTypeWarning, res.Reason, actionDispatch, "%s", res.Message)
	}
	isUpdate := j.message.Thread != "" && !j.message.IsFollowUp
	if res.IsComplete() && isUpdate && providertypes.HasSilentUpdates(j.provider) {
		r.Events.Eventf(j.provider, nil, corev1.EventTypeWarning, v1alpha1.ConditionUpdatesSilent, actionDispatch,
			"%s", providertypes.SilentUpdatesWarning)
	}
	if outbox.BeginsDayOfFailures(&ob.Status) { // The item reports NotDelivered only once, and Events expire.
		r.Events.Eventf(ob, relatedObject(j.item), corev1.EventTypeWarning, "StillFailing", actionDispatch,
			"Delivery to %s has been failing since %s (attempts: %d): %s", ob.Spec.ProviderName,
			ob.Status.RetryStartTime.UTC().Format(time.RFC3339), ob.Status.Attempts, apiutil.DeliveredCondition(&ob.Status).Message)
	}
	r.reportFinished(ob, j.item)
}

// isRepeatedReason reports whether the last two attempts ended for the same reason.
func isRepeatedReason(history []v1alpha1.Attempt) bool {
	last := len(history) - 1
	return last > 0 && history[last-1].Reason == history[last].Reason
}

// reportFinished reports that an outbox has finished. It does nothing if it has not.
func (r *Reconciler) reportFinished(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem) {
	if apiutil.IsFinished(&ob.Status) {
		metrics.RecordFinished(ob.Namespace, ob.Spec.ProviderName, string(ob.Status.Phase))
		r.emitFinished(ob, item)
	}
}

// relatedObject returns the related object of an Event on an outbox, avoiding a typed nil.
func relatedObject(item *v1alpha1.WorkItem) runtime.Object {
	if item == nil {
		return nil
	}
	return item
}

// emitFinished emits the Event for a finished outbox. It is a Warning if a user may have to act.
func (r *Reconciler) emitFinished(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem) {
	kind := corev1.EventTypeNormal
	if ob.Status.Phase == v1alpha1.OutboxDeadLettered || ob.Status.Phase == v1alpha1.OutboxHeld {
		kind = corev1.EventTypeWarning
	}
	delivered := apiutil.DeliveredCondition(&ob.Status)
	r.Events.Eventf(ob, relatedObject(item), kind, string(ob.Status.Phase), actionDispatch,
		"%s (provider: %s, attempts: %d, reason: %s): %s",
		ob.Status.Phase, ob.Spec.ProviderName, ob.Status.Attempts, delivered.Reason, delivered.Message)
}

// reportWaiting reports a status write of an outbox that waits.
func (r *Reconciler) reportWaiting(ctx context.Context, f outbox.Facts, d outbox.Decision) {
	reason := string(d.Cause)
	if d.Cause.IsBlocking() {
		logf.FromContext(ctx).Info("NotificationOutbox is blocked", "reason", reason)
	}
	if outbox.IsDeletionResolve(f.Outbox) && d.Cause.Names().Unresolved != "" { // No item is left to report it.
		r.Events.Eventf(f.Outbox, nil, corev1.EventTypeWarning, v1alpha1.ConditionIncidentUnresolved, actionDispatch,
			"The incident or ticket of the deleted WorkItem %s stays open: %s", f.Outbox.Spec.WorkItemRef.Name, d.Message)
	}
	switch reason {
	case v1alpha1.ReasonWaitingForRateLimit: // The Event names no outbox, so that a backlog forms one series.
		limit := f.Provider.Spec.RateLimit // Only a provider with a limit causes this reason.
		remedy := "increase spec.rateLimit if the receiver allows more"
		if apiutil.TraitsOf(f.Provider.Spec.Type).CanGroup && f.Provider.Spec.Grouping == nil {
			remedy += ", or set spec.grouping to send fewer messages"
		}
		r.Events.Eventf(f.Provider, nil, corev1.EventTypeNormal, reason, actionDispatch,
			"Notifications are delayed by the rate limit of %d requests per %s; %s", limit.Requests, limit.Period.Duration, remedy)
	case v1alpha1.ReasonSpecInvalid:
		r.Events.Eventf(f.Provider, nil, corev1.EventTypeWarning, reason, actionDispatch, "Notifications are blocked: %s", d.Message)
	case v1alpha1.ReasonResolvingAfterDeletion:
		logf.FromContext(ctx).Info("Activated dormant NotificationOutbox because its WorkItem was deleted",
			"incidentKey", f.ResolvedIncident)
	case v1alpha1.ReasonWaitingForOrder:
		r.Events.Eventf(f.Outbox, relatedObject(f.Item), corev1.EventTypeNormal, reason, actionDispatch, "%s", d.Message)
	case v1alpha1.ReasonClaimRefused:
		r.Events.Eventf(f.Outbox, relatedObject(f.Item), corev1.EventTypeWarning, reason, actionDispatch, "%s", d.Message)
		if f.Item != nil {
			r.Events.Eventf(f.Item, f.Outbox, corev1.EventTypeWarning, reason, actionDispatch,
				"Cannot notify %s: %s", f.Outbox.Spec.ProviderName, d.Message)
		}
	case v1alpha1.ReasonNotRequested:
		r.Events.Eventf(f.Outbox, relatedObject(f.Item), corev1.EventTypeWarning, reason, actionDispatch, "%s", d.Message)
		if f.Item != nil {
			r.Events.Eventf(f.Item, f.Outbox, corev1.EventTypeWarning, reason, actionDispatch,
				"NotificationOutbox %s references this WorkItem but is ignored: %s", f.Outbox.Name, d.Message)
		}
	}
}

// emitLateResult reports an outcome that arrived after another holder had taken over.
func (r *Reconciler) emitLateResult(ob *v1alpha1.NotificationOutbox, j *job, res outcome.Result) {
	r.Events.Eventf(ob, relatedObject(j.item), corev1.EventTypeNormal, "LateResult", actionDispatch,
		"Attempt %d finished as %s (%s) after another replica took over the outbox; the result was discarded",
		j.start.Number, res.Class, res.Reason)
}

// emitDecision reports a manual decision that was applied.
func (r *Reconciler) emitDecision(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem, decision v1alpha1.Decision) {
	r.Events.Eventf(ob, relatedObject(item), corev1.EventTypeNormal, string(decision.Action), actionDecide,
		"%s by %s: %s", decision.Action, decision.By, decision.Reason)
}

// emitDecisionRejected reports a manual decision that is invalid.
func (r *Reconciler) emitDecisionRejected(ob *v1alpha1.NotificationOutbox, decision v1alpha1.Decision, why string) {
	r.Events.Eventf(ob, nil, corev1.EventTypeWarning, "DecisionRefused", actionDecide,
		"Decision %q by %s was rejected: %s", decision.Action, decision.By, why)
}

// NewOutboxCollector counts the outboxes that a cache shows, by provider and phase.
func NewOutboxCollector(reader client.Reader) metrics.OutboxCollector {
	return metrics.OutboxCollector{Count: func() map[metrics.OutboxLabels]int {
		ctx, cancel := context.WithTimeout(context.Background(), metrics.ScrapeTimeout)
		defer cancel()
		outboxes, err := kube.ListOutboxes(ctx, reader)
		if err != nil {
			return nil
		}
		counts := map[metrics.OutboxLabels]int{}
		for _, ob := range outboxes {
			if outbox.IsDormant(ob) {
				continue
			}
			phase := cmp.Or(ob.Status.Phase, v1alpha1.OutboxPending)
			counts[metrics.OutboxLabels{Namespace: ob.Namespace, Provider: ob.Spec.ProviderName, Phase: string(phase)}]++
		}
		return counts
	}}
}

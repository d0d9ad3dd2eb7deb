// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

const (
	// debounceDelay batches object results before the source's status is recomputed.
	debounceDelay = time.Second
	// minStatusInterval is the minimum time between status writes with the same spec and Ready reason.
	minStatusInterval = 5 * time.Second
)

// problemConditions are present only while they are True.
var problemConditions = []string{
	v1alpha1.ConditionObjectsFailed,
	v1alpha1.ConditionLimitReached,
	v1alpha1.ConditionItemsOutdated,
	v1alpha1.ConditionNamespacesNotFound,
	v1alpha1.ConditionCertificatesReplaced,
	v1alpha1.ConditionExpiryHidden,
	v1alpha1.ConditionDuplicate,
	v1alpha1.ConditionSeriesMissing,
}

// updateStatus writes the status of a source if it has changed, at a limited rate.
func (r *Reconciler) updateStatus(ctx context.Context, src *v1alpha1.WorkItemSource, state *sourceState) (ctrl.Result, error) {
	items, err := r.listCachedItems(ctx, src.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	now := r.Clock.Now()
	sum := state.summarizeResults(items)
	for _, request := range sum.retryable {
		r.queue.Add(ctrl.Request{NamespacedName: request})
	}
	failure := state.watchFailure()
	if grace := failure.reportTime.Sub(now); grace > 0 {
		return ctrl.Result{RequeueAfter: grace}, nil // Neither success nor failure is certain yet.
	}
	ready := state.computeReadiness(&sum, failure)
	if ready.reason == v1alpha1.ReasonKindNotInstalled {
		ready = applyOptionalResource(src, ready)
	}
	if ready.reason != v1alpha1.ReasonReadingObjects {
		state.isInitialized = true
	}
	hasNewReason := ready.reason != findReason(src, v1alpha1.ConditionReady)
	isRestart := !state.isInitialized && src.Status.ObservedGeneration == src.Generation
	if isRestart && hasNewReason {
		return ctrl.Result{}, nil // Keep the result of the previous process until this one has its own.
	}
	updated := src.DeepCopy()
	setReadiness(updated, ready, now)
	if state.hasStarted() {
		updated.Status.ObservedSelectors = state.rules.SelectorHash()
	}
	if state.hasStarted() && sum.pending == 0 {
		setSummary(updated, &sum, now)
	}
	if ready.reason == v1alpha1.ReasonReconciled {
		sum.classProblem = r.findClassProblem(ctx, src, sum.namespaces)
	}
	setDegraded(updated, ready, &sum, now)
	r.messages.KeepRewordings(src.UID, src.Status.Conditions, updated.Status.Conditions)
	if equality.Semantic.DeepEqual(updated.Status, src.Status) {
		return ctrl.Result{}, nil
	}
	interval := minStatusInterval
	if hasNewReason {
		interval = debounceDelay
	}
	if wait := state.lastStatusWrite.Add(interval).Sub(now); wait > 0 {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	err = r.Client.Status().Update(ctx, updated)
	if apierrors.IsConflict(err) {
		metrics.RecordConflict(v1alpha1.KindWorkItemSource)
		return ctrl.Result{RequeueAfter: staleCacheDelay}, nil
	}
	if err != nil {
		r.rejectedWrites.Report(r.Events, src, err)
		return ctrl.Result{}, kube.IgnoreObjectNotFound(err)
	}
	state.lastStatusWrite = now
	r.messages.RecordWrite(src.UID, src.Status.Conditions, updated.Status.Conditions)
	r.warnAboutNewProblems(src, updated)
	return ctrl.Result{}, nil
}

// warnAboutNewProblems emits a Warning for each problem that a status write has added. A kind that was never
// installed is not a problem, because users apply all presets at once.
func (r *Reconciler) warnAboutNewProblems(before, after *v1alpha1.WorkItemSource) {
	skip := map[string]bool{
		v1alpha1.ReasonReconciled:       true,
		v1alpha1.ReasonSuspended:        true,
		v1alpha1.ReasonReadingObjects:   true,
		v1alpha1.ReasonKindNotInstalled: after.Status.Objects == 0,
	}
	for _, c := range before.Status.Conditions {
		skip[c.Reason] = true
	}
	for _, c := range after.Status.Conditions {
		if !skip[c.Reason] {
			skip[c.Reason] = true
			r.Events.Eventf(after, nil, corev1.EventTypeWarning, c.Reason, actionReconcile, "%s", c.Message)
		}
	}
}

// readiness is the Ready condition of a source.
type readiness struct {
	// companion is the condition that is True while Ready is False: Reconciling or Stalled. It is noCompanion if the source is ready.
	companion       string
	reason, message string
}

const noCompanion = ""

// computeReadiness returns the Ready condition. If several cases apply, the first is reported.
func (st *sourceState) computeReadiness(sum *summary, failure watchFailure) readiness {
	const (
		stalled     = v1alpha1.ConditionStalled
		reconciling = v1alpha1.ConditionReconciling
	)
	reconciled := func(message string) readiness { return readiness{noCompanion, v1alpha1.ReasonReconciled, message} }
	switch {
	case st.compileError != nil:
		return readiness{stalled, v1alpha1.ReasonExpressionInvalid, st.compileError.Error()}
	case st.source.Spec.Suspend:
		return readiness{noCompanion, v1alpha1.ReasonSuspended, "spec.suspend is set: no items are created or updated"}
	case st.isSecretDataDenied:
		return readiness{stalled, v1alpha1.ReasonSecretDataNotAllowed, "spec.certificates is set, " +
			"but the planner may not read the data of Secrets, so no items are created or updated; " +
			"start it with --read-tls-secrets (Helm value planner.readTLSSecrets)"}
	case st.lacksPrometheus:
		return readiness{stalled, v1alpha1.ReasonPrometheusNotConfigured, "spec.prometheus is set, but the planner has no server, " +
			"so no items are created or updated; start it with --prometheus-url (Helm value planner.prometheus.url)"}
	case failure.isStalled:
		return readiness{stalled, failure.reason, failure.message}
	case failure.reason != "":
		return readiness{reconciling, failure.reason, failure.message}
	case st.hasSelectorTypo:
		return readiness{stalled, v1alpha1.ReasonNothingSelected, "no object matches since the edit, so spec.selector, " +
			"spec.namespaceSelector or spec.certificates may have a typo. The items keep notifying, and none is created or updated " +
			`until you fix it; to withdraw the items, set spec.dueTimeExpression to "null"`}
	case st.editError != nil:
		return readiness{stalled, v1alpha1.ReasonDateFieldMissing, fmt.Sprintf(
			"spec.dueTimeExpression may have a typo: it returns %v. No items are created or updated until you fix it; "+
				"to withdraw the items, return null or use optional syntax (.?)", st.editError)}
	case !st.hasStarted():
		return readiness{reconciling, v1alpha1.ReasonReadingObjects, "listing the objects"}
	case sum.pending > 0:
		return readiness{reconciling, v1alpha1.ReasonReadingObjects, fmt.Sprintf("%d objects are not reconciled yet", sum.pending)}
	case len(sum.failed) > 0 && sum.withItem == 0:
		return readiness{stalled, v1alpha1.ReasonObjectsFailed, "no object has an up-to-date item; failed for " + sum.describeFailures()}
	case len(sum.missingNamespaces) > 0:
		return readiness{reconciling, v1alpha1.ConditionNamespacesNotFound, sum.describeMissingNamespaces()}
	case sum.countFailures() > 0:
		// One tenant's bad object must not fail the health check of a cluster-wide source.
		return reconciled(fmt.Sprintf("%d of %d objects failed; see the other conditions", sum.countFailures(), sum.objects))
	case sum.objects == 0 && st.objects[0].secretType != "":
		return reconciled("no Secrets of the type " + st.objects[0].secretType + " are selected")
	case sum.objects == 0:
		return reconciled("no objects are selected")
	case sum.withItem == 0:
		return reconciled("the selected objects have " + cmp.Or(sum.missingField, "no date"))
	}
	return reconciled("every selected object with a date has an item")
}

// applyOptionalResource returns the readiness of a source whose kind is not installed. It is Ready if its resource is
// optional and has not disappeared while it had objects. The objects of a newly installed kind are counted before its
// watch has proved stable, which is not such a loss.
func applyOptionalResource(src *v1alpha1.WorkItemSource, ready readiness) readiness {
	optional, isSet := src.Annotations[v1alpha1.AnnotationOptionalResource]
	if !isSet {
		return ready
	}
	if optional != formatResource(src) {
		ready.message += "; the annotation " + v1alpha1.AnnotationOptionalResource + " differs from spec.resource, which is " +
			formatResource(src)
		return ready
	}
	wasWaiting := meta.IsStatusConditionTrue(src.Status.Conditions, v1alpha1.ConditionReady) &&
		findReason(src, v1alpha1.ConditionReady) == v1alpha1.ReasonKindNotInstalled
	if src.Status.Objects == 0 || wasWaiting {
		ready.companion = noCompanion
	}
	return ready
}

// formatResource returns a source's resource as RESOURCE.GROUP, which is the name of its CRD.
func formatResource(src *v1alpha1.WorkItemSource) string {
	return schema.GroupResource{Group: src.Spec.Resource.Group, Resource: src.Spec.Resource.Resource}.String()
}

func setReadiness(src *v1alpha1.WorkItemSource, ready readiness, now time.Time) {
	src.Status.ObservedGeneration = src.Generation
	status := metav1.ConditionTrue
	if ready.companion != noCompanion {
		status = metav1.ConditionFalse
	}
	setCondition(src, metav1.Condition{Type: v1alpha1.ConditionReady, Status: status, Reason: ready.reason, Message: ready.message}, now)
	for _, kind := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if kind == ready.companion {
			setCondition(src, metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: ready.reason, Message: ready.message}, now)
		} else {
			meta.RemoveStatusCondition(&src.Status.Conditions, kind)
		}
	}
}

func setSummary(src *v1alpha1.WorkItemSource, sum *summary, now time.Time) {
	st := &src.Status
	st.Objects = sum.objects
	st.Undated = sum.undated
	st.OpenItems = sum.openItems
	st.Failed = sum.countFailures()
	st.OutdatedItems = int32(len(sum.outdated))      //nolint:gosec // No cluster has that many items.
	st.MissingSeries = int32(len(sum.missingSeries)) //nolint:gosec // No cluster has that many items.
	problems := sum.describeProblems(src)
	for _, kind := range problemConditions {
		if message, ok := problems[kind]; ok {
			setCondition(src, metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: kind, Message: message}, now)
		} else {
			meta.RemoveStatusCondition(&st.Conditions, kind)
		}
	}
}

func setCondition(src *v1alpha1.WorkItemSource, c metav1.Condition, now time.Time) {
	c.Message = apiutil.ShortenBytes(c.Message, maxMessageBytes+len("…"))
	c.ObservedGeneration = src.Generation
	c.LastTransitionTime = *apiutil.Timestamp(now)
	meta.SetStatusCondition(&src.Status.Conditions, c)
}

func findReason(src *v1alpha1.WorkItemSource, kind string) string {
	if c := meta.FindStatusCondition(src.Status.Conditions, kind); c != nil {
		return c.Reason
	}
	return ""
}

// maxMessageBytes limits condition messages to a readable length. The API server accepts more.
const maxMessageBytes = 2048

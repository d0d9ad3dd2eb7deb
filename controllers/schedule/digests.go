// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=workitems,verbs=patch

// expandEntry returns the entries that an element of spec.each stands for. ok is false if they cannot be determined now.
func (p *reconciliation) expandEntry(
	ctx context.Context, entry v1alpha1.ScheduledFor, due time.Time,
) (entries []v1alpha1.ScheduledFor, ok bool) {
	if entry.Name != v1alpha1.EntryWildcard || p.schedule.Spec.Digest == nil {
		return []v1alpha1.ScheduledFor{entry}, true
	}
	// The placeholder is never created. It carries the rejection and the backoff of the wildcard as a whole.
	placeholder := recurrence.NewItem(p.schedule, entry, due)
	canCreate := p.prepareCreation(ctx, placeholder)
	if !canCreate {
		return nil, false
	}
	const maxAssignees = 1000
	entries = p.snapshot.query.ListOtherAssignees(p.snapshot.work, p.now)
	if len(entries) > maxAssignees {
		err := fmt.Errorf("more than %d assignees have items; divide them with digest.selector", maxAssignees)
		p.recordRejection(placeholder, "be created", err)
		return nil, false
	}
	return entries, true
}

// warnIfUncovered emits an Event if the new digests leave out some assignees. It is not a condition, because that may be intended.
func (p *reconciliation) warnIfUncovered() {
	if p.snapshot == nil {
		return
	}
	if warning := p.snapshot.query.CheckCoverage(p.snapshot.work, p.now); warning != "" {
		p.Events.Eventf(p.schedule, nil, corev1.EventTypeWarning, reasonAssigneesOmitted, actionCreateItems,
			"%s", apiutil.Capitalize(warning))
	}
}

// finishDigests completes the digests that were sent, and cancels unsent ones that a later digest has replaced.
func (p *reconciliation) finishDigests(ctx context.Context) error {
	for name, state := range recurrence.ClassifyDigests(p.items) {
		var err error
		switch state {
		case recurrence.DigestSent:
			_, err = p.patchDigest(ctx, name, "be completed", func(item *v1alpha1.WorkItem) {
				deadline.Complete(item, deadline.CurrentDueTime(item), deadline.Author{Note: "The digest was sent.", Time: p.now})
			})
		case recurrence.DigestReplaced:
			err = p.cancelDigest(ctx, name)
		case recurrence.DigestFailed:
			p.failedDigests = append(p.failedDigests, name)
		case recurrence.DigestWaiting:
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *reconciliation) cancelDigest(ctx context.Context, name string) error {
	cancel := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }
	isPatched, err := p.patchDigest(ctx, name, "be cancelled", cancel)
	if isPatched {
		p.Events.Eventf(p.schedule, p.items[name], corev1.EventTypeWarning, reasonDigestReplaced, actionFollow,
			"Cancelled the digest %s because it was not sent to every provider before the next one was due", name)
	}
	return err
}

// patchDigest changes a digest, unless it has changed since it was read: it may have gained a notification.
func (p *reconciliation) patchDigest(ctx context.Context, name, action string, edit func(*v1alpha1.WorkItem)) (isPatched bool, err error) {
	after := p.items[name].DeepCopy()
	edit(after)
	isPatched, err = p.patchItem(ctx, after, action)
	if isPatched {
		logf.FromContext(ctx).Info("Finished digest", "workItem", klog.KObj(after), "state", after.Spec.State)
	}
	return isPatched, err
}

// findDigestProblem returns the reason and message for what keeps the schedule's digests from being sent, if anything.
func (p *reconciliation) findDigestProblem() (reason, message string) {
	namespace := p.schedule.Namespace
	if p.isDigestDenied() {
		return v1alpha1.ReasonDigestNotAllowed,
			"no digest is created, because schedules in this namespace cannot select other namespaces: " +
				"remove spec.digest.namespaceSelector, or ask an administrator to add " + namespace +
				" to the planner's --digest-namespaces (Helm value planner.digestNamespaces)"
	}
	if p.schedule.Spec.Digest != nil && len(p.schedule.Spec.Template.Spec.Notify) == 0 {
		return v1alpha1.ReasonNobodyToNotify, "digests are created but not sent: add a provider to spec.template.spec.notify"
	}
	if len(p.failedDigests) > 0 {
		name := slices.Min(p.failedDigests)
		return v1alpha1.ReasonDigestNotSent, "the digest " + name + " was not sent to every provider; " +
			"for the cause and the remedy, run " + apiutil.PluginCommand(namespace, "explain "+name)
	}
	return "", ""
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// +kubebuilder:rbac:groups=workitem.dev,resources=notificationproviders,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch

const (
	// indexProviderName indexes schedules by the providers that their template references or inherits.
	indexProviderName = "spec.template.spec.notify.providerName"
	// providerCheckDelay is the wait after a schedule's creation or a failed lookup. A schedule and its provider are often
	// applied together, in either order.
	providerCheckDelay = 5 * time.Second
	// maxReportedProviders keeps the message within the size limit of a condition.
	maxReportedProviders = 16
)

func providerIndexValues(obj client.Object) []string {
	return sharing.IndexValues(recurrence.ProviderNames(obj.(*v1alpha1.WorkItemSchedule)))
}

func newScheduleList() client.ObjectList { return &v1alpha1.WorkItemScheduleList{} }

// checkProviders computes the message of ProviderMissing. If that is not possible yet, the stored message stays, and the
// reconcile continues, because the status must record the items that were created.
func (p *reconciliation) checkProviders(ctx context.Context) error {
	if !p.hasNextItems() {
		return nil
	}
	if stored := meta.FindStatusCondition(p.schedule.Status.Conditions, v1alpha1.ConditionProviderMissing); stored != nil {
		p.missingProviders = stored.Message
	}
	message, err := p.describeMissingProviders(ctx)
	if err != nil {
		logf.FromContext(ctx).V(1).Info("Cannot look up the providers of WorkItemSchedule yet", "err", err)
		p.requeueBy(p.now.Add(providerCheckDelay))
		return nil
	}
	isJustCreated := p.now.Sub(p.schedule.CreationTimestamp.Time).Abs() < providerCheckDelay
	if message != "" && isJustCreated {
		p.requeueBy(p.schedule.CreationTimestamp.Add(providerCheckDelay))
		return nil
	}
	p.missingProviders = message
	return nil
}

// describeMissingProviders names the next items' providers that do not exist or are not shared, or returns "" if there are none.
func (p *reconciliation) describeMissingProviders(ctx context.Context) (string, error) {
	namespace := p.schedule.Namespace
	var missing []string
	for _, name := range recurrence.ProviderNames(p.withInherited(p.schedule)) {
		provider, err := p.Providers.Find(ctx, namespace, name)
		if err != nil {
			return "", err
		}
		if provider == nil {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 {
		return "", nil
	}
	missing = missing[:min(len(missing), maxReportedProviders)]
	message := "NotificationProvider " + strings.Join(missing, ", ") + " not found; " +
		"create it before the next item is due, or fix the provider name in spec.template"
	if p.inherited != nil {
		message += " or in the WorkItemClass " + p.inherited.ClassName
	}
	return message + conditions.SharingHint(namespace, false, missing...), nil
}

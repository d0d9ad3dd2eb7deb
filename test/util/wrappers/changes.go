// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package wrappers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// ItemChange modifies a WorkItem. Each change function in this file sets one aspect of an object. Use them for drafts,
// in test tables, and to update existing objects.
type ItemChange = func(item *v1alpha1.WorkItem)

// ProviderChange modifies a NotificationProvider.
type ProviderChange = func(p *v1alpha1.NotificationProvider)

// DraftWorkItem returns a WorkItem as a user would submit it to a real API server: with a title and the given changes.
// The API server sets the defaults and the metadata.
func DraftWorkItem(name, namespace string, changes ...ItemChange) *v1alpha1.WorkItem {
	item := &v1alpha1.WorkItem{Namespace: namespace, Name: name}
	item.Spec.Title = "Do " + name
	for _, change := range changes {
		change(item)
	}
	return item
}

// DraftProvider returns a webhook provider as a user would submit it to a real API server.
func DraftProvider(name, namespace, url string, changes ...ProviderChange) *v1alpha1.NotificationProvider {
	p := &v1alpha1.NotificationProvider{Namespace: namespace, Name: name}
	p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderWebhook, &v1alpha1.WebhookProvider{URL: url}
	for _, change := range changes {
		change(p)
	}
	return p
}

// DueTime rounds t up to whole seconds, the precision that the API server stores.
func DueTime(t time.Time) *metav1.Time {
	return &metav1.Time{Time: t.Add(time.Second - time.Nanosecond).UTC().Truncate(time.Second)}
}

// Due sets spec.dueTime to the DueTime of t.
func Due(t time.Time) ItemChange {
	return func(item *v1alpha1.WorkItem) { item.Spec.DueTime = DueTime(t) }
}

// DueIn sets spec.dueTime relative to now.
func DueIn(d time.Duration) ItemChange { return Due(time.Now().Add(d)) }

// Digest marks an item as a digest, as the planner does.
func Digest(item *v1alpha1.WorkItem) {
	metav1.SetMetaDataLabel(&item.ObjectMeta, v1alpha1.LabelDigest, "true")
	metav1.SetMetaDataAnnotation(&item.ObjectMeta, v1alpha1.AnnotationDigestTime, "2026-12-01T09:00:00Z")
}

// Notify sets spec.notify.
func Notify(providers ...string) ItemChange {
	return func(item *v1alpha1.WorkItem) { item.Spec.Notify = Targets(providers) }
}

// Escalate adds a step to spec.escalations.
func Escalate(after time.Duration, providers ...string) ItemChange {
	return func(item *v1alpha1.WorkItem) {
		item.Spec.Escalations = append(item.Spec.Escalations, v1alpha1.EscalationStep{
			After: v1alpha1.Duration{Duration: after}, Notify: Targets(providers),
		})
	}
}

// KeyedIdempotency sets the idempotency mode to Keyed with the given dialect.
func KeyedIdempotency(dialect v1alpha1.IdempotencyDialect) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Idempotency.Mode, p.Spec.Idempotency.Dialect = v1alpha1.IdempotencyKeyed, dialect
	}
}

// HoldAmbiguous sets spec.onAmbiguous to Hold.
func HoldAmbiguous(p *v1alpha1.NotificationProvider) { p.Spec.OnAmbiguous = v1alpha1.AmbiguousHold }

// Suspended sets spec.suspend.
func Suspended(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = true }

// Quiet sets spec.quiet to the same time on each day, in UTC.
func Quiet(from, to string) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Quiet = &v1alpha1.QuietHours{TimeZone: "UTC", Weekly: []v1alpha1.QuietTime{{From: from, To: to}}}
	}
}

// Timeout sets spec.timeout.
func Timeout(d time.Duration) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) { p.Spec.Timeout = toDuration(d) }
}

// LeaseDuration sets spec.leaseDuration.
func LeaseDuration(d time.Duration) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) { p.Spec.LeaseDuration = toDuration(d) }
}

// Retry sets spec.retry.
func Retry(deadline, initial, longest time.Duration) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Retry = v1alpha1.RetryPolicy{Deadline: toDuration(deadline), InitialBackoff: toDuration(initial), MaxBackoff: toDuration(longest)}
	}
}

// MaxInFlight sets spec.maxInFlight.
func MaxInFlight(n int32) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) { p.Spec.MaxInFlight = n }
}

// SignedWith names the Secret with the signing keys.
func SignedWith(secret, key string) ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.SigningSecretRef = &v1alpha1.SecretKeyReference{Name: secret, Key: key}
	}
}

// Complete completes an item for its current due time.
func Complete(author deadline.Author) ItemChange {
	return func(item *v1alpha1.WorkItem) { deadline.Complete(item, deadline.CurrentDueTime(item), author) }
}

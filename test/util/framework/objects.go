// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	// Lease is the leaseDuration of test providers. It outlasts the stalls of a busy machine. A test that needs a claim to
	// expire calls SkipClaim or ShortenClaims.
	Lease = time.Minute
	// MinLease is the shortest leaseDuration that validation accepts.
	MinLease = 5 * time.Second
)

// NewProvider returns a provider for the endpoint with the same name, with a long lease duration, a generous
// timeout and short backoffs. Without a gateway, one of the changes must set the URL.
func (e *Env) NewProvider(name string, changes ...wrappers.ProviderChange) *v1alpha1.NotificationProvider {
	url := ""
	if e.Gateway != nil {
		url = e.Gateway.URL("/" + name)
	}
	return wrappers.DraftProvider(name, e.Namespace, url, append([]wrappers.ProviderChange{
		wrappers.LeaseDuration(Lease), wrappers.Timeout(2 * time.Minute), wrappers.Retry(time.Hour, 100*time.Millisecond, time.Second),
	}, changes...)...)
}

// Provider creates a provider and its endpoint. If the provider's idempotency mode is Keyed, the endpoint deduplicates
// requests in the provider's dialect.
func (e *Env) Provider(name string, script deliverytest.Script, changes ...wrappers.ProviderChange) *deliverytest.Endpoint {
	e.T.Helper()
	p := e.NewProvider(name, changes...)
	dialect := deliverytest.None
	if p.Spec.Idempotency.Mode == v1alpha1.IdempotencyKeyed {
		dialect = deliverytest.Dialect(p.Spec.Idempotency.Dialect)
	}
	endpoint := e.Endpoint(name, dialect, script)
	e.Create(p)
	return endpoint
}

// NewItem returns a WorkItem that became due a minute ago and has no providers.
func (e *Env) NewItem(name string, changes ...wrappers.ItemChange) *v1alpha1.WorkItem {
	return wrappers.DraftWorkItem(name, e.Namespace, append([]wrappers.ItemChange{wrappers.DueIn(-time.Minute)}, changes...)...)
}

// Item creates the WorkItem that NewItem returns.
func (e *Env) Item(name string, changes ...wrappers.ItemChange) *v1alpha1.WorkItem {
	e.T.Helper()
	item := e.NewItem(name, changes...)
	e.Create(item)
	return item
}

// Create creates an object.
func (e *Env) Create(obj client.Object) {
	e.T.Helper()
	if err := e.Client.Create(e.T.Context(), obj); err != nil {
		e.T.Fatalf("creating %T %s: %v", obj, obj.GetName(), err)
	}
}

// Change updates the latest version of an object and retries on errors such as conflicts. It acts as a user, not as a
// controller.
func Change[T client.Object](e *Env, obj T, name string, change func(T)) T {
	e.T.Helper()
	e.Eventually("the change of "+name, Soon, func() error {
		if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, obj); err != nil {
			return err
		}
		change(obj)
		return e.Client.Update(e.T.Context(), obj)
	})
	return obj
}

// ChangeStatus changes the status of an object.
func ChangeStatus[T client.Object](e *Env, obj T, name string, change func(T)) {
	e.T.Helper()
	e.Eventually("the change of the status of "+name, Soon, func() error {
		if err := e.Client.Get(e.T.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, obj); err != nil {
			return err
		}
		change(obj)
		return e.Client.Status().Update(e.T.Context(), obj)
	})
}

// ChangeItem changes a WorkItem.
func (e *Env) ChangeItem(name string, change func(*v1alpha1.WorkItem)) {
	e.T.Helper()
	Change(e, &v1alpha1.WorkItem{}, name, change)
}

// ChangeProvider changes a NotificationProvider.
func (e *Env) ChangeProvider(name string, change func(*v1alpha1.NotificationProvider)) {
	e.T.Helper()
	Change(e, &v1alpha1.NotificationProvider{}, name, change)
}

// Decide sets the annotations of a manual decision on an outbox.
func (e *Env) Decide(outbox string, action v1alpha1.DecisionAction, reason, by string) {
	e.T.Helper()
	Change(e, &v1alpha1.NotificationOutbox{}, outbox, func(ob *v1alpha1.NotificationOutbox) {
		if ob.Annotations == nil {
			ob.Annotations = map[string]string{}
		}
		ob.Annotations[v1alpha1.AnnotationDecision] = string(action)
		ob.Annotations[v1alpha1.AnnotationDecisionReason] = reason
		ob.Annotations[v1alpha1.AnnotationDecisionBy] = by
	})
}

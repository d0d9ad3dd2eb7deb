// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package failuremap

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/google/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// suspendedRetry is the requeue delay while a provider is suspended.
const suspendedRetry = time.Second

var errSuspended = errors.New("the provider is suspended")

// notifier calls providers for the draft designs.
//
// It generates a random idempotency key for each call, as the client libraries of payment and mail services do by
// default. A key that is stable across attempts is one of the operator's mechanisms, which the drafts lack.
type notifier struct {
	reader client.Reader
	http   *http.Client
	agent  string
}

func newNotifier(reader client.Reader, identity string) notifier {
	return notifier{reader: reader, http: &http.Client{Transport: &http.Transport{}}, agent: identity}
}

// notify calls a provider once and returns nil for a 2xx response.
func (n notifier) notify(ctx context.Context, namespace, name, text string) error {
	provider := &v1alpha1.NotificationProvider{}
	if err := n.reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, provider); err != nil {
		return fmt.Errorf("getting provider %s: %w", name, err)
	}
	if provider.Spec.Suspend {
		return errSuspended
	}
	ctx, stop := context.WithTimeout(ctx, provider.Spec.Timeout.Duration)
	defer stop()
	body, err := json.Marshal(map[string]string{"text": text})
	if err != nil {
		return fmt.Errorf("encoding the body: %w", err)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, provider.Spec.Webhook.URL, bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("creating the request: %w", err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", n.agent)
	req.Header.Set("Idempotency-Key", strconv.Quote(uuid.NewString()))
	resp, err := n.http.Do(req)
	if err != nil {
		return fmt.Errorf("calling %s: %w", name, err)
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return fmt.Errorf("calling %s: status %d", name, resp.StatusCode)
	}
	return nil
}

// notifyAll notifies every provider in the item's spec.notify.
func (n notifier) notifyAll(ctx context.Context, item *v1alpha1.WorkItem) error {
	for _, target := range item.Spec.Notify {
		if err := n.notify(ctx, item.Namespace, target.ProviderName, item.Spec.Title+" is overdue"); err != nil {
			return err
		}
	}
	return nil
}

// isOpen reports whether an item may still become overdue.
func isOpen(item *v1alpha1.WorkItem) bool {
	return item.Spec.DueTime != nil && (item.Status.Phase == "" || item.Status.Phase == v1alpha1.PhaseOpen)
}

// isPending reports whether an outbox has yet to be sent.
func isPending(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.Phase == "" || ob.Status.Phase == v1alpha1.OutboxPending
}

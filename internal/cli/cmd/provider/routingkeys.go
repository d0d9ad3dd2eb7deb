// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// keepRoutingKeys appends the stored keys of a PagerDuty provider to the new one, and reports whether it added any. PagerDuty
// resolves an incident only with the key that triggered it, and an incident can outlast several rotations.
func keepRoutingKeys(ctx context.Context, c client.Reader, objects []client.Object) (bool, error) {
	secret, hasSecret := objects[0].(*corev1.Secret)
	p, isProvider := objects[len(objects)-1].(*v1alpha1.NotificationProvider)
	if !hasSecret || !isProvider || p.Spec.PagerDuty == nil {
		return false, nil
	}
	stored, err := readRoutingKeys(ctx, c, p)
	if err != nil {
		return false, fmt.Errorf("reading the integration keys that open incidents need: %w", err)
	}
	field := p.Spec.PagerDuty.RoutingKeyFrom.SecretKeyRef.Key
	given := strings.Fields(secret.StringData[field])
	keys := slices.Clone(given)
	for _, key := range stored {
		if !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	secret.StringData[field] = strings.Join(keys, " ")
	return len(keys) > len(given), nil
}

// readRoutingKeys returns the keys that the stored provider uses, and then those that the wanted one would overwrite. They
// differ if a manifest has named another Secret.
func readRoutingKeys(ctx context.Context, c client.Reader, wanted *v1alpha1.NotificationProvider) ([]string, error) {
	stored := &v1alpha1.NotificationProvider{}
	if err := c.Get(ctx, client.ObjectKeyFromObject(wanted), stored); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	var keys []string
	for _, service := range []*v1alpha1.PagerDutyProvider{stored.Spec.PagerDuty, wanted.Spec.PagerDuty} {
		if service == nil {
			continue
		}
		ref := service.RoutingKeyFrom.SecretKeyRef
		secret := &corev1.Secret{}
		if err := c.Get(ctx, client.ObjectKey{Namespace: wanted.Namespace, Name: ref.Name}, secret); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		keys = append(keys, strings.Fields(string(secret.Data[ref.Key]))...)
	}
	return keys, nil
}

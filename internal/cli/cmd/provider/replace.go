// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// replaceAll updates a provider and its Secret, or creates them if they do not exist. Other fields of existing objects
// are preserved.
func replaceAll(ctx context.Context, c client.Client, objects []client.Object) error {
	for _, obj := range objects {
		var err error
		key := client.ObjectKeyFromObject(obj)
		switch existing := obj.(type) {
		case *corev1.Secret:
			data := existing.StringData
			if err = c.Get(ctx, key, existing); err == nil {
				existing.StringData = data
			}
		case *v1alpha1.NotificationProvider:
			spec := existing.Spec
			if err = c.Get(ctx, key, existing); err == nil {
				err = mergeSpec(&existing.Spec, spec)
			}
		}
		switch {
		case apierrors.IsNotFound(err):
			err = c.Create(ctx, obj)
		case err == nil:
			err = c.Update(ctx, obj)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// exclusiveFields maps a provider field to the fields that must be removed when it is set.
var exclusiveFields = map[string][]string{
	"url": {"urlFrom"}, "urlFrom": {"url"}, "webhookURLFrom": {"tokenFrom", "channel"}, "tokenFrom": {"webhookURLFrom"},
}

// mergeSpec applies the requested settings to an existing spec. If the provider type is unchanged, settings that were
// not requested, such as the channel or headers, are preserved.
func mergeSpec(spec *v1alpha1.NotificationProviderSpec, wanted v1alpha1.NotificationProviderSpec) error {
	old := *spec
	spec.Type, spec.Webhook, spec.Slack = wanted.Type, wanted.Webhook, wanted.Slack
	spec.MicrosoftTeams, spec.PagerDuty, spec.Email = wanted.MicrosoftTeams, wanted.PagerDuty, wanted.Email
	if old.Type != wanted.Type {
		return nil
	}
	before, oldErr := runtime.DefaultUnstructuredConverter.ToUnstructured(&old)
	after, wantedErr := runtime.DefaultUnstructuredConverter.ToUnstructured(&wanted)
	if err := cmp.Or(oldErr, wantedErr); err != nil {
		return fmt.Errorf("converting the provider spec: %w", err)
	}
	for member, fields := range after {
		current, isMember := before[member].(map[string]any)
		given, isObject := fields.(map[string]any)
		if !isMember || !isObject || !slices.Contains([]string{"webhook", "slack", "microsoftTeams", "pagerDuty", "email"}, member) {
			continue
		}
		for field := range given {
			for _, other := range exclusiveFields[field] {
				delete(current, other)
			}
		}
		maps.Copy(current, given)
		var merged v1alpha1.NotificationProviderSpec
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{member: current}, &merged); err != nil {
			return fmt.Errorf("merging the provider spec: %w", err)
		}
		spec.Webhook, spec.Slack, spec.MicrosoftTeams = merged.Webhook, merged.Slack, merged.MicrosoftTeams
		spec.PagerDuty, spec.Email = merged.PagerDuty, merged.Email
	}
	return nil
}

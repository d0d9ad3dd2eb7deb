// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestEveryTypeInTheCRDIsRegistered(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "config", "crd", "bases", "workitem.dev_notificationproviders.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(text, &crd); err != nil {
		t.Fatal(err)
	}
	admitted := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["type"].Enum
	if len(admitted) == 0 {
		t.Fatal("the CRD lists no types")
	}
	for _, value := range admitted {
		p := wrappers.MakeProvider("ops", "ops").Obj()
		if err := yaml.Unmarshal(value.Raw, &p.Spec.Type); err != nil {
			t.Fatal(err)
		}
		if _, err := provider.TypeOf(p); err != nil {
			t.Error(err)
		}
	}
}

// A newer version may have created the provider. It would send whatever this version rendered, in a format that the
// service does not understand.
func TestNothingIsRenderedForAnUnknownType(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("ops", "ops").Obj()
	p.Spec.Type = "Pigeon"
	if got, err := provider.RenderPayload(p, message.Event{}); err == nil {
		t.Errorf("got %+v", got)
	}
	before := p.DeepCopy()
	provider.ApplyDefaults(p)
	if diff := cmp.Diff(before, p); diff != "" {
		t.Errorf("the provider was changed (-before +after):\n%s", diff)
	}
}

// Only the user knows how a webhook's receiver behaves.
func TestApplyDefaultsLeavesWebhooksUnchanged(t *testing.T) {
	t.Parallel()
	for _, mode := range []v1alpha1.IdempotencyMode{v1alpha1.IdempotencyKeyed, v1alpha1.IdempotencyNone} {
		p := wrappers.MakeProvider("ops", "ops").Obj()
		p.Spec.Idempotency = v1alpha1.Idempotency{Mode: mode, Dialect: v1alpha1.DialectRaw, Window: v1alpha1.Duration{Duration: time.Hour}}
		p.Spec.Timeout = v1alpha1.Duration{Duration: 3 * time.Second}
		before := p.DeepCopy()
		provider.ApplyDefaults(p)
		if diff := cmp.Diff(before, p); diff != "" {
			t.Errorf("%s (-before +after):\n%s", mode, diff)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const teamManifests = `
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: ops}
spec:
  type: Webhook
  webhook:
    urlFrom: {secretKeyRef: {name: hook, key: url}}
    signingSecretRef: {name: hook, key: whsec}
    headers:
    - {name: X-Team, value: sre}
    - {name: Authorization, valueFrom: {secretKeyRef: {name: hook, key: token}}}
    - {name: X-Tenant, valueFrom: {secretKeyRef: {name: external, key: tenant}}}
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemClass
metadata: {name: team}
spec:
  notify: [{providerName: ops}]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: report}
spec:
  className: team
  title: Write the report
  notify: [{providerName: ops}, {providerName: external}]
  escalations: [{after: 1h, notify: [{providerName: ops}]}]
  reminders: [{before: 1d, notify: [{providerName: ops}]}]
`

// TestKustomizeRenamesReferences renames a provider and a Secret with kustomize. References to them must be updated,
// and references to other objects must not change.
func TestKustomizeRenamesReferences(t *testing.T) {
	t.Parallel()
	manifests := buildOverlay(t, `
namePrefix: eu-
nameSuffix: -prod
resources: [team.yaml]
components: [../workitem-operator/config/kustomize]
secretGenerator:
- name: hook
  literals: ["url=https://hooks.example.com", whsec=whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw, token=t]
`, map[string]string{"team.yaml": teamManifests})
	provider := decodeAll[v1alpha1.NotificationProvider](t, manifests, "NotificationProvider")[0]
	item := decodeAll[v1alpha1.WorkItem](t, manifests, "WorkItem")[0]
	class := decodeAll[v1alpha1.WorkItemClass](t, manifests, "WorkItemClass")[0]
	secret := decodeAll[corev1.Secret](t, manifests, "Secret")[0].Name
	if !strings.HasPrefix(secret, "eu-hook-prod-") {
		t.Fatalf("the generated Secret is %s", secret)
	}
	hook := provider.Spec.Webhook
	for what, names := range map[string][2]string{
		"the provider":            {provider.Name, "eu-ops-prod"},
		"the URL":                 {hook.URLFrom.SecretKeyRef.Name, secret},
		"the signing key":         {hook.SigningSecretRef.Name, secret},
		"the credential":          {hook.Headers[1].ValueFrom.SecretKeyRef.Name, secret},
		"the external Secret":     {hook.Headers[2].ValueFrom.SecretKeyRef.Name, "external"},
		"the notify target":       {item.Spec.Notify[0].ProviderName, provider.Name},
		"the class":               {item.Spec.ClassName, "eu-team-prod"},
		"the target of the class": {class.Spec.Notify[0].ProviderName, provider.Name},
		"the external provider":   {item.Spec.Notify[1].ProviderName, "external"},
		"the reminder target":     {item.Spec.Reminders[0].Notify[0].ProviderName, provider.Name},
		"the escalation target":   {item.Spec.Escalations[0].Notify[0].ProviderName, provider.Name},
	} {
		if names[0] != names[1] {
			t.Errorf("%s is %s, want %s", what, names[0], names[1])
		}
	}
}

// TestNameReferenceConfigCoversEveryReference compares the shipped kustomize configuration with the CRDs: a new field
// that refers to a Secret or a provider must be added to both.
func TestNameReferenceConfigCoversEveryReference(t *testing.T) {
	t.Parallel()
	var shipped struct {
		NameReference []struct {
			FieldSpecs []struct{ Kind, Path string } `json:"fieldSpecs"`
		} `json:"nameReference"`
	}
	raw, err := os.ReadFile(filepath.Join(root(t), "config", "kustomize", "namereference.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(raw, &shipped); err != nil {
		t.Fatal(err)
	}
	known := map[string]bool{}
	for _, target := range shipped.NameReference {
		for _, field := range target.FieldSpecs {
			known[field.Kind+" "+field.Path] = true
		}
	}
	defined := map[string]bool{}
	for _, crd := range decodeAll[apiextensionsv1.CustomResourceDefinition](t, readInstallManifest(t), "CustomResourceDefinition") {
		if kind := crd.Spec.Names.Kind; kind != "NotificationOutbox" { // Users do not write outboxes.
			collectReferences(kind+" spec", crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"], defined)
		}
	}
	if diff := gocmp.Diff(slices.Sorted(maps.Keys(defined)), slices.Sorted(maps.Keys(known))); diff != "" {
		t.Errorf("config/kustomize/namereference.yaml differs from the CRDs (-defined +known):\n%s", diff)
	}
}

var secretRefField = regexp.MustCompile(`(?i)secret(key)?ref$`)

// collectReferences adds the fields of a schema that refer to a provider, a class or a Secret to found.
func collectReferences(path string, schema apiextensionsv1.JSONSchemaProps, found map[string]bool) {
	if schema.Items != nil && schema.Items.Schema != nil {
		collectReferences(path, *schema.Items.Schema, found)
	}
	for name, property := range schema.Properties {
		below := path + "/" + name
		switch {
		case name == "providerName" || name == "className":
			found[below] = true
		case secretRefField.MatchString(name):
			found[below+"/name"] = true
		default:
			collectReferences(below, property, found)
		}
	}
}

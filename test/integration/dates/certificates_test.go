// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// decode parses a manifest.
func decode(env *framework.Env, manifest string) *unstructured.Unstructured {
	env.T.Helper()
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), &object.Object); err != nil {
		env.T.Fatalf("reading a manifest: %v\n%s", err, manifest)
	}
	return object
}

// createCertificate creates a Certificate that expires at until. If until is zero, the status stays empty.
func createCertificate(env *framework.Env, group, name string, until time.Time, dnsNames ...string) *unstructured.Unstructured {
	env.T.Helper()
	object := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"secretName": name, "issuerRef": map[string]any{"name": "private-authority"},
	}}}
	object.SetAPIVersion(group + "/v1")
	object.SetKind("Certificate")
	object.SetNamespace(env.Namespace)
	object.SetName(name)
	if len(dnsNames) > 0 {
		_ = unstructured.SetNestedStringSlice(object.Object, dnsNames, "spec", "dnsNames")
	}
	if err := env.Client.Create(env.T.Context(), object); err != nil {
		env.T.Fatal("creating a certificate:", err)
	}
	if !until.IsZero() {
		renewCertificate(env, object, until)
	}
	return object
}

// renewCertificate sets the expiry time of a Certificate.
func renewCertificate(env *framework.Env, object *unstructured.Unstructured, until time.Time) {
	env.T.Helper()
	status := map[string]any{
		"notBefore": until.AddDate(0, 0, -90).UTC().Format(time.RFC3339), "notAfter": until.UTC().Format(time.RFC3339),
	}
	object.Object["status"] = status
	if err := env.Client.Status().Update(env.T.Context(), object); err != nil {
		env.T.Fatal("renewing a certificate:", err)
	}
}

// selectTestNamespace returns a selector that matches only the test's namespace.
func selectTestNamespace(env *framework.Env) *v1alpha1.Selector {
	return &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{corev1.LabelMetadataName: v1alpha1.LabelValue(env.Namespace)}}
}

// uniqueName returns a name for a cluster-scoped object that no other test uses.
func uniqueName(env *framework.Env, name string) string {
	return strings.TrimPrefix(env.Namespace, "test") + "-" + name
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestInvalidDateIsReported(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", "soon")
	startSources(env)
	src := createSource(env, "cm", configMapSpec)
	if c := awaitReason(env, src.Name, v1alpha1.ReasonObjectsFailed); c.Status != metav1.ConditionFalse {
		t.Errorf("Ready is %+v", c)
	}
	if e := env.EventuallyEvent("ConfigMap", "license", "WorkItemFailed"); e.Type != corev1.EventTypeWarning || !strings.Contains(e.Note, `"soon"`) {
		t.Errorf("the Event is %+v", e)
	}

	createConfigMap(env, "valid", "15 Mar 2099")
	src = awaitSource(env, src.Name, "is ready, with one failure", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.Failed == 1 })
	if c := findCondition(src, v1alpha1.ConditionReady); !strings.Contains(c.Message, "1 of 2 objects failed") {
		t.Errorf("Ready is %+v", c)
	}
	annotateLicense(env, "expires", formatDay(10))
	awaitSource(env, src.Name, "has no failure", func(s *v1alpha1.WorkItemSource) bool { return s.Status.Failed == 0 && s.Status.OpenItems == 2 })
}

func TestFailedItemCreationIsReported(t *testing.T) {
	env := framework.New(t)
	m := startSources(env)
	broken := m.Wire.Inject(createItem.And(wire.BodyHas("license")), 0, wire.FailWith(http.StatusInternalServerError))
	createConfigMap(env, "license", formatDay(10))
	src := createSource(env, "cm", configMapSpec)
	typo := createSource(env, "typo", func(s *v1alpha1.WorkItemSourceSpec) {
		s.Resource, s.DueTimeExpression, s.ItemNamespace = v1alpha1.SourceResource{Version: "v1", Resource: "namespaces"}, "'2099-01-01'", "absent"
	})
	if c := awaitReason(env, typo.Name, v1alpha1.ReasonObjectsFailed); !strings.Contains(c.Message, `namespaces "absent" not found`) {
		t.Errorf("Ready is %+v", c)
	}
	awaitReason(env, src.Name, v1alpha1.ReasonObjectsFailed)
	broken.Remove()
	awaitItems(env, "the item is created", 1, isDueAt(day(10)))
}

// installLicenses installs a test-specific CRD that stores v1 and also serves v2.
func installLicenses(env *framework.Env) client.Object {
	env.T.Helper()
	const schema = "schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}"
	crd := decode(env, fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: licenses.%[1]s.test},
  spec: {group: %[1]s.test, scope: Namespaced, names: {kind: License, plural: licenses}, versions: [
    {name: v1, served: true, storage: true, %[2]s}, {name: v2, served: true, storage: false, %[2]s}]}}`, env.Namespace, schema))
	installCRD(env, crd)
	return crd
}

func patchCRD(env *framework.Env, crd client.Object, operation string) {
	env.T.Helper()
	if err := env.Client.Patch(env.T.Context(), crd, client.RawPatch(types.JSONPatchType, []byte("["+operation+"]"))); err != nil {
		env.T.Fatal(err)
	}
}

func createLicense(env *framework.Env, name string) {
	env.T.Helper()
	env.Create(decode(env, fmt.Sprintf("{apiVersion: %[1]s.test/v1, kind: License, metadata: {namespace: %[1]s, name: %[2]s}, expires: '2099-01-01'}", env.Namespace, name)))
}

func createLicenseSource(env *framework.Env, version string) *v1alpha1.WorkItemSource {
	env.T.Helper()
	return createSource(env, "licenses", func(s *v1alpha1.WorkItemSourceSpec) {
		s.Resource, s.DueTimeExpression = v1alpha1.SourceResource{Group: env.Namespace + ".test", Version: version, Resource: "licenses"}, "object.expires"
	})
}

func awaitFailingConversion(env *framework.Env) {
	env.T.Helper()
	licenses := &unstructured.UnstructuredList{}
	licenses.SetGroupVersionKind(schema.GroupVersionKind{Group: env.Namespace + ".test", Version: "v2", Kind: "LicenseList"})
	env.Eventually("the conversion fails", framework.Soon, func() error {
		if env.Client.List(env.T.Context(), licenses) == nil {
			return errors.New("the list succeeded")
		}
		return nil
	})
}

func TestFailingConversionWebhookIsReported(t *testing.T) {
	env := framework.New(t)
	crd := installLicenses(env)
	createLicense(env, "first")
	m := startSources(env)
	src := createLicenseSource(env, "v2")
	awaitSource(env, src.Name, "is ready", isReady)

	// The gateway does not speak TLS, so every conversion fails.
	url := strings.Replace(env.Gateway.URL("/convert"), "http:", "https:", 1)
	const setConversion = `{"op":"replace","path":"/spec/conversion","value":`
	patchCRD(env, crd, setConversion+`{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],"clientConfig":{"url":"`+url+`"}}}}`)
	if framework.IsKubernetesBefore(t, framework.Config(), "1.31") {
		// These API servers keep serving an open watch with the previous conversion.
		m.Stop()
		awaitFailingConversion(env)
		startSources(env)
	}
	createLicense(env, "second")
	awaitSource(env, src.Name, "reports the error", func(s *v1alpha1.WorkItemSource) bool {
		c := findCondition(s, v1alpha1.ConditionReady)
		return c.Status == metav1.ConditionFalse && c.Reason == v1alpha1.ReasonWatchFailed && strings.Contains(c.Message, "conversion webhook")
	})
	patchCRD(env, crd, setConversion+`{"strategy":"None"}}`)
	awaitSource(env, src.Name, "recovers", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.OpenItems == 2 })
}

func TestWrongResourceReportsWhatIsServed(t *testing.T) {
	env := framework.New(t)
	installCertificateCRD(env, certManager)
	// RBAC grants the plural name, so a real planner gets 403 for the singular one.
	startSources(env).Wire.Inject(wire.Is("list", "certificate"), 0, wire.FailWith(http.StatusForbidden))
	const served = "{group: cert-manager.io, version: v1, resource: certificates}"
	for name, tc := range map[string]struct{ group, version, resource, reason, message string }{
		"version":     {certManager, "v1beta1", "certificates", v1alpha1.ReasonResourceNotServed, served},
		"singular":    {certManager, "v1", "certificate", v1alpha1.ReasonResourceNotServed, served},
		"no-group":    {"", "v1", "deployments", v1alpha1.ReasonResourceNotServed, "{group: apps, version: v1, resource: deployments}"},
		"short-name":  {"", "v1", "cm", v1alpha1.ReasonResourceNotServed, "{version: v1, resource: configmaps}"},
		"wrong-group": {"certmanager.io", "v1", "certificates", v1alpha1.ReasonKindNotInstalled, served},
		"typo":        {certManager, "v1", "certs-typo", v1alpha1.ReasonKindNotInstalled, served},
	} {
		src := createSource(env, name, func(s *v1alpha1.WorkItemSourceSpec) {
			s.Resource = v1alpha1.SourceResource{Group: tc.group, Version: tc.version, Resource: tc.resource}
		})
		awaitSource(env, src.Name, "reports "+tc.message, func(s *v1alpha1.WorkItemSource) bool {
			c := findCondition(s, v1alpha1.ConditionReady)
			return c.Reason == tc.reason && strings.Contains(c.Message, tc.message)
		})
	}
}

// A status can be wrong because of a stale cache, or because a replica that was shutting down wrote last.
func TestStaleSourceStatusIsCorrected(t *testing.T) {
	env := framework.New(t)
	startSources(env)
	src := createSource(env, "absent", func(s *v1alpha1.WorkItemSourceSpec) { s.Resource.Group = "absent.example.com" })
	awaitReason(env, src.Name, v1alpha1.ReasonKindNotInstalled)
	framework.ChangeStatus(env, &v1alpha1.WorkItemSource{}, src.Name, func(s *v1alpha1.WorkItemSource) {
		for i := range s.Status.Conditions {
			s.Status.Conditions[i].Reason = v1alpha1.ReasonReadingObjects
		}
	})
	awaitReason(env, src.Name, v1alpha1.ReasonKindNotInstalled)
}

func TestSourceWithoutVersionFollowsTheServedOne(t *testing.T) {
	env := framework.New(t)
	crd := installLicenses(env)
	createLicense(env, "first")
	m := startSources(env)
	src := createLicenseSource(env, "")
	awaitSource(env, src.Name, "is ready", isReady)
	patchCRD(env, crd, `{"op":"replace","path":"/spec/versions/1/served","value":false}`)
	env.Await("the source lists again", m.Wire.WaitFor(env.Within(framework.Soon), 2, wire.Is("list", "licenses")))
	createLicense(env, "second")
	awaitSource(env, src.Name, "reads v1", func(s *v1alpha1.WorkItemSource) bool { return isReady(s) && s.Status.OpenItems == 2 })
}

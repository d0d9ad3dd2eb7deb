// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"context"
	"encoding/pem"
	"errors"
	"net/http"
	"net/http/httptest"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// MutateUpdates installs an admission webhook that acts like a policy engine. It gives a label and an annotation a new
// value on every update of a Lease or of the operator's kinds. The test needs a Plane of its own.
func (e *Env) MutateUpdates(label, annotation string) {
	e.T.Helper()
	mutate := func(_ context.Context, req admission.Request) admission.Response {
		var obj unstructured.Unstructured
		if err := obj.UnmarshalJSON(req.Object.Raw); err != nil {
			return admission.Errored(http.StatusBadRequest, err)
		}
		obj.SetLabels(labels.Merge(obj.GetLabels(), labels.Set{label: string(req.UID)}))
		obj.SetAnnotations(labels.Merge(obj.GetAnnotations(), labels.Set{annotation: string(req.UID)}))
		mutated, err := obj.MarshalJSON()
		if err != nil {
			return admission.Errored(http.StatusInternalServerError, err)
		}
		return admission.PatchResponseFromRaw(req.Object.Raw, mutated)
	}
	server := httptest.NewTLSServer(&admission.Webhook{Handler: admission.HandlerFunc(mutate)})
	e.T.Cleanup(server.Close)
	e.Create(&admissionregistrationv1.MutatingWebhookConfiguration{
		Name: "policy-engine",
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name:                    "mutate.example.com",
			AdmissionReviewVersions: []string{"v1"},
			SideEffects:             new(admissionregistrationv1.SideEffectClassNone),
			ClientConfig: admissionregistrationv1.WebhookClientConfig{
				URL:      &server.URL,
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations:  []admissionregistrationv1.OperationType{admissionregistrationv1.Update},
				APIGroups:   []string{v1alpha1.GroupName, "coordination.k8s.io"},
				APIVersions: []string{"*"},
				Resources:   []string{"*"},
			}},
		}},
	})
	probe := e.Item("mutation-probe", wrappers.DueIn(time.Hour))
	e.Eventually("the webhook is called", Soon, func() error {
		if err := e.Client.Patch(e.T.Context(), probe, client.RawPatch(types.MergePatchType, []byte("{}"))); err != nil {
			return err
		}
		if probe.Labels[label] == "" {
			return errors.New("the label is missing")
		}
		return nil
	})
}

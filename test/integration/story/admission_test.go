// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package story

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const webhookName = "policy.example.com"

func failReview(w http.ResponseWriter, _ *http.Request) {
	w.WriteHeader(http.StatusInternalServerError)
}

func respondToReview(isAllowed bool) http.HandlerFunc {
	return func(w http.ResponseWriter, req *http.Request) {
		var review admissionv1.AdmissionReview
		if err := json.NewDecoder(req.Body).Decode(&review); err != nil {
			failReview(w, req)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Allowed: isAllowed, Result: &metav1.Status{Message: "label team is required"},
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(review) // The API server reports a broken response.
	}
}

// installWebhook passes the writes to a resource in the test's namespace to reject, until repair is called.
func installWebhook(env *framework.Env, resource string, reject http.HandlerFunc) (repair func()) {
	env.T.Helper()
	var isRepaired atomic.Bool
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if isRepaired.Load() {
			respondToReview(true)(w, req)
			return
		}
		reject(w, req)
	}))
	env.T.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	config := &admissionregistrationv1.ValidatingWebhookConfiguration{
		Name: env.Namespace,
		Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name:                    webhookName,
			ClientConfig:            admissionregistrationv1.WebhookClientConfig{URL: &server.URL, CABundle: ca},
			NamespaceSelector:       &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: env.Namespace}},
			SideEffects:             new(admissionregistrationv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
				APIGroups:  []string{"*"}, APIVersions: []string{"*"}, Resources: []string{resource, "configmaps"},
			}},
		}},
	}
	env.Create(config)
	env.T.Cleanup(func() {
		ctx, stop := framework.CleanupContext()
		defer stop()
		if err := env.Client.Delete(ctx, config); err != nil {
			env.T.Error("removing the webhook:", err)
		}
	})
	env.Eventually("the webhook is in effect", framework.Later, func() error {
		probe := &corev1.ConfigMap{Name: "probe", Namespace: env.Namespace}
		if env.Client.Create(env.T.Context(), probe, client.DryRunAll) == nil {
			return errors.New("the probe is still allowed")
		}
		return nil
	})
	return func() { isRepaired.Store(true) }
}

// awaitCause waits for a finding whose cause contains a text.
func (u user) awaitCause(item, text string) (found explain.Finding) {
	u.T.Helper()
	u.Eventually("the explanation of "+item, framework.Soon, func() error {
		findings := runJSON[explain.Explanation](u, "explain", item).Findings
		for _, finding := range findings {
			if strings.Contains(finding.Why, text) {
				found = finding
				return nil
			}
		}
		return fmt.Errorf("want %q, got %+v", text, findings)
	})
	return found
}

// deliveryResources are written, in this order, to deliver a notification.
var deliveryResources = []string{"workitems/status", "notificationoutboxes", "leases", "notificationoutboxes/status"}

func TestExplain_ShowsTheErrorOfAFailingWebhook(t *testing.T) {
	t.Parallel()
	for _, resource := range deliveryResources {
		t.Run(resource, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			u := login(env, framework.Config())
			env.Provider("ops", nil)
			repair := installWebhook(env, resource, failReview)
			env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			got := u.awaitCause("report", `failed calling webhook "`+webhookName)
			if strings.Contains(got.Why, "not running") || !strings.Contains(got.Do, "repair the admission webhook") {
				t.Errorf("got %+v, want the webhook as the cause", got)
			}
			repair()
			env.AwaitReported("report", v1alpha1.NotificationSent, 1)
			if out := u.run("explain", "report"); strings.Contains(out, webhookName) {
				t.Errorf("want no mention of the repaired webhook, got:\n%s", out)
			}
		})
	}
}

func TestExplain_NamesTheExemptionFromAPolicy(t *testing.T) {
	t.Parallel()
	for _, resource := range deliveryResources {
		t.Run(resource, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			u := login(env, framework.Config())
			env.Provider("ops", nil)
			repair := installWebhook(env, resource, respondToReview(false))
			defer repair() // The manager's shutdown waits for the outcome to be recorded.
			env.StartManager()
			env.Item("report", wrappers.Notify("ops"))
			got := u.awaitCause("report", "label team is required")
			want := "exempt " + strings.TrimSuffix(resource, "/status")
			if !strings.Contains(got.Do, want) || strings.Contains(got.Do+got.Command, "quota") {
				t.Errorf("got %+v, want the advice to %s", got, want)
			}
		})
	}
}

func TestScheduleReportsAnAdmissionError(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		resource             string
		reject               http.HandlerFunc
		wantReason, wantText string
	}{
		"denied item":   {"workitems", respondToReview(false), v1alpha1.ReasonItemRefused, "exempt workitems"},
		"failed item":   {"workitems", failReview, v1alpha1.ReasonItemRefused, webhookName},
		"failed status": {"workitemschedules/status", failReview, "WriteRejected", webhookName},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			installWebhook(env, tc.resource, tc.reject)
			s := &v1alpha1.WorkItemSchedule{Name: "review", Namespace: env.Namespace}
			s.Spec.Schedule = "@daily"
			s.Spec.Template.Spec = v1alpha1.WorkItemTemplateSpec{Title: "Review", Reminders: []v1alpha1.Reminder{{Before: "1d"}}}
			env.Create(s)
			env.StartManager(framework.Run(options.Schedule))
			if got := env.EventuallyEvent(v1alpha1.KindWorkItemSchedule, s.Name, tc.wantReason).Note; !strings.Contains(got, tc.wantText) {
				t.Errorf("got the Event %q, want %q in it", got, tc.wantText)
			}
		})
	}
}

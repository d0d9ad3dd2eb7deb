// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// openIncident creates the item renew and waits until it has triggered a PagerDuty incident. The receiver responds to
// a resolve with onResolve.
func (term *terminal) openIncident(onResolve deliverytest.Response) *deliverytest.Endpoint {
	term.T.Helper()
	pager := term.Endpoint("enqueue", deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
		if bytes.Contains(call.Body, []byte(`"resolve"`)) {
			return onResolve
		}
		return deliverytest.Response{Status: http.StatusAccepted, Body: `{"status":"success"}`}
	})
	term.Create(&corev1.Secret{
		Namespace: term.Namespace, Name: "pager", StringData: map[string]string{"key": strings.Repeat("k", 32)},
	})
	term.Create(term.NewProvider("pager", func(p *v1alpha1.NotificationProvider) {
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderPagerDuty, nil
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{
			RoutingKeyFrom: v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "pager", Key: "key"}},
			URL:            term.Gateway.URL("/enqueue"),
		}
	}))
	term.StartManager()
	term.Item("renew", wrappers.Notify("pager"))
	term.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	return pager
}

func TestWaitReturnsOnceTheIncidentIsResolved(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	pager := term.openIncident(deliverytest.Response{Status: http.StatusAccepted, Body: `{"status":"success"}`})
	term.expect("kubectl workitem complete renew --wait --timeout 2m", 0, "renew completed")
	for _, in := range term.GetItem("renew").Status.Notifications {
		if in.Phase != v1alpha1.NotificationSent {
			t.Errorf("the command returned while %s was %s", in.OutboxName, in.Phase)
		}
	}
	if calls := pager.Calls(); len(calls) != 2 {
		t.Errorf("PagerDuty got %d events, want a trigger and a resolve", len(calls))
	}
}

func TestWaitFailsIfTheResolveFails(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.openIncident(deliverytest.Response{Status: http.StatusRequestEntityTooLarge})
	term.expect("kubectl workitem cancel renew --yes --wait --timeout 2m", 1, "renew cancelled", "DeadLettered", "413", "explain renew")
}

func TestWaitTimesOutWithoutTheController(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.Item("renew")
	term.expect("kubectl workitem complete renew --wait --timeout 1ms", 1, "renew completed", "timed out", "has not observed")
}

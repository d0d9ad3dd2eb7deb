// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package clitest

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// FakeOperator answers for a cluster in which the user is anna, and an operator carries out
// decisions as soon as they are written. What is replayed to hook is accepted, and what is replayed
// to another provider is refused. between happens before the operator reads a decision.
func FakeOperator(beforeDecision func(ob *v1alpha1.NotificationOutbox)) interceptor.Funcs {
	return interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			if review, ok := obj.(*authenticationv1.SelfSubjectReview); ok {
				review.Status.UserInfo.Username = "anna"
				return nil
			}
			return c.Create(ctx, obj, opts...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if err := c.Patch(ctx, obj, patch, opts...); err != nil {
				return err
			}
			if _, ok := obj.(*v1alpha1.NotificationOutbox); !ok {
				return nil
			}
			ob := &v1alpha1.NotificationOutbox{}
			if err := c.Get(ctx, client.ObjectKeyFromObject(obj), ob); err != nil {
				return err
			}
			if beforeDecision != nil {
				beforeDecision(ob)
			}
			requested := outbox.ReadDecision(ob)
			if validity, _ := outbox.ValidateDecision(ob, requested); validity == outbox.DecisionValid {
				hook := wrappers.MakeProvider("hook", "ops").Obj()
				ob.Status = outbox.RecordDecision(ob, hook, nil, requested, Now)
				if requested.Action == v1alpha1.DecisionReplay {
					result := httpcall.FromStatus(200)
					if ob.Spec.ProviderName != "hook" {
						result = httpcall.FromStatus(413)
					}
					var started outbox.RunningAttempt
					ob.Status, started = outbox.BeginAttempt(ob, hook, nil, "here", Now)
					ob.Status = outbox.RecordOutcome(ob, hook, started, result, Now, Now)
				}
			}
			if err := c.Status().Update(ctx, ob); err != nil {
				return err
			}
			ob.Annotations = nil
			return c.Update(ctx, ob)
		},
	}
}

var WorkItemResource = schema.GroupResource{Group: "workitem.dev", Resource: "workitems"}

// StartAPIServer starts an API server that knows no address but its own, and returns the flag that leads
// there: "provider test" asks for the addresses that are closed to providers.
func StartAPIServer(t *testing.T) string {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("/api", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"kind":"APIVersions","versions":["v1"],"serverAddressByClientCIDRs":[]}`)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return " --server " + server.URL
}

// LoopbackFlags also opens the addresses on which tests listen.
func LoopbackFlags(t *testing.T) string {
	t.Helper()
	return StartAPIServer(t) + " --allow-provider-cidr 127.0.0.0/8"
}

// StartReceiver opens an endpoint.
func StartReceiver(t *testing.T, script deliverytest.Script) *deliverytest.Endpoint {
	t.Helper()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server.Endpoint("/hook", deliverytest.IETF, script)
}

var ErrStorage = apierrors.NewInternalError(errors.New("storage is unavailable"))

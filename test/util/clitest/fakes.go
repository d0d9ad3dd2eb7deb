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
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// FakeOperator returns interceptors for a cluster in which the user is anna and manual decisions are applied as soon as
// they are written. A replay to the provider hook is accepted; a replay to any other provider is rejected.
// beforeDecision, if set, runs before a decision is read.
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
			applyDecision(ob)
			if err := c.Status().Update(ctx, ob); err != nil {
				return err
			}
			ob.Annotations = nil
			return c.Update(ctx, ob)
		},
	}
}

// WorkItemResource identifies WorkItems in API errors.
var WorkItemResource = schema.GroupResource{Group: "workitem.dev", Resource: "workitems"}

// applyDecision updates the status of ob as the operator would for its decision annotations.
func applyDecision(ob *v1alpha1.NotificationOutbox) {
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
}

// StartAPIServer starts a stub API server that advertises no addresses and returns the --server flag for it. "provider
// test" needs one to look up the addresses that are blocked for providers.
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

// LoopbackFlags is like StartAPIServer, but also allows providers to reach the loopback addresses that tests listen on.
func LoopbackFlags(t *testing.T) string {
	t.Helper()
	return StartAPIServer(t) + " --allow-provider-cidr 127.0.0.0/8"
}

// StartReceiver starts a webhook receiver that responds according to script.
func StartReceiver(t *testing.T, script deliverytest.Script) *deliverytest.Endpoint {
	t.Helper()
	server, err := deliverytest.NewServer(deliverytest.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return server.Endpoint("/hook", deliverytest.IETF, script)
}

// ErrStorage is an internal server error for tests to inject.
var ErrStorage = apierrors.NewInternalError(errors.New("storage is unavailable"))

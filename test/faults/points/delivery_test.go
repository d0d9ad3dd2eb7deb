// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestRequestOfACrashedManagerIsIdentified(t *testing.T) {
	const key, body = "work-item:uid:status:Overdue:1:ops", `{"event_action":"trigger"}`
	ob := v1alpha1.NotificationOutbox{}
	ob.Spec.IdempotencyKey, ob.Spec.Payload.Body = key, body
	reader := interceptor.NewClient(nil, interceptor.Funcs{
		List: func(ctx context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*v1alpha1.NotificationOutboxList).Items = []v1alpha1.NotificationOutbox{ob}
			return ctx.Err()
		},
	})
	world := &World{Env: &framework.Env{}, all: &Worlds{Client: reader}}
	ctx, disconnect := context.WithCancel(t.Context())
	disconnect()

	_, arrivals := world.identifyNotifications(httptest.NewRequestWithContext(ctx, http.MethodPost, "/", nil), []byte(body))

	if got := arrivals[0].Key; got != key {
		t.Errorf("got the key %q, want %q", got, key)
	}
}

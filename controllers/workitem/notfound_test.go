// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"errors"
	"net/http"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestOutboxCreationIsRetriedAfterAPlain404(t *testing.T) {
	t.Parallel()
	unserved := apierrors.NewGenericServerResponse(http.StatusNotFound, http.MethodPost, schema.GroupResource{}, "", "404 page not found", 0, true)
	clk := clocktesting.NewFakeClock(time.Now())
	item := wrappers.MakeWorkItem("renew", "ops").Notify("pager").Due(clk.Now()).Obj()
	id := intent.Identity{WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "pager"}
	cluster := &restoredCluster{providerType: v1alpha1.ProviderPagerDuty, createErr: unserved}
	r := New(Options{Client: cluster, API: cluster, Clock: clk, Providers: sharing.New(cluster, nil, nil)})
	p := &reconciliation{Reconciler: r, item: item, now: clk.Now(), committed: true}

	err := p.createOutbox(t.Context(), intent.New(id, clk.Now()))

	if !errors.Is(err, unserved) || isLostRace(err) {
		t.Errorf("got %v, want an error that is logged and retried", err)
	}
}

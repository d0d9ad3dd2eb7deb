// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestOutage stops and restarts the API server and etcd, both while items are waiting to become due and while a request is in
// flight.
func TestOutage(t *testing.T) { //nolint:tparallel // Its subtests share the API server that is stopped.
	t.Parallel()
	plane, recorder := startDedicatedPlane(t)
	for _, mode := range []struct {
		name     string
		shutDown func() error
	}{{"stopped", plane.Stop}, {"killed", func() error { return plane.Kill(t.Context()) }}} {
		t.Run(mode.name, func(t *testing.T) { //nolint:paralleltest // They share the API server that is stopped.
			waiting, calling := newWorldOn(t, plane, recorder), newWorldOn(t, plane, recorder)
			waiting.startReceiver(acceptAll)
			gate := calling.newGate()
			calling.startReceiver(dropWithEffect(gate), wrappers.LeaseDuration(shortLease))
			for _, w := range []*world{waiting, calling} {
				w.start(2)
			}
			calling.createItem("report")
			calling.awaitCaller(1)
			calling.lengthenLaterClaims()
			const items = 6
			due := time.Now().Add(setupTime)
			for n := range items {
				waiting.createItem(fmt.Sprintf("report-%d", n), wrappers.Due(due))
			}
			for _, name := range waiting.items {
				waiting.EventuallyItem(name, "Open", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOpen })
			}
			endIncidents := []func(){waiting.recordIncident(serverDown, ""), calling.recordIncident(serverDown, "")}
			if err := mode.shutDown(); errors.Is(err, errors.ErrUnsupported) {
				t.Skip("cannot identify the processes to kill on this platform")
			} else if err != nil {
				t.Fatal(err)
			}
			calling.awaitRequestsClosed() // The holder cannot renew its claim and cancels the request.
			gate.Open()
			waiting.Consistently("nothing is sent while the API server is down", time.Until(due.Add(time.Second)), func() error {
				if n := len(waiting.endpoint.Calls()); n != 0 {
					return fmt.Errorf("got %d requests", n)
				}
				return nil
			})
			if err := plane.Start(t.Context()); err != nil {
				t.Fatal(err)
			}
			for _, end := range endIncidents {
				end()
			}
			waiting.finish("API server and etcd " + mode.name + " while items wait")
			waiting.wantCalls(items)
			waiting.checkIdempotentReconcile()
			calling.finish("API server and etcd " + mode.name + " during a request")
			calling.wantCalls(2)
		})
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// skewedClock is a clock with an offset from the real time.
type skewedClock struct {
	clock.RealClock
	by atomic.Int64
}

func newSkewedClock(by time.Duration) *skewedClock {
	c := &skewedClock{}
	c.step(by)
	return c
}

// step adds to the clock's offset.
func (c *skewedClock) step(by time.Duration) { c.by.Add(int64(by)) }

// Now implements clock.Clock. The offset also applies to the monotonic reading.
func (c *skewedClock) Now() time.Time { return c.RealClock.Now().Add(time.Duration(c.by.Load())) }

// Since implements clock.Clock.
func (c *skewedClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// awaitCollected waits until a manager deletes an outbox whose TTL has expired. It advances the manager's clock past
// the delay that follows the WorkItem's report, and changes a label to trigger a reconcile.
func awaitCollected(env *framework.Env, m *framework.Manager, clk *skewedClock, name string) {
	env.T.Helper()
	attempts := 0
	env.Eventually("the outbox "+name+" is collected", framework.Soon, func() error {
		attempts++
		ob := &v1alpha1.NotificationOutbox{}
		ob.Name, ob.Namespace = name, env.Namespace
		var err error
		if isDeleting := len(m.Wire.Requests(wire.Is("delete", "notificationoutboxes").And(wire.Named(name)))) > 0; isDeleting {
			// On a busy API server, further changes could fail every delete's precondition.
			err = env.Client.Get(env.T.Context(), client.ObjectKeyFromObject(ob), ob)
		} else {
			patch := fmt.Appendf(nil, `{"metadata":{"labels":{"example.com/attempt":"%d"}}}`, attempts)
			err = env.Client.Patch(env.T.Context(), ob, client.RawPatch(types.MergePatchType, patch))
			clk.step(10 * time.Second)
		}
		if err == nil {
			return errors.New("it still exists")
		}
		return client.IgnoreNotFound(err)
	})
}

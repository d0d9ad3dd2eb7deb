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
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newSkewedClock returns a clock for a single manager, which does not follow the test's clock.
func newSkewedClock(by time.Duration) *framework.Clock {
	c := &framework.Clock{}
	c.Step(by)
	return c
}

// offsetClock follows the steps of another clock at a fixed distance.
type offsetClock struct {
	*framework.Clock
	offset time.Duration
}

// Now implements clock.Clock.
func (c offsetClock) Now() time.Time { return c.Clock.Now().Add(c.offset) }

// Since implements clock.Clock.
func (c offsetClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// pausedClock stands still until it is resumed, so that a window or an item stays open for as long as a test needs.
type pausedClock struct {
	clock.RealClock
	at        time.Time
	isResumed atomic.Bool
}

// Now implements clock.Clock.
func (c *pausedClock) Now() time.Time {
	if c.isResumed.Load() {
		return time.Now()
	}
	return c.at
}

// Since implements clock.Clock.
func (c *pausedClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// dueSoon makes an item due shortly after the clock is resumed, so that the controller's own timer must notice it.
func (c *pausedClock) dueSoon() wrappers.ItemChange { return wrappers.Due(c.at.Add(2 * time.Second)) }

// awaitCollected waits until a manager deletes an outbox whose TTL has expired. It advances the manager's clock past
// the delay that follows the WorkItem's report, and changes a label to trigger a reconcile.
func awaitCollected(env *framework.Env, m *framework.Manager, clk *framework.Clock, name string) {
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
			clk.Step(10 * time.Second)
		}
		if err == nil {
			return errors.New("it still exists")
		}
		return client.IgnoreNotFound(err)
	})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// crashPoint crashes a manager at its nth request after the issue was created, to the API server or to Gitea.
type crashPoint struct {
	n int64
	// isAfter is true if the request takes effect first.
	isAfter bool

	// manager is nil until the issue was created.
	manager  atomic.Pointer[framework.Manager]
	requests atomic.Int64
}

func (c *crashPoint) isReached() bool { return c.manager.Load() != nil && c.requests.Add(1) == c.n }

func (c *crashPoint) arm(m *framework.Manager) {
	match := func(r *wire.Request) bool { return (r.IsWrite() || r.Verb == "get") && c.isReached() }
	if c.isAfter {
		m.CrashAfter(match)
	} else {
		m.CrashBefore(match)
	}
	// Until its receipt is recorded, a crash has the same effect as a lost response to the creation.
	m.Wire.Inject(wire.Is("update", "notificationoutboxes/status").And(wire.BodyHas(`"receipt"`)), 1,
		wire.Fault{After: func(*wire.Request) { c.manager.Store(m) }})
}

func (c *crashPoint) intercept(_ deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
	if !c.isReached() {
		return forward()
	}
	if c.isAfter {
		forward()
	}
	c.manager.Load().Crash()
	return deliverytest.Response{Drop: true}
}

// run takes an item through its life, and replaces the manager if it crashes. It checks the issue and the audit log.
func (c *crashPoint) run(t *testing.T, g *gitea) (hasCrashed bool) {
	t.Helper()
	r, log := g.newRepository(t, c.intercept), &auditLog{}
	m := r.StartManager(framework.WithAuditLog(log))
	c.arm(m)
	await := func(transition v1alpha1.Transition) {
		r.Eventually("sending "+string(transition), framework.Later, func() error {
			if m.Crashed() {
				m = r.StartManager(framework.WithAuditLog(log))
			}
			if !hasSent(transition)(r.GetItem(itemName)) {
				return errors.New("it is not reported as sent")
			}
			return nil
		})
	}
	r.Item(itemName, remindAndEscalate(tracker))
	await(v1alpha1.TransitionReminder)
	for _, step := range lifeAfterReminder {
		r.ChangeItem(itemName, step.change)
		await(step.transition)
	}
	r.wantIssues("closed")
	log.wantHistory(t, r.GetItem(itemName).Status)
	return c.manager.Load().Crashed()
}

// testCrashAtEachRequest counts the requests of a run without a crash. Their number varies a little with the timing of
// the caches, so a few of the last runs may end before their crash.
func testCrashAtEachRequest(t *testing.T, g *gitea) {
	t.Helper()
	baseline := &crashPoint{}
	baseline.run(t, g)
	requests := baseline.requests.Load()
	var runs, crashes atomic.Int64
	t.Cleanup(func() {
		t.Logf("%d of %d runs crashed", crashes.Load(), runs.Load())
		if crashes.Load() < runs.Load()/2 {
			t.Error("most runs ended before their crash")
		}
	})
	for n := range requests + 2 {
		for _, isAfter := range []bool{false, true} {
			t.Run(fmt.Sprintf("request %d, applied %t", n+1, isAfter), func(t *testing.T) {
				t.Parallel()
				runs.Add(1)
				if (&crashPoint{n: n + 1, isAfter: isAfter}).run(t, g) {
					crashes.Add(1)
				}
			})
		}
	}
}

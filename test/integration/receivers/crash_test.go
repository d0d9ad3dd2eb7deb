// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// The servers at whose requests a manager crashes.
const (
	toAPIServer = "API"
	toGitea     = "Gitea"
)

// crashPoint is the nth request to a server. The zero value is never reached.
type crashPoint struct {
	server string
	n      int
	// isAfter is true if the request takes effect first.
	isAfter bool
}

// crasher counts the requests of a test's managers, and crashes the one that reaches the crash point.
type crasher struct {
	point crashPoint

	mu       sync.Mutex
	managers map[string]*framework.Manager
	requests map[string]int
	crashed  *framework.Manager
	// lastPost has the time at which each manager last sent Gitea an issue or a comment.
	lastPost map[*framework.Manager]time.Time
}

func newCrasher(point crashPoint) *crasher {
	return &crasher{
		point:    point,
		managers: map[string]*framework.Manager{},
		requests: map[string]int{},
		lastPost: map[*framework.Manager]time.Time{},
	}
}

// count counts a request, and reports whether it is the crash point. The caller holds mu.
func (c *crasher) count(m *framework.Manager, server string) bool {
	c.requests[server]++
	if server != c.point.server || c.requests[server] != c.point.n {
		return false
	}
	c.crashed = m
	return true
}

func (c *crasher) arm(m *framework.Manager) {
	match := func(r *wire.Request) bool {
		if r.Namespace == "" {
			return false // The manager is checking its permissions.
		}
		if !r.IsWrite() && r.Verb != "get" {
			return false
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.count(m, toAPIServer)
	}
	if c.point.isAfter {
		m.CrashAfter(match)
	} else {
		m.CrashBefore(match)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.managers[m.Identity] = m
}

// admit counts a request to Gitea. It returns the manager to crash, if any, and whether Gitea gets the request.
func (c *crasher) admit(call deliverytest.Call) (toCrash *framework.Manager, shouldForward bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	m, isArmed := c.managers[call.Header.Get("User-Agent")]
	if !isArmed {
		return nil, true
	}
	if c.count(m, toGitea) {
		toCrash = m
		if !c.point.isAfter {
			return toCrash, false
		}
	}
	if call.Method == http.MethodPost {
		c.lastPost[m] = time.Now()
	}
	return toCrash, true
}

func (c *crasher) intercept(call deliverytest.Call, forward func() deliverytest.Response) deliverytest.Response {
	toCrash, shouldForward := c.admit(call)
	var response deliverytest.Response
	if shouldForward {
		response = forward()
	}
	if toCrash != nil {
		toCrash.Crash()
		response.Drop = true
	}
	return response
}

// hasLostResponse reports whether a manager posted to Gitea after the given time, and crashed before it had recorded the
// response.
func (c *crasher) hasLostResponse(since time.Time) bool {
	c.mu.Lock()
	crashed := c.crashed
	posted := c.lastPost[crashed]
	c.mu.Unlock()
	if posted.Before(since) {
		return false
	}
	for _, r := range crashed.Wire.Requests(wire.Is("update", "notificationoutboxes/status").And(wire.BodyHas(`"phase":"Sent"`))) {
		if r.Time.After(posted) && r.Code == http.StatusOK {
			return false
		}
	}
	return true
}

// countPosts returns the number of issues and comments.
func (r *repository) countPosts() int {
	r.T.Helper()
	posts := 0
	for _, i := range r.listIssues() {
		posts += 1 + i.Comments
	}
	return posts
}

// A lost response may repeat its request once: a creation then leaves an extra issue, and a comment an extra mail.
func testCrashAtEachRequest(t *testing.T, g *gitea) {
	t.Helper()
	sample := []crashPoint{
		{toGitea, 1, false}, // The creation is not sent.
		{toGitea, 1, true},  // Its response is lost.
		{toGitea, 3, true},  // The response to a comment is lost.
		{toGitea, 10, true}, // The issue is closed, but lacks the comment.
		{toAPIServer, 9, true},
		{toAPIServer, 20, false},
		{toAPIServer, 31, true},
		{toAPIServer, 42, false},
	}
	runCrashes(t, sample, func(t *testing.T, c *crasher) {
		t.Helper()
		log := &auditLog{}
		s := &story{
			repository: g.newRepository(t, c.intercept),
			options:    []framework.ManagerOption{framework.WithAuditLog(log), framework.Prepare(c.arm)},
			// A lost attempt is dated by the API server's clock. A manager whose clock is days ahead would find its retry
			// deadline expired, so the story takes place in the past.
			clock: framework.OffsetClock{Offset: -2 * year},
		}
		s.startManager()
		for i, step := range storySteps {
			start := time.Now()
			step.act(s)
			s.awaitSent(step.transition)
			if c.hasLostResponse(start) && s.countPosts() > i+1 {
				t.Logf("step %d (%s) was repeated after a lost response", i+1, step.state)
				s.expect(step)
			}
			s.check(step)
		}
		want := []string{
			"Completed", "Escalated Sent", "Overdue Sent", "Reminder Sent", "Reminder Sent", "Rescheduled", "Snoozed",
			"deadline ended", "occurrence 1",
		}
		if got := summarizeAudit(t, log.String()); !slices.Equal(got, want) {
			t.Errorf("the audit log has %q, want %q", got, want)
		}
	})
}

// Updates are safe to repeat, so onAmbiguous: Hold must not hold them.
func testCrashAfterCreation(t *testing.T, g *gitea) {
	t.Helper()
	sample := []crashPoint{{toGitea, 1, true}, {toGitea, 3, false}, {toAPIServer, 14, true}}
	runCrashes(t, sample, func(t *testing.T, c *crasher) {
		t.Helper()
		log := &auditLog{}
		r := g.newSilentRepository(t, c.intercept)
		s := startStory(r, framework.WithAuditLog(log))
		s.createItem()
		s.awaitSent(v1alpha1.TransitionReminder)
		c.arm(s.manager)
		for _, step := range lifeAfterReminder {
			s.ChangeItem(itemName, step.change)
			s.awaitSent(step.transition)
		}
		s.wantIssues("closed")
		log.wantHistory(t, s.GetItem(itemName).Status)
	})
}

// runCrashes runs a test for a sample of the crash points, or in a full run for all of them.
func runCrashes(t *testing.T, sample []crashPoint, run func(*testing.T, *crasher)) {
	t.Helper()
	points := sample
	if framework.IsFullRun() {
		baseline := newCrasher(crashPoint{})
		run(t, baseline)
		points = baseline.listPoints()
	}
	var runs, crashes atomic.Int64
	t.Cleanup(func() {
		t.Logf("%d of %d runs crashed", crashes.Load(), runs.Load())
		if crashes.Load() < runs.Load()*2/3 {
			t.Error("too many runs ended before their crash, want at most a third")
		}
	})
	for _, point := range points {
		t.Run(fmt.Sprintf("%s request %d, applied %t", point.server, point.n, point.isAfter), func(t *testing.T) {
			t.Parallel()
			c := newCrasher(point)
			run(t, c)
			runs.Add(1)
			c.mu.Lock()
			defer c.mu.Unlock()
			if c.crashed != nil {
				crashes.Add(1)
			}
		})
	}
}

// listPoints returns the points before and after each counted request. The number of requests to the API server varies a
// little with the timing of the caches, so another run may not reach the last ones.
func (c *crasher) listPoints() []crashPoint {
	c.mu.Lock()
	defer c.mu.Unlock()
	var points []crashPoint
	for server, requests := range c.requests {
		for n := 1; n <= requests; n++ {
			points = append(points, crashPoint{server, n, false}, crashPoint{server, n, true})
		}
	}
	return points
}

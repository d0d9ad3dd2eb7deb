// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// checkActionsDuringRollout submits actions while every pod of the page is replaced. Each action must be applied exactly once,
// and no request may fail to connect.
func (w *world) checkActionsDuringRollout() {
	w.T.Helper()
	slow, _ := cluster.fleet.slowDurations()
	done, ctx := make(chan struct{}), w.Within(framework.Later)
	users := make([]pageUser, 8)
	name := func(n int) string { return fmt.Sprintf("restart-%d", n) }
	for n := range users {
		w.Item(name(n), wrappers.Notify(provider))
	}
	for n := range users {
		users[n].link = w.actionLinkPath(name(n))
	}
	var wg sync.WaitGroup
	for n := range users {
		wg.Go(func() { users[n].acknowledgeUntil(ctx, w, done) })
	}
	kubectl(w.T, "", "--namespace", system, "rollout", "restart", "deployment/"+actionPageName)
	kubectl(w.T, "", "--namespace", system, "rollout", "status", "deployment/"+actionPageName, "--timeout=180s")
	close(done)
	wg.Wait()
	for n, p := range users {
		item := w.GetItem(name(n))
		if ack := item.Spec.Acknowledgement; ack == nil || ack.Note != strconv.Itoa(p.submitted) || item.Generation != int64(p.submitted)+1 {
			w.T.Errorf("%d actions updated %s %d times; last acknowledgement: %+v", p.submitted, item.Name, item.Generation-1, ack)
		}
		// On a busy machine, nodes may learn too late that a pod is terminating.
		if now, _ := cluster.fleet.slowDurations(); len(p.failures) > 0 && now == slow {
			w.T.Errorf("the page was unreachable at %v", p.failures)
		}
	}
}

// pageUser simulates a user of an action link.
type pageUser struct {
	link string
	// submitted is the number of actions submitted.
	submitted int
	// failures are the times at which a request did not reach the page.
	failures []time.Time
}

// acknowledgeUntil repeatedly opens the link and acknowledges the item until done is closed.
func (p *pageUser) acknowledgeUntil(ctx context.Context, w *world, done <-chan struct{}) {
	tick := time.NewTicker(250 * time.Millisecond)
	defer tick.Stop()
	for ctx.Err() == nil {
		p.submitted++
		page := p.retryRequest(ctx, w, nil)
		p.retryRequest(ctx, w, url.Values{"seal": {extractSeal(page)}, "answer": {"have"}, "note": {strconv.Itoa(p.submitted)}})
		select {
		case <-done:
			return
		case <-tick.C:
		}
	}
}

// retryRequest retries a request until the page responds with 200.
func (p *pageUser) retryRequest(ctx context.Context, w *world, form url.Values) (page string) {
	for ctx.Err() == nil {
		status, page := w.visit(p.link, form)
		switch status {
		case http.StatusOK:
			return page
		case 0, http.StatusBadGateway:
			p.failures = append(p.failures, time.Now())
		}
	}
	return ""
}

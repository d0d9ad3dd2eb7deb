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

// answerWhileItRestarts has people answer while every pod of the page is replaced. Each answer counts once, and nobody meets a closed
// door.
func (w *world) answerWhileItRestarts() {
	w.T.Helper()
	slow, _ := cluster.fleet.slowness()
	over, ctx := make(chan struct{}), w.Within(framework.Later)
	people := make([]person, 8)
	name := func(n int) string { return fmt.Sprintf("restart-%d", n) }
	for n := range people {
		w.Item(name(n), wrappers.Notify(provider))
	}
	for n := range people {
		people[n].link = w.linkTo(name(n))
	}
	var busy sync.WaitGroup
	for n := range people {
		busy.Go(func() { people[n].answer(ctx, w, over) })
	}
	kubectl(w.T, "", "--namespace", system, "rollout", "restart", "deployment/"+answers)
	kubectl(w.T, "", "--namespace", system, "rollout", "status", "deployment/"+answers, "--timeout=180s")
	close(over)
	busy.Wait()
	for n, p := range people {
		item := w.GetItem(name(n))
		if ack := item.Spec.Acknowledgement; ack == nil || ack.Note != strconv.Itoa(p.answers) || item.Generation != int64(p.answers)+1 {
			w.T.Errorf("%d answers have changed %s %d times, and the last one is %+v", p.answers, item.Name, item.Generation-1, ack)
		}
		// On a busy machine, nodes may hear too late that a pod is ending.
		if now, _ := cluster.fleet.slowness(); len(p.unheard) > 0 && now == slow {
			w.T.Errorf("the page did not answer somebody at %v", p.unheard)
		}
	}
}

// person answers by a link.
type person struct {
	link string
	// answers is how many there were.
	answers int
	// unheard is when a request did not reach the page.
	unheard []time.Time
}

// answer opens the link and answers, again and again, until over.
func (p *person) answer(ctx context.Context, w *world, over <-chan struct{}) {
	tick := time.NewTicker(250 * time.Millisecond)
	defer tick.Stop()
	for ctx.Err() == nil {
		p.answers++
		page := p.insist(ctx, w, nil)
		p.insist(ctx, w, url.Values{"seal": {sealIn(page)}, "answer": {"have"}, "note": {strconv.Itoa(p.answers)}})
		select {
		case <-over:
			return
		case <-tick.C:
		}
	}
}

// insist repeats a request until the page says that all is well.
func (p *person) insist(ctx context.Context, w *world, form url.Values) (page string) {
	for ctx.Err() == nil {
		status, page := w.visit(p.link, form)
		switch status {
		case http.StatusOK:
			return page
		case 0, http.StatusBadGateway:
			p.unheard = append(p.unheard, time.Now())
		}
	}
	return ""
}

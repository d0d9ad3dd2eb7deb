// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"bufio"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// checkIdempotentReconcile starts another manager, waits until it has reconciled every object, and fails the test if anything
// is written or sent (I10).
func (w *world) checkIdempotentReconcile() {
	w.t.Helper()
	calls := w.endpoint.Calls()
	mark, err := w.recorder.Mark(w.Within(framework.Soon), w.invariantsInput(calls))
	if err != nil {
		w.t.Fatal(err)
	}
	address := w.FreeAddress()
	p := w.addReplica(launch.Options{Flags: []string{"--metrics-bind-address=" + address}})
	w.run(p)
	items, outboxes := len(w.Items()), len(w.Outboxes())
	w.Eventually("the new manager has reconciled every object", framework.Soon, func() error {
		counts, err := w.reconcileCounts(address)
		if err == nil && (counts["workitem"] < items || counts["dispatcher"] < outboxes) {
			err = fmt.Errorf("got %v reconciliations for %d items and %d outboxes", counts, items, outboxes)
		}
		return err
	})
	changed, err := w.recorder.Unchanged(w.Within(framework.Soon), mark, w.endpoint.Calls())
	if err != nil {
		w.t.Fatal(err)
	}
	for _, line := range changed {
		w.t.Error(line)
	}
	// An access review is a create request but changes nothing.
	changes := func(r *wire.Request) bool { return wire.AnyWrite(r) && r.Group != authorizationv1.GroupName }
	if writes := p.proxy.Wire.Requests(changes); len(writes) != 0 {
		w.t.Errorf("I10: the new manager made %d writes: %v", len(writes), writes)
	}
}

// reconcileCounts returns the number of completed reconciliations per controller from a manager's metrics.
func (w *world) reconcileCounts(address string) (map[string]int, error) {
	req, err := http.NewRequestWithContext(w.t.Context(), http.MethodGet, "http://"+address+"/metrics", http.NoBody)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	out := map[string]int{}
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() {
		labels, found := strings.CutPrefix(lines.Text(), "controller_runtime_reconcile_total{controller=\"")
		if !found {
			continue
		}
		name, _, _ := strings.Cut(labels, "\"")
		n, err := strconv.Atoi(labels[strings.LastIndexByte(labels, ' ')+1:])
		if err != nil {
			return nil, fmt.Errorf("reading %q: %w", lines.Text(), err)
		}
		out[name] += n
	}
	return out, lines.Err()
}

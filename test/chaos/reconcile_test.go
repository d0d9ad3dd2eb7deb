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

// secondPass starts one more manager, which looks at everything once, and fails the test
// if anything is written or called (I10).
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
	w.Eventually("one more manager has looked at everything", framework.Soon, func() error {
		counts, err := w.reconcileCounts(address)
		if err == nil && (counts["workitem"] < items || counts["dispatcher"] < outboxes) {
			err = fmt.Errorf("it has made %v passes over %d items and %d outboxes", counts, items, outboxes)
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
	// To ask what one may do is a create, and changes nothing.
	changes := func(r *wire.Request) bool { return wire.AnyWrite(r) && r.Group != authorizationv1.GroupName }
	if writes := p.proxy.Wire.Requests(changes); len(writes) != 0 {
		w.t.Errorf("I10: it made %d writes: %v", len(writes), writes)
	}
}

// passes reads from a manager's metrics how many passes each controller has completed.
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

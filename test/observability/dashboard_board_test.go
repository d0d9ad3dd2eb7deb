// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package observability

import "testing"

// The board's series have its own namespace, so the namespace variable must not hide them.
func TestDashboardShowsTheBoard(t *testing.T) {
	t.Parallel()
	series := map[string]string{
		`workitem_controller_info{controller="board",pod="a"}`:      "1 stale",
		`workitem_board_request_seconds_count{code="200",pod="a"}`:  "0+60x60",
		`workitem_board_request_seconds_count{code="200",pod="b"}`:  "0+60x60",
		`workitem_board_sign_ins_total{outcome="rejected",pod="a"}`: "0+60x60",
		`workitem_board_cache_stale{kind="WorkItem",pod="a"}`:       "1x60",
		`workitem_board_cache_stale{kind="WorkItem",pod="b"}`:       "0x60",
	}
	checkPanel(t, "Replicas", series, map[string]int{`{controller="board"}`: 0, `{controller="workitem"}`: 0, `{controller="dispatcher"}`: 0})
	checkPanel(t, "Board requests per minute", series, map[string]int{`{code="200"}`: 120})
	checkPanel(t, "Board sign-ins per minute", series, map[string]int{`{outcome="rejected"}`: 60})
	checkPanel(t, "Board replicas with a stale cache", series, map[string]int{`{kind="WorkItem"}`: 1})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
)

func TestRotatedPagerDutyKeysStillResolveTheirIncidents(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	pager := openIncidents(term, "renew")
	for _, key := range []string{"second", "third"} {
		term.expect("echo "+key+" | kubectl workitem provider create pagerduty pager --replace", 0, "replaced")
	}

	term.expect("kubectl workitem complete renew", 0)

	resolve := string(term.AwaitCalls(pager, 2)[1].Body)
	if !strings.Contains(resolve, `"routing_key":"r0uting"`) || !strings.Contains(resolve, `"resolve"`) {
		t.Errorf("got %s, want a resolve with the key that opened the incident", resolve)
	}
	term.expect("kubectl get secret pager -o go-template='{{index .data \"routing-key\" | base64decode}}'", 0, "third second r0uting")
}

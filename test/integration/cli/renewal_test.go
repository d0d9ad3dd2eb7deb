// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
)

func TestRescheduleAndRenew(t *testing.T) {
	t.Parallel()
	term := openTerminal(t)
	term.StartManager()
	term.Provider("team-chat", nil)
	term.expect("kubectl workitem create support-contract --due 2090-01-10 --renew 1y --notify team-chat", 0)
	term.record("kubectl workitem reschedule support-contract --to 2090-02-15")
	term.checkGolden("reschedule")
	for range 2 { // A script that retries must not skip a year.
		term.expect("kubectl workitem complete support-contract --due 2090-02-15T09:00:00Z --wait", 0)
	}
	term.awaitObserved("support-contract")
	term.expect("kubectl get workitem support-contract", 0, " 2091-02-15 ")
	term.expect("kubectl workitem complete support-contract --next none --due 2091-02-15T09:00:00Z --wait", 0)
	term.expect("kubectl workitem explain support-contract", 0, "Warning: the item has spec.renewal")
}

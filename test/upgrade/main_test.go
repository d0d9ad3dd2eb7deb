// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// The stored formats, each named by the commit that introduced it.
const (
	// threeKinds predates reminders, shared providers, schedules and sources.
	threeKinds = "fcd4b56"
	// fiveKinds predates history, grouping, digests, deletion resolves and restores.
	fiveKinds = "0e26efe"
	// withHistory is the first whose fixture has all of those.
	withHistory = "3b38408"
	// withRenewals adds renewals, tickets and editable Slack messages. Its fixture also has imported items.
	withRenewals = "2d021a5c"
	// numberedDeadlines adds numbered deadlines, ticket comments, retained source items and items from the board.
	numberedDeadlines = "8bcdf6fc"
	// wholeDays adds whole days, halfway reminders, Degraded, rerouted mail, notes on snoozes and remembered columns.
	wholeDays = "f88c4f5c"
	// actionRecords adds dueDate, records of actions, lapsed actions, outboxes that close tickets, and adopted items.
	actionRecords = "bccaab6f"
)

// formats are the commits that have a fixture, oldest first. A release that stores nothing new needs none.
var formats = []string{threeKinds, fiveKinds, withHistory, withRenewals, numberedDeadlines, wholeDays, actionRecords}

// isAtLeast reports whether a fixture has a format or a later one. The name of a fixture starts with its commit.
func isAtLeast(fixture, format string) bool {
	commit, _, _ := strings.Cut(fixture, "-")
	return slices.Index(formats, commit) >= slices.Index(formats, format)
}

// namespace is the namespace of the recorded objects. It is fixed because the stored payloads contain it.
const namespace = "released"

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

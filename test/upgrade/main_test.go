// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os"
	"slices"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	// firstRelease predates reminders, shared providers, schedules and sources.
	firstRelease = "fcd4b56"
	// secondRelease predates history, grouping, digests, deletion resolves and restores.
	secondRelease = "0e26efe"
	// thirdRelease is the first whose fixture has all of those.
	thirdRelease = "3b38408"
	// fourthRelease adds renewals, tickets and editable Slack messages. Its fixture also has imported items.
	fourthRelease = "2d021a5c"
	// fifthRelease adds numbered deadlines, ticket comments, retained source items and items from the board.
	fifthRelease = "8bcdf6fc"
	// sixthRelease adds whole days, halfway reminders, Degraded, rerouted mail, notes on snoozes and remembered columns.
	sixthRelease = "f88c4f5c"
)

// releases are the commits that have a fixture, oldest first. A release that stores nothing new needs none.
var releases = []string{firstRelease, secondRelease, thirdRelease, fourthRelease, fifthRelease, sixthRelease}

// previousRelease is the only release that can run side by side with this version, and to which it can be rolled back.
// It stores the same fields as sixthRelease.
const previousRelease = "e2c20cec"

// isAtLeast reports whether a release is the other one or a later one.
func isAtLeast(commit, other string) bool {
	return slices.Index(releases, commit) >= slices.Index(releases, other)
}

// buildManager returns the path of a release's manager.
func buildManager(t *testing.T, release string) string {
	t.Helper()
	skipOlderReleases(t, release)
	return framework.BuildRelease(t, release, "manager")
}

// skipOlderReleases leaves the releases before the previous one to a full run. They have other dependencies, which take minutes
// to compile.
func skipOlderReleases(t *testing.T, release string) {
	t.Helper()
	if release != previousRelease {
		framework.SkipUnlessFullRun(t, "make test-integration-full")
	}
}

// namespace is the namespace of the recorded objects. It is fixed because the stored payloads contain it.
const namespace = "released"

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

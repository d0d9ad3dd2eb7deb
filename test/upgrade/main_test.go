// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"os"
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// firstRelease predates reminders, shared providers, schedules and sources.
const firstRelease = "fcd4b56"

// releases are the commits whose objects are taken over, and beside whose managers this one runs.
var releases = []string{firstRelease, "0e26efe"}

// namespace is where the recorded objects are: it is a part of the frozen bodies.
const namespace = "released"

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

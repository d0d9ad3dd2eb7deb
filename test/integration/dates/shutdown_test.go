// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestSchedule_ShutdownDuringAWriteLogsNoError(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	startPlanner(env, &offsetClock{}).ExpectCleanShutdownDuring(commitSchedule, func() {
		env.Create(newSchedule(env, "review", "0 9 * * *"))
	})
}

func TestSource_ShutdownDuringAWriteLogsNoError(t *testing.T) {
	env := framework.New(t)
	startSources(env).ExpectCleanShutdownDuring(wire.Is("update", "workitemsources/status"), func() {
		createSource(env, "licenses", configMapSpec)
	})
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestComplete_RefusesAPeriodThatWouldShiftALateItem(t *testing.T) {
	t.Parallel()
	const late, complete = "sync 2026-10-15T06:00:00Z; ", "complete x --next "
	const remedy, quiet = "--next 2027-10-15 to count from that due time, or --next 2027-12-01", "!from today"
	const unchanged, refused = "Active 2026-10-15", cmdutil.ExitFailed
	runStories(t, map[string]story{
		"late":                {steps: late + complete + "1y", state: unchanged, output: remedy, code: refused},
		"without an interval": {steps: "every none; " + late + complete + "365d", state: unchanged, output: remedy, code: refused},
		"remedy":              {steps: late + complete + "2027-10-15", state: "Active 2027-10-15"},
		"a period has passed": {steps: late + complete + "1mo", state: unchanged, output: "--next 2026-12-15", code: refused},
		"on the day":          {steps: "sync 2026-12-01T06:00:00Z; " + complete + "1y", state: "Active 2027-12-01", output: quiet},
		"early":               {steps: complete + "1y", state: "Active 2027-12-01", output: quiet},
		"a date":              {steps: late + complete + "2027-12-01", state: "Active 2027-12-01", output: quiet},
	})
}

func TestPeriodKeepsTheHourOfAnAllDayItem(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"complete x --next 1y", "reschedule x --to 1y", "reschedule x --to 365d"} {
		item := wrappers.MakeWorkItem("x", "ops").Obj()
		item.Spec.DueDate = "2027-03-10"
		item.Spec.TimeZone = "Asia/Tokyo"
		sh := clitest.NewShell(t, interceptor.Funcs{}, item)
		sh.Clock.SetTime(time.Date(2027, time.January, 9, 15, 9, 24, 0, time.UTC)) // It is the 10th in Tokyo.
		out, errOut, _ := sh.Run(command)
		if got := sh.GetItem("x").Spec.Rescheduled; got == nil || got.DueDate != "2028-01-10" {
			t.Errorf("%s: got %+v, want the whole day 2028-01-10:\n%s%s", command, got, out, errOut)
		}
	}
}

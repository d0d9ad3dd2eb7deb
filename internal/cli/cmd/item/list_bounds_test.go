// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestList_SelectsAllDayWorkByTimeOrByDayAsTheBoundIsWritten(t *testing.T) {
	t.Parallel()
	// It is 09:00 UTC on 1 December. In Sydney, the work is due at 09:00 on 2 December, which is 13 hours later.
	for zone, tc := range map[string]struct {
		due, cron string
		isListed  map[string]bool
	}{
		"UTC": {"2026-12-01T13:00:00Z", "0 13 1 12 *", map[string]bool{
			"--due-to now":                           false,
			"--due-to 3h":                            false,
			"--due-to 4h":                            true,
			"--due-to 12:00":                         false,
			"--due-to 2026-12-01T12:59:59Z":          false,
			"--due-to today":                         true,
			"--due-from now":                         true,
			"--due-from 4h":                          true,
			"--due-from 5h":                          false,
			"--due-from 2026-12-01T13:00:01Z":        false,
			"--due-from today --due-to now":          false,
			"--due-from 14:00 --due-to 2026-12-01":   false,
			"--due-from 12:00 --due-to 2026-12-01":   true,
			"--due-from 2026-12-01 --due-to tuesday": true,
		}},
		"Australia/Sydney": {"2026-12-01T22:00:00Z", "0 9 2 12 *", map[string]bool{
			"--due-to 2026-12-01":                false,
			"--due-to 14h":                       true,
			"--due-to 2026-12-01T23:59:59Z":      true,
			"--due-from 2026-12-02":              true,
			"--due-from 1d":                      false,
			"--due-from 2026-12-02T00:00:00Z":    false,
			"--due-from now --due-to 14h":        true,
			"--due-from now --due-to 2026-12-02": true,
		}},
	} {
		due, err := time.Parse(time.RFC3339, tc.due)
		if err != nil {
			t.Fatal(err)
		}
		item := wrappers.MakeWorkItem("existing", "ops").Due(due).Obj()
		item.Spec.AllDay = true
		item.Spec.TimeZone = zone
		schedule := &v1alpha1.WorkItemSchedule{
			Namespace: "ops", Name: "planned", CreationTimestamp: metav1.NewTime(clitest.Now),
			Spec: v1alpha1.WorkItemScheduleSpec{Schedule: tc.cron, TimeZone: zone, Template: v1alpha1.WorkItemTemplate{
				Spec: v1alpha1.WorkItemTemplateSpec{Title: "Planned", AllDay: true, TimeZone: zone},
			}},
		}
		s := clitest.NewShell(t, interceptor.Funcs{}, item, schedule)
		for flags, want := range tc.isListed {
			out, errOut, code := s.Run("list --scheduled -o jsonpath={.items[*].spec.dueTime} " + flags)
			wantCount := 0
			if want {
				wantCount = 2
			}
			if code != cmdutil.ExitOK || strings.Count(out, tc.due) != wantCount {
				t.Errorf("%s, %s: got %q and %q, want %s %d times", zone, flags, out, errOut, tc.due, wantCount)
			}
		}
	}
}

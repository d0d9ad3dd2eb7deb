// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"maps"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

func TestImport_KeepsPeriodsThatWereStoredInAnotherSpelling(t *testing.T) {
	t.Parallel()
	const file = "Name,Due,Notice\nLease,2027-12-05,"
	// stored is what bccaab6f made of typed.
	for name, c := range map[string]struct{ typed, stored, typedCell, storedCell string }{
		"reminders":            {typed: "--remind 168h0m0s,2w,90.9s=chat", stored: "--remind 7d,2w,1m30s=chat"},
		"repeat":               {typed: "--repeat 1.5h", stored: "--repeat 1h30m"},
		"renewal":              {typed: "--renew 1w2d", stored: "--renew 9d"},
		"renewal in hours":     {typed: "--renew 48h", stored: "--renew 2d"},
		"a cell beside a flag": {"--column remind=Notice --remind 24h0s", "--column remind=Notice --remind 1d", "1.5h", "1h30m"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := clitest.NewShell(t, interceptor.Funcs{})
			runImport(t, s, importInZone+" "+c.stored, file+c.storedCell, cmdutil.ExitOK, "1 to create")
			checkUnchanged := func() {
				t.Helper()
				before := listItemVersions(t, s)
				runImport(t, s, importInZone+" "+c.typed, file+c.typedCell, cmdutil.ExitOK, "1 unchanged")
				if !maps.Equal(before, listItemVersions(t, s)) {
					t.Errorf("the import wrote %+v, want no write", s.GetItem("lease").Spec)
				}
			}
			checkUnchanged()
			editItem(t, s, "lease", func(spec *v1alpha1.WorkItemSpec) {
				spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
				spec.RepeatEvery = "3d"
				spec.Renewal = &v1alpha1.Renewal{Every: "1y"}
			})
			checkUnchanged()
		})
	}
}

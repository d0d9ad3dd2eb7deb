// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

func TestImportAndCreate_EncodeLinks(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"https://a.example/Büro":              "https://a.example/B%C3%BCro",
		"https://a.example/a%20b/é?q=ü&r=1#日": "https://a.example/a%20b/%C3%A9?q=%C3%BC&r=1#%E6%97%A5",
		"https://Bücher.example:8443/ü":       "https://xn--bcher-kva.example:8443/%C3%BC",
		"https://A.example/{a}|b?c=%2f":       "https://A.example/{a}|b?c=%2f",
	} {
		file := "Title,Due,Link\nA,2027-03-01," + link + "\n"
		s := newImportedShell(t, file)
		runImport(t, s, importInZone, file, cmdutil.ExitOK, "1 unchanged")
		runImport(t, s, importInZone+" --import-name cards", "Title,Due,Card URL\nB,2027-03-01,"+link+"\n", cmdutil.ExitOK)
		runImport(t, s, "create c --link "+link, "", cmdutil.ExitOK)
		for _, name := range []string{"a", "b", "c"} {
			if got := s.GetItem(name).Spec.Links; len(got) != 1 || got[0].URL != want {
				t.Errorf("%s: got the links %v, want %s", name, got, want)
			}
		}
	}
}

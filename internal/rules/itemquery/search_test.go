// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemquery_test

import (
	"net/url"
	"testing"

	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestSearchIgnoresAccents(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		search, title string
		isFound       bool
	}{
		{"geneve", "Bail Genève", true},
		{"GENÈVE", "Bail Geneve", true},
		{"genève", "Bail Gene\u0300ve", true},
		{"istanbul", "İstanbul", true},
		{"lodz", "Łódź", true},
		{"strasse", "Hauptstraße", true},
		{"kobenhavn", "København", true},
		{"genova", "Bail Genève", false},
		{"하", "한국", false},
		{"か", "が", false},
	} {
		query, err := parse(t, "search="+url.QueryEscape(tt.search))
		if err != nil {
			t.Fatal(err)
		}
		entry := itemquery.NewEntry(wrappers.MakeWorkItem("x", "ops").Title(tt.title).Obj(), now)
		if got := query.IsMatch(entry); got != tt.isFound {
			t.Errorf("%q finds %q: %t, want %t", tt.search, tt.title, got, tt.isFound)
		}
	}
}

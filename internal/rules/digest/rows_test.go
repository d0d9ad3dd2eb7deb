// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package digest_test

import (
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/digest"
)

func TestInvalidRowsHaveNoLinks(t *testing.T) {
	t.Parallel()
	for _, annotation := range []string{
		"",
		"{",
		`[{"title":"A","item":"../logout"}]`,
		`[{"title":"A","item":"shop/a?b"}]`,
		`[{"item":"shop/a"}]`,
		"[" + strings.Repeat(`{"title":"A","item":"shop/a"},`, 200) + "{}]",
	} {
		item := &v1alpha1.WorkItem{}
		item.Annotations = map[string]string{"workitem.dev/digest-rows": annotation}
		for _, link := range digest.ListRowLinks(item, "https://board.example.com") {
			if link.URL != "" {
				t.Errorf("%.50s: got %s, want no link", annotation, link.URL)
			}
		}
	}
}

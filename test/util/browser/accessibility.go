// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package browser

import (
	"context"
	"os/exec"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
)

var readAxe = sync.OnceValues(func() ([]byte, error) {
	return exec.CommandContext(context.Background(), "node", "-p", `require("axe-core").source`).Output()
})

// FindViolations returns what axe-core finds on the open page with its default rules. It also reports a page that scrolls
// sideways. The page must allow JavaScript.
func FindViolations(tab context.Context, t *testing.T) []string {
	t.Helper()
	source, err := readAxe()
	if err != nil {
		prerequisite.SkipOrFailf(t, "axe-core is missing: run make test-tools")
	}
	if !Evaluate[bool](tab, t, `"axe" in window`) {
		Evaluate[chromedp.Void](tab, t, string(source))
	}
	found := Evaluate[[]string](tab, t, `axe.run().then(result => result.violations.flatMap(
		rule => rule.nodes.map(node => rule.id + ": " + node.html + ": " + node.failureSummary)))`)
	if Evaluate[bool](tab, t, "document.documentElement.scrollWidth > document.documentElement.clientWidth") {
		found = append(found, "the page scrolls sideways")
	}
	return found
}

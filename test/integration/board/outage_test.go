// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

func TestPagesNameAnOutagePlainlyAndRecover(t *testing.T) {
	s := newEditingSite(t)
	s.startAsEditor()
	list := keyboard{browser.StartForTest(t), t}
	list.navigate(s.url + "/?mine=false")
	list.press("Sign in")
	list.press("editor")
	item := openTab(list.tab, t)

	outage := s.api.Wire.Inject(func(*wire.Request) bool { return true }, 0, wire.Unreachable())
	s.Await("the end of the watches", s.api.ExpireWatches(t.Context()))
	item.navigate(s.itemURL("example"))
	item.expect("Temporarily unavailable", "!127.0.0.1")
	s.awaitText(list.tab, "cluster is not responding")
	list.expect("!127.0.0.1", "!board is not responding", "!watch")

	outage.Remove()
	s.awaitText(item.tab, "Upcoming notifications")
	s.awaitText(list.tab, "!not responding")
	list.expect(s.GetItem("example").Spec.Title)
}

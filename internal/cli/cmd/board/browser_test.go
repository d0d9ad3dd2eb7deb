// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/watch"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/clitest"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/board"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/prerequisite"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const largeCount, largeOverdueCount = 10_000, 3000

// newLargeBoard returns a board whose items are an hour apart. The newest overdue item is the only critical one. The
// items come from memory, because creating them would take most of the time.
func newLargeBoard(tb testing.TB) *board.Server {
	tb.Helper()
	items := make([]v1alpha1.WorkItem, largeCount)
	for i := range items {
		due := clitest.Now.Add(time.Duration(i+1-largeOverdueCount) * time.Hour)
		items[i] = *wrappers.MakeWorkItem(fmt.Sprintf("item-%04d", i), "ops").Title(fmt.Sprintf("Renew certificate %04d", largeCount-1-i)).
			Assignee([]string{"ada", "ben", ""}[i%3]).Due(due).Notify("chat").Obj()
	}
	items[largeOverdueCount-1].Spec.Priority = v1alpha1.PriorityCritical
	items[7777].Spec.Description = "Ask the <b>registrar</b>"
	return openBoard(tb, interceptor.NewClient(nil, interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			if l, ok := list.(*v1alpha1.WorkItemList); ok {
				l.Items = items
			}
			return nil
		},
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return watch.NewFake(), nil
		},
	}), labels.Everything())
}

// window is a browser that fails the test on any error.
type window struct {
	*browser.Browser

	t *testing.T
}

func openWindow(t *testing.T) *window {
	t.Helper()
	path, ok := browser.Find()
	if !ok {
		prerequisite.SkipOrFailf(t, "chromium is not on PATH: run make test-tools")
	}
	b, err := browser.Start(t.Context(), path, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	return &window{b, t}
}

func (w *window) check(errs ...error) {
	w.t.Helper()
	if err := errors.Join(errs...); err != nil {
		w.t.Fatal(err)
	}
}

// follow opens the link with the given text by keyboard.
func (w *window) follow(text string) {
	w.t.Helper()
	w.check(w.Evaluate(fmt.Sprintf(`[...document.links].find(a => a.textContent === %q).focus()`, text), nil))
	w.check(w.Submit())
}

// search submits the form with text in its search field.
func (w *window) search(text string) {
	w.t.Helper()
	w.check(w.Evaluate(`(field => { field.focus(); field.select(); })(document.querySelector("[name=search]"))`, nil), w.Type(text))
	w.check(w.Submit())
}

// expect checks that the first element that matches a selector contains a text.
func (w *window) expect(selector, want string) {
	w.t.Helper()
	var got string
	w.check(w.Evaluate(fmt.Sprintf(`document.querySelector(%q)?.textContent ?? ""`, selector), &got))
	if !strings.Contains(got, want) {
		w.t.Errorf("%s has %q, want %q", selector, got, want)
	}
}

// collectRows follows the Next links from the open page. It fetches the pages, which is faster than displaying them.
const collectRows = `(async () => {
  const rows = [];
  for (let page = document; ; ) {
    rows.push(...[...page.querySelectorAll("tbody th a")].map(a => a.id));
    const next = page.querySelector("a[rel=next]");
    if (!next) return {rows: rows.length, distinct: new Set(rows).size};
    page = new DOMParser().parseFromString(await (await fetch(next.getAttribute("href"))).text(), "text/html");
  }
})()`

func TestBoard_WorksInABrowserWithTenThousandItems(t *testing.T) {
	t.Parallel()
	w := openWindow(t)
	server := httptest.NewServer(newLargeBoard(t))
	t.Cleanup(server.Close)
	w.check(w.SetView(browser.View{Width: 360, Scale: 1, Zone: "UTC"}), w.Open(server.URL+"/TOKEN/"))

	w.expect("h1", "3000 overdue, 3000 unacknowledged")
	w.expect("tbody tr", "item-2999")
	w.expect("tbody tr", "Critical")
	w.expect("tbody time", "1 Dec 2026")
	var seen struct{ Rows, Distinct int }
	if w.check(w.Evaluate(collectRows, &seen)); seen.Rows != largeCount || seen.Distinct != largeCount {
		t.Errorf("the pages have %+v, want each of the %d items once", seen, largeCount)
	}
	w.follow("Last")
	w.expect("caption", "9901 to 10000 of 10000 items")

	w.follow("Due")
	w.expect("[aria-sort=ascending]", "Due")
	w.expect("tbody tr", "item-0000")
	w.follow("Due")
	w.follow("Next")
	w.expect("[aria-sort=descending]", "Due")
	w.expect("tbody tr", "item-9899")

	w.search("<b>Registrar")
	w.expect("tbody tr:only-child", "item-7777")
	w.expect("#hidden", "The filters hide 3000 overdue items.")
	w.expect("[aria-sort=descending]", "Due")
	w.follow("Clear filters")

	w.follow("Months")
	w.expect("tbody tr:nth-child(4) th", "February 2027")
	w.expect("tbody tr:nth-child(4) td", "672") // 28 days of 24 items.
	w.follow("February 2027")
	w.expect("caption", "1 to 100 of 672 items")
	w.expect("tbody time", "1 Feb 2027")
	if errs := w.ConsoleErrors(); len(errs) > 0 {
		t.Errorf("the console has errors: %s", errs)
	}

	w.check(w.DisableScripts(), w.Open(server.URL+"/TOKEN/"))
	w.search("item-0042")
	w.expect("noscript a", "Reload")
	w.expect("tbody tr:only-child", "item-0042")

	// The check above would also pass if the browser reported no errors at all.
	if w.check(w.Open(server.URL+"/TOKEN/?page=0"), w.Evaluate("0", nil)); len(w.ConsoleErrors()) == 0 {
		t.Error("the console has no error for an invalid request")
	}
}

// Each request rebuilds the inventory, as the requests of a single viewer do.
func BenchmarkOverview(b *testing.B) {
	server := newLargeBoard(b)
	for name, path := range map[string]string{"first": "", "search": "?search=registrar", "sorted": "?sort-by=title&page=50", "months": "months"} {
		b.Run(name, func(b *testing.B) {
			var size int
			for b.Loop() {
				server.Clock.(*clocktesting.FakeClock).Step(time.Second)
				w := httptest.NewRecorder()
				server.ServeHTTP(w, httptest.NewRequest(http.MethodGet, address+path, http.NoBody))
				size = w.Body.Len()
			}
			b.ReportMetric(float64(size), "bytes/page")
		})
	}
}

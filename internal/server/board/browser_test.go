// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/watch"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/test/util/browser"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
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

// recordConsoleErrors records uncaught exceptions and logged errors, such as violations of the Content-Security-Policy.
// It does not use chromedp.Console, which cannot report that there are no more messages.
func recordConsoleErrors(tab context.Context, t *testing.T) (recorded func() []string) {
	t.Helper()
	var mu sync.Mutex
	var errs []string
	err := chromedp.Listen(tab, func(event any) {
		mu.Lock()
		defer mu.Unlock()
		switch e := event.(type) {
		case *runtime.EventExceptionThrown:
			errs = append(errs, (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error())
		case *runtime.EventConsoleAPICalled:
			if e.Type == runtime.ConsoleAPICalledTypeError {
				args, _ := json.Marshal(e.Args) // They were decoded from JSON.
				errs = append(errs, string(args))
			}
		case *log.EventEntryAdded:
			if e.Entry.Level == log.EntryLevelError {
				errs = append(errs, e.Entry.URL+": "+e.Entry.Text)
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return func() []string {
		browser.Evaluate[int](tab, t, "0") // The listener receives all earlier events before this returns.
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(errs)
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
	tab := browser.StartForTest(t)
	consoleErrors := recordConsoleErrors(tab, t)
	follow := func(linkText string) {
		t.Helper()
		browser.Evaluate[chromedp.Void](tab, t, fmt.Sprintf(`[...document.links].find(a => a.textContent === %q).focus()`, linkText))
		browser.Submit(tab, t)
	}
	search := func(text string) {
		t.Helper()
		browser.Evaluate[chromedp.Void](tab, t, `(field => { field.focus(); field.select(); })(document.querySelector("[name=search]"))`)
		browser.Do(tab, t, chromedp.KeyEvent(text))
		browser.Submit(tab, t)
	}
	expect := func(selector, want string) {
		t.Helper()
		if got := browser.Evaluate[string](tab, t, fmt.Sprintf(`document.querySelector(%q)?.textContent ?? ""`, selector)); !strings.Contains(got, want) {
			t.Errorf("%s has %q, want %q", selector, got, want)
		}
	}
	server := httptest.NewServer(newLargeBoard(t))
	t.Cleanup(server.Close)
	browser.Do(tab, t, browser.SetView(browser.View{Width: 1280, Scale: 1, Zone: "UTC"}), chromedp.Navigate(server.URL+"/TOKEN/"))

	expect("#summary", "3000 overdue, 3000 unacknowledged")
	expect(".row", "certificate 7000")
	expect(".row", "Critical")
	expect("tbody time", "Today")
	if seen := browser.Evaluate[struct{ Rows, Distinct int }](tab, t, collectRows); seen.Rows != largeCount || seen.Distinct != largeCount {
		t.Errorf("the pages have %+v, want each of the %d items once", seen, largeCount)
	}
	follow("Last")
	expect("caption", "9901 to 10000 of 10000 deadlines")

	follow("Due date")
	expect("[aria-sort=ascending]", "Due date")
	expect(".row", "certificate 9999")
	follow("Due date")
	follow("Next")
	expect("[aria-sort=descending]", "Due date")
	expect(".row", "certificate 0100")

	search("<b>Registrar")
	expect("tbody tr:only-child", "certificate 2222")
	expect("#hidden", "The filters hide 3000 overdue deadlines.")
	expect("[aria-sort=descending]", "Due date")
	follow("Clear filters")

	follow("Months")
	expect("tbody tr:nth-child(4) th", "February 2027")
	expect("tbody tr:nth-child(4) td", "672") // 28 days of 24 items.
	follow("February 2027")
	expect("caption", "1 to 100 of 672 deadlines")
	expect("tbody time", "1 Feb 2027")
	if errs := consoleErrors(); len(errs) > 0 {
		t.Errorf("the console has errors: %s", errs)
	}

	if _, err := chromedp.Call(tab, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}); err != nil {
		t.Fatal(err)
	}
	browser.Do(tab, t, chromedp.Navigate(server.URL+"/TOKEN/"))
	search("item-0042")
	expect("noscript a", "Reload")
	expect(".group + .row:last-child", "certificate 9957")

	// The check above would also pass if the browser reported no errors at all.
	browser.Do(tab, t, chromedp.Navigate(server.URL+"/TOKEN/?page=0"))
	if len(consoleErrors()) == 0 {
		t.Error("the console has no error for an invalid request")
	}
}

func TestListFitsAPhone(t *testing.T) {
	t.Parallel()
	tab := browser.StartForTest(t)
	get := openTeamWith(t, makeDeadline("finance", "audit", "carla.rossi-bianchi@finance.example.com", -1), makeDeadline("legal", "lease", "", 4))
	page := get("")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, page) }))
	t.Cleanup(server.Close)
	browser.Do(tab, t, browser.SetView(browser.View{Width: 390, Scale: 1, Zone: "Pacific/Honolulu"}), chromedp.Navigate(server.URL))
	for want, condition := range map[string]string{
		"the first row in the upper half of the screen": `document.querySelector(".row").getBoundingClientRect().bottom < 844 / 2`,
		"the whole address on one line":                 `(e => e.offsetHeight < 30 && e.scrollWidth <= e.clientWidth)(document.querySelector(".owner bdi"))`,
		"the date in the board's time zone":             `document.querySelector(".date").innerText === "30 Nov"`,
	} {
		if !browser.Evaluate[bool](tab, t, condition) {
			t.Errorf("want %s", want)
		}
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

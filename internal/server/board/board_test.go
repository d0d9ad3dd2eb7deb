// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/watch"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
)

// newBoard returns a board for the namespace ops.
func newBoard(t *testing.T, funcs interceptor.Funcs, objects ...client.Object) *board.Server {
	t.Helper()
	return openBoard(t, clitest.NewShell(t, funcs, objects...).Client, labels.Everything())
}

func openBoard(tb testing.TB, c client.WithWatch, selector labels.Selector) *board.Server {
	tb.Helper()
	o := board.Options{Client: c, Clock: clocktesting.NewFakeClock(clitest.Now), Warn: func(string, error) {}}
	b, err := board.Open(tb.Context(), o, selector)
	if err != nil {
		tb.Fatal(err)
	}
	return b
}

// sampleItems returns the shared sample with a spec that matches each status, because the board evaluates the spec.
func sampleItems() []client.Object {
	items := clitest.SampleItems()
	items[0].(*v1alpha1.WorkItem).Spec.State = v1alpha1.StateCompleted
	return items
}

func fetchPage(t *testing.T, b *board.Server, method, address string) (status int, text string) {
	t.Helper()
	w := httptest.NewRecorder()
	b.ServeHTTP(w, httptest.NewRequest(method, address, http.NoBody))
	return w.Code, w.Body.String()
}

const address = "http://127.0.0.1:8001/TOKEN/"

// assertContainsInOrder checks that the page body contains texts in the given order.
func assertContainsInOrder(t *testing.T, page string, texts ...string) {
	t.Helper()
	_, rest, _ := strings.Cut(page, "<body")
	for _, text := range texts {
		_, after, ok := strings.Cut(rest, text)
		if !ok {
			t.Fatalf("%q not found in the rest of the page:\n%s", text, stripTags(rest))
		}
		rest = after
	}
}

func TestBoard_ListsOverdueItemsFirst(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, sampleItems()...)
	status, page := fetchPage(t, b, http.MethodGet, address)
	if status != http.StatusOK {
		t.Errorf("got status %d", status)
	}
	assertContainsInOrder(t, page, "2 overdue, 2 unacknowledged", "items/ops/d-very-late", "2 hours late", "items/ops/c-late", "items/ops/e-soon", "items/ops/b-later", "1 finished deadline")
	if strings.Contains(page, "f-elsewhere") {
		t.Error("the board shows an item from another namespace")
	}
}

func TestBoard_RequiresTokenAndLoopbackHost(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{}, sampleItems()...)
	for _, c := range []struct {
		method, address string
		want            int
	}{
		{http.MethodGet, "http://localhost:9000/TOKEN/", http.StatusOK}, // For example through ssh -L.
		{http.MethodHead, address, http.StatusOK},
		{http.MethodGet, address + "items/ops/c-late", http.StatusOK},
		{http.MethodGet, address + "items/ops/none", http.StatusNotFound},
		{http.MethodGet, address + "items/c-late", http.StatusNotFound},
		{http.MethodGet, "http://127.0.0.1:8001/", http.StatusNotFound},
		{http.MethodGet, "http://127.0.0.1:8001/TOKE/", http.StatusNotFound},
		{http.MethodGet, "http://board.example:8001/TOKEN/", http.StatusMisdirectedRequest},
		{http.MethodGet, "http://127.0.0.1.board.example/TOKEN/", http.StatusMisdirectedRequest},
		{http.MethodPost, address, http.StatusMethodNotAllowed},
	} {
		status, page := fetchPage(t, b, c.method, c.address)
		if status != c.want {
			t.Errorf("%s %s: got status %d, want %d", c.method, c.address, status, c.want)
		}
		if status != http.StatusOK && strings.Contains(page, "very-late") {
			t.Errorf("%s %s shows an item", c.method, c.address)
		}
	}
}

// The item is read once, regardless of the number of page loads.
func TestBoard_CachesItemPage(t *testing.T) {
	t.Parallel()
	var reads atomic.Int32
	b := newBoard(t, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			reads.Add(1)
			return c.Get(ctx, key, obj, opts...)
		},
	}, sampleItems()...)
	for range 50 {
		_, page := fetchPage(t, b, http.MethodGet, address+"items/ops/c-late")
		assertContainsInOrder(t, page, "All deadlines", "Overdue")
	}
	if n := reads.Load(); n != 1 {
		t.Errorf("the item was read %d times, want once", n)
	}
}

func TestBoard_ShowsAgeOfStaleData(t *testing.T) {
	t.Parallel()
	failureRecorded := make(chan struct{})
	var disconnected atomic.Bool
	var once sync.Once
	b := newBoard(t, interceptor.Funcs{
		Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
			if _, ok := list.(*v1alpha1.WorkItemList); !ok {
				return c.Watch(ctx, list, opts...)
			}
			disconnected.Store(true)
			return nil, errors.New("connection lost")
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if _, ok := list.(*v1alpha1.WorkItemList); !ok || !disconnected.Load() {
				return c.List(ctx, list, opts...)
			}
			once.Do(func() { close(failureRecorded) }) // The watch failure is already recorded.
			return errors.New("connection lost")
		},
	}, sampleItems()...)
	<-failureRecorded
	s, ok := b.Clock.(interface{ Step(d time.Duration) })
	if !ok {
		t.Fatal("the clock is not a fake clock")
	}
	s.Step(4 * time.Minute)
	_, page := fetchPage(t, b, http.MethodGet, address)
	assertContainsInOrder(t, page, "This page is out of date. It was last updated at ", `T09:00:00Z"`, ". Connection lost.", "c-late")
}

func TestBoard_ServesCachedItemPageOnError(t *testing.T) {
	t.Parallel()
	var reads atomic.Int32
	b := newBoard(t, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			if reads.Add(1) > 1 {
				return errors.New("connection lost")
			}
			return c.Get(ctx, key, obj, opts...)
		},
	}, sampleItems()...)
	item := address + "items/ops/c-late"
	fetchPage(t, b, http.MethodGet, item)
	s, ok := b.Clock.(interface{ Step(d time.Duration) })
	if !ok {
		t.Fatal("the clock is not a fake clock")
	}
	s.Step(time.Minute)
	for range 10 {
		status, page := fetchPage(t, b, http.MethodGet, item)
		if status != http.StatusOK {
			t.Errorf("got status %d", status)
		}
		assertContainsInOrder(t, page, "Title of c-late", "This page is out of date. It was last updated at ", `T09:00:00Z"`, ". Connection lost.")
	}
	if n := reads.Load(); n != 2 {
		t.Errorf("the item was read %d times, want 2 (one success and one failure)", n)
	}
}

func TestBoard_ReportsOutboxesThatCannotBeRead(t *testing.T) {
	t.Parallel()
	b := newBoard(t, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if _, ok := list.(*v1alpha1.NotificationOutboxList); ok {
			return clitest.ErrStorage
		}
		return c.List(ctx, list, opts...)
	}}, sampleItems()...)
	_, page := fetchPage(t, b, http.MethodGet, address)
	assertContainsInOrder(t, page, "Delivery status may be incomplete", clitest.ErrStorage.Error(), "c-late")
}

func TestBoard_OmitsDigests(t *testing.T) {
	t.Parallel()
	_, page := fetchPage(t, newBoard(t, interceptor.Funcs{}, append(sampleItems(), clitest.UnsentDigest())...), http.MethodGet, address)
	assertContainsInOrder(t, page, "2 overdue, 2 unacknowledged")
	if strings.Contains(page, "weekly") {
		t.Error("the board shows a digest")
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"slices"
	"strconv"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// pagedReader lists one item per page, and returns err once pagesLeft are used up.
type pagedReader struct {
	client.Reader

	items     []v1alpha1.WorkItem
	pagesLeft int
	err       error
}

func (r *pagedReader) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	r.pagesLeft--
	if r.pagesLeft < 0 {
		return r.err
	}
	page := list.(*v1alpha1.WorkItemList)
	n, _ := strconv.Atoi((&client.ListOptions{}).ApplyOptions(options).Continue) // The first page has no token.
	page.Items = r.items[n : n+1]
	if n+1 < len(r.items) {
		page.Continue = strconv.Itoa(n + 1)
	}
	return nil
}

func TestSearchForTheOriginalContinuesInTheNextReconcile(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		err           error
		pause         time.Duration
		wantContinued bool
	}{
		"after a timeout":             {err: context.DeadlineExceeded, wantContinued: true},
		"not after a long pause":      {err: context.DeadlineExceeded, pause: liveIndexTTL},
		"not after the token expired": {err: apierrors.NewResourceExpired("too old")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clk, original := clocktesting.NewFakeClock(time.Now()), wrappers.MakeWorkItem("renew", "ops").Obj()
			original.UID, original.Status.UID = "original", "original"
			original.Status.Notifications = []v1alpha1.Intent{intent.New(intent.Identity{WorkItemUID: original.UID}, clk.Now())}
			restored := original.DeepCopy()
			restored.UID = "copy"
			api := &pagedReader{items: []v1alpha1.WorkItem{*original, *restored}, err: tc.err}
			r := New(Options{API: api, Clock: clk, WatchNamespaces: []string{"ops"}})
			observe := func(pages int) (isCopy bool, err error) {
				api.pagesLeft = pages
				p := &reconciliation{Reconciler: r, item: restored, now: clk.Now()}
				err = p.observeOriginal(t.Context())
				return p.facts.IsCopy, err
			}

			if _, err := observe(1); err == nil {
				t.Fatal("an incomplete list was accepted")
			}
			clk.Step(tc.pause)
			if _, err := observe(1); (err == nil) != tc.wantContinued {
				t.Errorf("with time for one more page, the search returned %v", err)
			}
			if isCopy, err := observe(2); err != nil || !isCopy {
				t.Errorf("with time for all pages, the search returned %t, %v", isCopy, err)
			}
		})
	}
}

// indexedItems lists items by indexIncidentUID, as the cache does.
type indexedItems struct {
	client.Client

	items []v1alpha1.WorkItem
}

func (c indexedItems) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	value, _ := (&client.ListOptions{}).ApplyOptions(options).FieldSelector.RequiresExactMatch(indexIncidentUID)
	found := list.(*v1alpha1.WorkItemList)
	for _, item := range c.items {
		if slices.Contains(incidentUIDPrefixes(&item), value) {
			found.Items = append(found.Items, item)
		}
	}
	return nil
}

func TestOnlyTheWholeUIDIdentifiesTheOriginal(t *testing.T) {
	t.Parallel()
	const originalUID types.UID = "8ad7db32-f9b7-4a39-85da-9d9a8e25424d"
	for name, tc := range map[string]struct {
		otherUID types.UID
		wantCopy bool
	}{
		"the original":                 {otherUID: originalUID, wantCopy: true},
		"an item with the same prefix": {otherUID: "8ad1c6e4-52d0-4c1b-9f37-0b6a1d7e93c5"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clk := clocktesting.NewFakeClock(time.Now())
			restored := &v1alpha1.WorkItem{UID: "copy"}
			restored.Status.UID = originalUID
			restored.Status.Notifications = []v1alpha1.Intent{intent.New(intent.Identity{WorkItemUID: originalUID}, clk.Now())}
			other := v1alpha1.WorkItem{UID: tc.otherUID}
			if values := incidentUIDPrefixes(&other); !slices.Equal(values, []string{"8ad"}) {
				t.Errorf("the other item has the index values %q, want only the prefix of its UID", values)
			}

			r := New(Options{Client: indexedItems{items: []v1alpha1.WorkItem{other, *restored}}, Clock: clk})
			p := &reconciliation{Reconciler: r, item: restored, now: clk.Now()}
			if err := p.observeOriginal(t.Context()); err != nil {
				t.Fatal(err)
			}
			if p.facts.IsCopy != tc.wantCopy {
				t.Errorf("IsCopy is %t, want %t", p.facts.IsCopy, tc.wantCopy)
			}
		})
	}
}

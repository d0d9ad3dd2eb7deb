// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"context"
	"strconv"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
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

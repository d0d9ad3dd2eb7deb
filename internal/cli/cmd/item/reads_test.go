// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item_test

import (
	"context"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// listCounts has the number of lists of Leases, and the numbers of Leases and Events in all responses.
type listCounts struct{ leaseLists, leases, events atomic.Int64 }

func (n *listCounts) list(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	err := c.List(ctx, list, opts...)
	switch list := list.(type) {
	case *coordinationv1.LeaseList:
		n.leaseLists.Add(1)
		n.leases.Add(int64(len(list.Items)))
	case *corev1.EventList:
		n.events.Add(int64(len(list.Items)))
	}
	return err
}

func newSentStage() *stage.Stage {
	return clitest.NewOverdueStage(wrappers.MakeProvider("hook", "ops")).RunAttempt(replica, "hook", httpcall.FromStatus(200), 0).Reconcile()
}

func TestSentItemNeedsNoClaimsOrEventsOfOtherItems(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{"explain renew": "Sent", "timeline renew": "Claimed"} {
		s := newSentStage()
		otherClaim := s.Leases[0].DeepCopy()
		otherClaim.Name = "rent-overdue-1"
		s.Leases = append(s.Leases, *otherClaim)
		var counts listCounts
		shell := clitest.NewShellFromStage(t, s, interceptor.Funcs{List: counts.list})
		otherEvent := &corev1.Event{
			Namespace: "ops", Name: "rent.1",
			InvolvedObject: corev1.ObjectReference{Kind: v1alpha1.KindWorkItem, Name: "rent", UID: "rent"},
		}
		if err := shell.Client.Create(t.Context(), otherEvent); err != nil {
			t.Fatal(err)
		}
		out, errOut, code := shell.Run(command)
		if code != cmdutil.ExitOK || errOut != "" || !strings.Contains(out, want) {
			t.Errorf("%s: want %q, got exit code %d, %s\n%s", command, want, code, errOut, out)
		}
		if leases, events := counts.leases.Load(), counts.events.Load(); leases != 1 || events != 0 {
			t.Errorf("%s: got %d Leases and %d Events, want only the item's Lease", command, leases, events)
		}
	}
}

func newStageWithCopies(count int) *stage.Stage {
	s := newSentStage()
	for i := range count {
		ob := s.Outboxes[0].DeepCopy()
		ob.Name += "-" + strconv.Itoa(i)
		s.Outboxes = append(s.Outboxes, *ob)
	}
	return s
}

// client-go logs an error for a request that is cancelled during its response.
func TestDeniedListOfClaimsCancelsNoOtherRequest(t *testing.T) {
	t.Parallel()
	deny := func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		if ctx.Err() != nil {
			t.Errorf("a list has the error %v, want none to be cancelled", ctx.Err())
		}
		if _, isClaims := list.(*coordinationv1.LeaseList); isClaims {
			return apierrors.NewForbidden(coordinationv1.Resource("leases"), "", nil)
		}
		return c.List(ctx, list, opts...)
	}
	out, errOut, code := clitest.NewShellFromStage(t, newStageWithCopies(30), interceptor.Funcs{List: deny}).Run("explain renew")
	if code != cmdutil.ExitOK || errOut != "" {
		t.Errorf("want success, got exit code %d, %s\n%s", code, errOut, out)
	}
}

func TestClaimsOfManyOutboxesTakeOneList(t *testing.T) {
	t.Parallel()
	s := newStageWithCopies(100)
	var counts listCounts
	out, errOut, code := clitest.NewShellFromStage(t, s, interceptor.Funcs{List: counts.list}).Run("explain renew")
	if code != cmdutil.ExitOK || errOut != "" {
		t.Errorf("want success, got exit code %d, %s\n%s", code, errOut, out)
	}
	if lists, leases := counts.leaseLists.Load(), counts.leases.Load(); lists != 1 || leases != 1 {
		t.Errorf("got %d lists with %d Leases, want one of each", lists, leases)
	}
}

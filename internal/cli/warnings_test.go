// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli_test

import (
	"context"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/test/util/clitest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// failRequest fails the nth request, counted from 1, and counts all of them.
func failRequest(n int, requests *int) interceptor.Funcs {
	do := func(request func() error) error {
		*requests++
		if *requests == n {
			return clitest.ErrStorage
		}
		return request()
	}
	return interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			return do(func() error { return c.Get(ctx, key, obj, opts...) })
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			return do(func() error { return c.List(ctx, list, opts...) })
		},
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			return do(func() error { return c.Create(ctx, obj, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			return do(func() error { return c.Patch(ctx, obj, patch, opts...) })
		},
	}
}

// Each request of each command fails in turn.
func TestEveryAPIErrorIsReported(t *testing.T) {
	t.Parallel()
	provider := wrappers.MakeProvider("hook", "ops").URL(clitest.StartReceiver(t, nil).URL())
	for _, command := range []string{
		"list", "explain renew", "timeline renew", "ack renew", "complete renew", "cancel renew --yes", "snooze renew --for 1h", "reopen renew --for 1h",
		"create other --title Other --due 1d --notify hook", "outbox list", "outbox list renew", "schedule list",
		"provider create webhook hook --replace --url https://example.com", "provider test hook" + clitest.LoopbackFlags(t),
	} {
		for n := 1; ; n++ {
			requests := 0
			out, errOut, _ := clitest.NewShellFromStage(t, clitest.NewOverdueStage(provider), failRequest(n, &requests)).Run(command)
			if requests == 0 {
				t.Errorf("%s sent no request: %s", command, errOut)
			}
			if requests < n {
				break
			}
			if !strings.Contains(out+errOut, clitest.ErrStorage.Error()) {
				t.Errorf("%s discards the error of request %d", command, n)
			}
		}
	}
}

func TestWatchErrorsThatAreRetriedAreReported(t *testing.T) {
	t.Parallel()
	watches := 0
	_, errOut, _ := clitest.NewShell(t, interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.SetResourceVersion("1")
			return nil
		},
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			watches++
			switch watches {
			case 1:
				return nil, apierrors.NewServiceUnavailable("shutting down")
			case 2:
				w := watch.NewRaceFreeFake()
				w.Error(&clitest.ErrStorage.ErrStatus)
				return w, nil
			}
			return nil, apierrors.NewUnauthorized("this ends the command")
		},
	}).Run("list --watch")
	if !strings.Contains(errOut, "shutting down") || !strings.Contains(errOut, clitest.ErrStorage.Error()) {
		t.Errorf("an error is missing:\n%s", errOut)
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// Two hundred clients send concurrent requests to two trigger-only replicas.
func TestTwoHundredCallersShareTwoHundredItems(t *testing.T) {
	t.Parallel()
	clients := 60 // Each request reconciles every item, so two hundred take a minute under the race detector.
	if framework.IsFullRun() {
		clients = 200
	}
	env := framework.New(t)
	provider := env.Provider("ops", nil)
	a, b := env.StartTriggerOnlyManager(), env.StartTriggerOnlyManager()
	for n := range clients {
		createOverdueItem(env, fmt.Sprintf("report-%d", n), "ops", a, b)
	}
	token := createAuthorizedCaller(env)
	urls := []string{a.TriggerURL(), b.TriggerURL()}

	var (
		group sync.WaitGroup
		mu    sync.Mutex
		sum   struct{ processed, notifications, failed int }
	)
	for n := range clients {
		group.Go(func() {
			got, err := postTrigger(env.T.Context(), urls[n%len(urls)], token)
			mu.Lock()
			defer mu.Unlock()
			if err != nil || got.status != http.StatusOK {
				t.Errorf("the trigger returned %d %s: %v", got.status, got.body, err)
			}
			sum.processed += got.ProcessedCount
			sum.notifications += got.NotificationCount
			sum.failed += len(got.FailedNotificationWorkItemIDs)
		})
	}
	group.Wait()
	if sum.processed != clients || sum.notifications != clients || sum.failed != 0 {
		t.Errorf("the responses sum up to %+v, want %d, %d and 0", sum, clients, clients)
	}
	startLeader(env)
	env.Eventually("all notifications are sent", framework.Later, func() error {
		return checkAllItems(env, clients, func(item *v1alpha1.WorkItem) bool {
			in := item.Status.Notifications
			return len(in) == 1 && in[0].Phase == v1alpha1.NotificationSent
		})
	})
	wantCalls(t, provider, clients)
	if n := len(env.Outboxes()); n != clients {
		t.Errorf("there are %d outboxes, want %d", n, clients)
	}
}

func checkAllItems(env *framework.Env, n int, wanted func(*v1alpha1.WorkItem) bool) error {
	ready := 0
	for _, item := range env.Items() {
		if wanted(&item) {
			ready++
		}
	}
	if ready < n {
		return fmt.Errorf("%d of %d items match", ready, n)
	}
	return nil
}

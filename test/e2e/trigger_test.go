// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/workitem-operator/workitem-operator/internal/server/trigger"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// TestTriggerThroughItsService calls the trigger through its Service from pods that use their ServiceAccount tokens.
func TestTriggerThroughItsService(t *testing.T) {
	w := newWorld(t, 2, 0)
	for _, account := range []string{"outsider", "importer"} {
		w.Create(&corev1.ServiceAccount{Namespace: w.Namespace, Name: account})
	}
	w.GrantTrigger("importer")
	w.createItems(3, w.began)
	url := "https://workitem-operator-trigger." + system + ".svc" + trigger.Path + "?wait=30s&namespace=" + w.Namespace
	for account, want := range map[string]int{"": http.StatusUnauthorized, "outsider": http.StatusForbidden, "importer": http.StatusOK} {
		status, body := postFromPod(w.Env, account, url)
		if status != want {
			t.Errorf("ServiceAccount %q: got %s, want status %d", account, body, want)
		}
		if want == http.StatusOK && !strings.Contains(body, `"failedNotificationWorkItemIds":[]`) {
			t.Errorf("some notifications failed: %s", body)
		}
	}
	w.finish("trigger through its Service: 401, 403, 200")
}

// TestTriggerRespondsDuringARollout opens new connections to the Service while every pod is replaced. It needs a
// node that updates its routes within the preStop sleep.
func TestTriggerRespondsDuringARollout(t *testing.T) {
	framework.SkipUnlessFullRun(t, fullTarget)
	w := newWorld(t, 2, 0)
	const path = "/trigger" + trigger.OpenAPIPath
	w.Eventually("the Service has endpoints", framework.Soon, func() error {
		if status, _ := w.visit(path, nil); status != http.StatusOK {
			return fmt.Errorf("got the status %d", status)
		}
		return nil
	})
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	statuses := map[int]int{}
	var caller sync.WaitGroup
	caller.Go(func() {
		wait.Until(func() {
			status, _ := w.visit(path, nil)
			statuses[status]++
		}, 10*time.Millisecond, ctx.Done())
	})
	kubectl(t, "", "--namespace", system, "rollout", "restart", "deployment/"+manager)
	awaitRollout(t, 2)
	stop()
	caller.Wait()
	t.Log("responses by status:", statuses)
	if len(statuses) != 1 || statuses[http.StatusOK] == 0 {
		t.Error("requests failed during the rollout")
	}
}

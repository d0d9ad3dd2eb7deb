// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"maps"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func createItems(env *framework.Env, provider string, from, to int) {
	for n := from; n < to; n++ {
		env.Item(fmt.Sprint("item-", n), wrappers.Notify(provider))
	}
}

// awaitReasons waits until the outboxes have exactly these reasons.
func awaitReasons(env *framework.Env, want map[string]int) {
	env.T.Helper()
	env.Eventually(fmt.Sprint("the reasons are ", want), framework.Soon, func() error {
		got := map[string]int{}
		for _, ob := range env.Outboxes() {
			got[framework.DeliveredReason(&ob)]++
		}
		if !maps.Equal(got, want) {
			return fmt.Errorf("they are %v", got)
		}
		return nil
	})
}

func TestRateLimit_IsSharedByReplicasAndSurvivesARestart(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Endpoint("hook", deliverytest.None, nil)
	createProvider(env, "hook", `type: Webhook, webhook: {url: %q}, rateLimit: {requests: 3, period: 1h}`, env.Gateway.URL("/hook"))
	first, second := env.StartManager(), env.StartManager()
	createItems(env, "hook", 0, 8)
	awaitReasons(env, map[string]int{"Sent": 3, "WaitingForRateLimit": 5})
	env.EventuallyEvent(v1alpha1.KindNotificationProvider, "hook", "WaitingForRateLimit")
	first.Stop()
	second.Stop()

	third := env.StartManager()
	createItems(env, "hook", 8, 9)
	awaitReasons(env, map[string]int{"Sent": 3, "WaitingForRateLimit": 6})
	third.EventuallyUnnotified("all waits have the reason RateLimited", func(s metrics.UndeliveredStats) bool {
		_, found := s.Oldest[metrics.WaitingLabels{Namespace: env.Namespace, Provider: "hook", Reason: "RateLimited"}]
		return found && len(s.Oldest) == 1
	})
	wantCalls(t, hook, 3, 3)
}

func TestRateLimit_TeamsDefaultAppliesAndCanBeRaised(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	createChannels(env, acceptPost)
	createItems(env, "teams", 0, 26)
	env.StartManager()
	env.EventuallyEvent(v1alpha1.KindNotificationProvider, "teams", "WaitingForRateLimit")

	// The default would delay the last notification by five minutes.
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"rateLimit":{"requests":100,"period":"1s"}}}`))
	if err := env.Client.Patch(t.Context(), env.NewProvider("teams"), patch); err != nil {
		t.Fatal(err)
	}
	awaitReasons(env, map[string]int{"Sent": 26})
}

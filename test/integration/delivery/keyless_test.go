// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestKeyless_RepeatedAmbiguousResponseIsHeld(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	slack := createChannels(env, deliverytest.Always(deliverytest.Response{Body: "<html>Posted</html>"}))["slack"]
	m := env.StartManager()
	env.Item("renew", wrappers.Notify("slack"))
	name := env.OutboxOf("renew", "slack").Name
	env.SkipClaimAfterAttempt(name, 1, m)
	env.SkipClaimAfterAttempt(name, 2, m)
	env.AwaitCalls(slack, 3)
	item := env.AwaitReported("renew", v1alpha1.NotificationHeld, 1)
	if reason := item.Status.Notifications[0].Reason; reason != "DuplicateLimitReached" {
		t.Errorf("the reason is %s", reason)
	}
}

func TestKeyless_Status422IsAnOrdinaryRejection(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("unprocessable", deliverytest.AlwaysStatus(422))
	env.StartManager()
	env.Item("renew", wrappers.Notify("unprocessable"))
	for _, in := range env.AwaitReported("renew", v1alpha1.NotificationDeadLettered, 1).Status.Notifications {
		if in.Reason != outcome.ReasonRefused {
			t.Errorf("%s: the reason is %s", in.ProviderName, in.Reason)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const sessionToken = "tok-4711-do-not-share"

func TestBodyOfAnAcceptedRequestIsNotStored(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("hook", deliverytest.Always(deliverytest.Response{Body: `{"session":"` + sessionToken + `"}`}))
	env.StartManager()
	env.Item(itemName, wrappers.Notify("hook"))
	env.AwaitReported(itemName, v1alpha1.NotificationSent, 1)
	ob := env.OutboxOf(itemName, "hook")
	env.EventuallyEvent(v1alpha1.KindNotificationOutbox, ob.Name, string(v1alpha1.OutboxSent))

	stored, err := json.Marshal([]any{ob, env.GetItem(itemName), env.Events()})
	env.Await("encoding the objects", err)
	if strings.Contains(string(stored), sessionToken) {
		t.Errorf("got %s, want no token", stored)
	}
}

func TestStoredBodyOfAnAcceptedRequestIsCleared(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	failure := deliverytest.Response{Status: 429, Body: "slow down"}
	hook := env.Provider("hook", deliverytest.Sequence(failure, deliverytest.Response{}))
	first := env.StartManager()
	env.Item(itemName, wrappers.Notify("hook"))
	env.AwaitReported(itemName, v1alpha1.NotificationSent, 1)
	first.Stop()
	want := env.OutboxOf(itemName, "hook")
	framework.ChangeStatus(env, &v1alpha1.NotificationOutbox{}, want.Name, func(ob *v1alpha1.NotificationOutbox) {
		quoted := `the receiver returned HTTP 200: {"session": "` + sessionToken + `"}`
		ob.Status.Conditions[0].Message = quoted
		ob.Status.LastAttempt.Message = quoted
		ob.Status.History[1].Message = quoted
	})

	env.StartManager()
	env.Eventually("only the body is removed", framework.Soon, func() error {
		if diff := cmp.Diff(want.Status, env.GetOutbox(want.Name).Status); diff != "" {
			return fmt.Errorf("the status differs (-want +got):\n%s", diff)
		}
		return nil
	})
	if n := len(hook.Calls()); n != 2 {
		t.Errorf("the receiver got %d requests, want 2", n)
	}
}

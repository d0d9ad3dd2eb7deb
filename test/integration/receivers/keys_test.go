// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"encoding/json"
	"fmt"
	"net/url"
	"path"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func readBodyField(name string) func(deliverytest.Call) string {
	return func(call deliverytest.Call) string {
		var body map[string]any
		_ = json.Unmarshal(call.Body, &body) // An invalid body has no key.
		key, _ := body[name].(string)
		return key
	}
}

func readRequestID(call deliverytest.Call) string {
	query, _ := url.ParseQuery(call.Query) // An invalid query has no key.
	return query.Get("requestId")
}

// awaitReadyReason returns a provider once it is Ready with a reason.
func awaitReadyReason(env *framework.Env, name, reason string) *v1alpha1.NotificationProvider {
	env.T.Helper()
	p := &v1alpha1.NotificationProvider{}
	env.Eventually("the provider is Ready with the reason "+reason, framework.Soon, func() error {
		err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, p)
		ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady)
		if err == nil && (ready == nil || ready.Reason != reason || ready.Status != "True") {
			err = fmt.Errorf("the condition is %+v", ready)
		}
		return err
	})
	return p
}

// Each mock reads the key only from where its service documents it.
func TestLostResponseCausesTwoRequestsAndOneEffect(t *testing.T) {
	t.Parallel()
	const once = v1alpha1.GuaranteeEffectivelyOnce
	for name, tc := range map[string]struct {
		readKey   func(deliverytest.Call) string
		suffix    string
		guarantee v1alpha1.Guarantee
	}{
		"resend":         {readKey: func(call deliverytest.Call) string { return call.WireKey }, guarantee: once},
		"matrix":         {readKey: func(call deliverytest.Call) string { return path.Base(call.Path) }, suffix: "/*", guarantee: once},
		"discord-bot":    {readKey: readBodyField("nonce"), guarantee: once},
		"mattermost-bot": {readKey: readBodyField("pending_post_id"), guarantee: once},
		"google-chat":    {readKey: readRequestID, guarantee: v1alpha1.GuaranteeAtLeastOnce},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			var mu sync.Mutex
			effects, seen := 0, map[string]bool{}
			endpoint := env.Endpoint(applySample(env, name, env.Gateway.URL(""))[1:]+tc.suffix, deliverytest.None, func(call deliverytest.Call) deliverytest.Response {
				mu.Lock()
				defer mu.Unlock()
				if key := tc.readKey(call); key == "" || !seen[key] {
					effects, seen[key] = effects+1, true
				}
				return deliverytest.Response{Drop: call.Nth == 1}
			})
			want := func(wantRequests, wantEffects int) {
				t.Helper()
				mu.Lock()
				defer mu.Unlock()
				if got := len(endpoint.Calls()); got != wantRequests || effects != wantEffects {
					t.Errorf("got %d requests and %d effects, want %d and %d", got, effects, wantRequests, wantEffects)
				}
			}
			env.StartManager()
			if got := awaitReadyReason(env, name, v1alpha1.ReasonReconciled).Status.Guarantee; got != tc.guarantee {
				t.Errorf("the guarantee is %s, want %s", got, tc.guarantee)
			}
			env.ChangeProvider(name, shortenWaits)

			env.Item(itemName, remindAndEscalate(name))
			awaitSent(env, itemName, v1alpha1.TransitionReminder)
			want(2, 1)
			advance(env, makeOverdue, v1alpha1.TransitionOverdue) // The next notification is no duplicate.
			want(3, 2)
		})
	}
}

func TestProviderWarnsAboutAShortWindowAndAPlaceholder(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(env.NewProvider("short", wrappers.KeyedIdempotency(v1alpha1.DialectRaw), func(p *v1alpha1.NotificationProvider) {
		p.Spec.Idempotency.Window = p.Spec.LeaseDuration
	}))
	applySample(env, "google-chat", env.Gateway.URL(""), "TOKEN", "{token}")
	env.StartManager()
	awaitReadyReason(env, "short", v1alpha1.ReasonIdempotencyWindowTooShort)
	awaitReadyReason(env, "google-chat", v1alpha1.ReasonURLHasBraces)
}

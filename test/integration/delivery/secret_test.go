// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Two signing keys, of 32 bytes each.
const (
	keyA = "whsec_QUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUE="
	keyB = "whsec_QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI="
)

// secretDelay is the longest that a new or changed Secret may take to be used, even on a busy machine. The operator
// polls every 2 s. Its slow polling, which starts after ten minutes, and the retries in these tests would take longer.
const secretDelay = 20 * time.Second

// signingSecret returns the Secret "hook" with a signing key.
func signingSecret(env *framework.Env, value string) *corev1.Secret {
	return &corev1.Secret{
		Namespace: env.Namespace, Name: "hook",
		StringData: map[string]string{"whsec": value},
	}
}

// verifySignature verifies a request's signature with a key.
func verifySignature(key string, call deliverytest.Call) error {
	hook, err := standardwebhooks.NewWebhook(key)
	if err != nil {
		return err
	}
	return hook.Verify(call.Body, call.Header)
}

func wantSignedBy(t *testing.T, key string, call deliverytest.Call) {
	t.Helper()
	if err := verifySignature(key, call); err != nil {
		t.Errorf("request %d does not verify: %v", call.Nth, err)
	}
}

// providerReady returns the Ready condition of the provider ops.
func providerReady(env *framework.Env) metav1.Condition { return readyOf(env, "ops") }

// readyOf returns the Ready condition of a provider.
func readyOf(env *framework.Env, name string) metav1.Condition {
	env.T.Helper()
	p := &v1alpha1.NotificationProvider{}
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, p); err != nil {
		env.T.Fatal(err)
	}
	if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); c != nil {
		return *c
	}
	return metav1.Condition{}
}

func TestDeliveryWaitsForAMissingProviderAndSecret(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	item := env.EventuallyItem("report", "it waits for the provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionReady).Reason == v1alpha1.ReasonProviderNotFound
	})
	if in := item.Status.Notifications[0]; in.Phase != v1alpha1.NotificationRecorded || len(env.Outboxes()) != 0 {
		t.Errorf("the intent is %s, and there are %d outboxes", in.Phase, len(env.Outboxes()))
	}
	provider := env.Provider("ops", ok, wrappers.SignedWith("hook", "whsec"))
	ob := env.OutboxOf("report", "ops")
	env.EventuallyOutbox(ob.Name, "it waits for the Secret", framework.Soon, framework.HasReason(v1alpha1.ReasonSecretNotFound))
	env.Eventually("the provider is not Ready", framework.Soon, func() error {
		if c := providerReady(env); c.Reason != v1alpha1.ReasonSecretNotFound {
			return errUnexpected(c)
		}
		return nil
	})
	wantCalls(t, provider, 0, 0)

	env.Create(signingSecret(env, keyA))
	created := time.Now()
	call := env.AwaitCalls(provider, 1)[0]
	if took := call.Time.Sub(created); took > secretDelay {
		t.Errorf("the Secret was used after %s, want within %s", took, secretDelay)
	}
	wantSignedBy(t, keyA, call)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	if ob := env.GetOutbox(ob.Name); ob.Status.Attempts != 1 {
		t.Errorf("waiting for the Secret used up %d attempts", ob.Status.Attempts-1)
	}
	wantCalls(t, provider, 1, 1)
}

func TestSecret_ARotatedKeyIsUsedSoon(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(signingSecret(env, keyA))
	provider := env.Provider("ops", deliverytest.AlwaysStatus(425), wrappers.SignedWith("hook", "whsec"),
		wrappers.Retry(time.Hour, 100*time.Millisecond, 300*time.Millisecond))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	wantSignedBy(t, keyA, env.AwaitCalls(provider, 1)[0])
	rotate := func(value string) time.Time {
		framework.Change(env, &corev1.Secret{}, "hook", func(s *corev1.Secret) { s.Data["whsec"] = []byte(value) })
		return time.Now()
	}
	for _, step := range []struct {
		value string
		byA   bool
	}{{keyA + " " + keyB, true}, {keyB, false}} {
		changed := rotate(step.value)
		env.Await("a request with the new signature", provider.WaitFor(env.Within(framework.Soon), func(calls []deliverytest.Call) bool {
			last := calls[len(calls)-1]
			return verifySignature(keyB, last) == nil && (verifySignature(keyA, last) == nil) == step.byA
		}))
		calls := provider.Calls()
		if took := calls[len(calls)-1].Time.Sub(changed); took > secretDelay {
			t.Errorf("the new key was used after %s, want within %s", took, secretDelay)
		}
	}
	provider.SetScript(ok)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	calls := provider.Calls()
	last := calls[len(calls)-1]
	wantSignedBy(t, keyB, last)
	if verifySignature(keyA, last) == nil {
		t.Error("the old key still signs after the rotation")
	}
}

func TestSecret_UpdateResumesAPausedProvider(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(signingSecret(env, keyA))
	provider := env.Provider("ops", func(call deliverytest.Call) deliverytest.Response {
		if verifySignature(keyB, call) != nil {
			return deliverytest.Response{Status: 401}
		}
		return deliverytest.Response{}
	}, wrappers.SignedWith("hook", "whsec"), wrappers.Retry(24*time.Hour, time.Hour, time.Hour))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.AwaitCalls(provider, 1)
	env.Eventually("the provider is not Ready", framework.Soon, func() error {
		if c := providerReady(env); c.Reason != "Unauthorized" {
			return errUnexpected(c)
		}
		return nil
	})
	framework.Change(env, &corev1.Secret{}, "hook", func(s *corev1.Secret) { s.Data["whsec"] = []byte(keyB) })
	changed := time.Now()
	calls := env.AwaitCalls(provider, 2)
	if took := calls[1].Time.Sub(changed); took > secretDelay {
		t.Errorf("the Secret was tried after %s, want within %s", took, secretDelay)
	}
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Eventually("the provider is Ready again", framework.Soon, func() error {
		if c := providerReady(env); c.Status != metav1.ConditionTrue {
			return errUnexpected(c)
		}
		return nil
	})
	wantCalls(t, provider, 2, 1)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// slowRetry is a retry policy whose backoff outlasts a test. A retry therefore proves that a configuration change took
// effect immediately.
var slowRetry = wrappers.Retry(24*time.Hour, 8*time.Minute, 10*time.Minute)

// unreachableURL returns a URL that nothing listens on.
func unreachableURL(env *framework.Env) string { return "http://" + env.FreeAddress() + "/ops" }

func withURL(url string) wrappers.ProviderChange {
	return func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = url }
}

// hasOutcome reports whether an outbox's last attempt has an outcome.
func hasOutcome(ob *v1alpha1.NotificationOutbox) bool {
	return ob.Status.LastAttempt != nil && ob.Status.LastAttempt.Outcome != ""
}

// awaitProviderBaseline waits for the first status of the provider ops. The controller detects only later changes,
// and the dispatcher can make an attempt before that status is written.
func awaitProviderBaseline(env *framework.Env) {
	env.T.Helper()
	env.Eventually("the provider has a status", framework.Soon, func() error {
		if providerOf(env, "ops").Status.Correction == nil {
			return errors.New("status.correction is not set")
		}
		return nil
	})
}

// requestRetryNow sets the retry-now annotation on the provider ops.
func requestRetryNow(env *framework.Env) {
	env.T.Helper()
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) {
		if p.Annotations == nil {
			p.Annotations = map[string]string{}
		}
		p.Annotations[v1alpha1.AnnotationRetryNow] = time.Now().Format(time.RFC3339Nano)
	})
}

func TestProviderChangeTakesEffectImmediately(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", ok, slowRetry, withURL(unreachableURL(env)))
	env.StartManager()
	awaitProviderBaseline(env)
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "rejected", framework.Soon, hasOutcome)
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.Webhook.URL = env.Gateway.URL("/ops") })
	env.AwaitCalls(provider, 1)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
}

// The URL is in a Secret, and Secrets are not watched.
func TestSecretChangeTakesEffectImmediately(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Create(&corev1.Secret{Namespace: env.Namespace, Name: "hook", StringData: map[string]string{"url": unreachableURL(env)}})
	provider := env.Provider("ops", ok, slowRetry, func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.URL = ""
		p.Spec.Webhook.URLFrom = &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "hook", Key: "url"}}
	})
	env.StartManager()
	awaitProviderBaseline(env)
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "rejected", framework.Soon, hasOutcome)
	framework.Change(env, &corev1.Secret{}, "hook", func(s *corev1.Secret) { s.Data["url"] = []byte(env.Gateway.URL("/ops")) })
	env.AwaitCalls(provider, 1)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, provider, 1, 1)
}

// A configuration change ends a backoff, but not the claim of a request that may have had an effect.
func TestProviderChangeWaitsForTheClaimOfAnAmbiguousAttempt(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.AlwaysStatus(500), slowRetry)
	first, second := env.StartManager(), env.StartManager()
	awaitProviderBaseline(env)
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "ambiguous", framework.Soon, hasOutcome)
	provider.SetScript(ok)
	env.ChangeProvider("ops", func(p *v1alpha1.NotificationProvider) { p.Spec.MaxInFlight++ })
	env.SkipClaim(env.OutboxOf("report", "ops").Name, first, second)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	expectAfterFirstClaim(env, provider.Calls()[1], first, second)
	wantCalls(t, provider, 2, 1)
}

// Neither a manager restart nor a status written by an older version counts as a configuration change.
func TestManagerStartIsNotAConfigurationChange(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.AlwaysStatus(429), slowRetry)
	first := env.StartManager()
	awaitProviderBaseline(env)
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "rejected", framework.Soon, hasOutcome)
	first.Stop()
	env.ShortenClaims(first.Identity, time.Second) // Only the backoff may delay the retry.
	framework.ChangeStatus(env, &v1alpha1.NotificationProvider{}, "ops", func(p *v1alpha1.NotificationProvider) { p.Status.Correction = nil })
	framework.ChangeStatus(env, &v1alpha1.NotificationOutbox{}, env.OutboxOf("report", "ops").Name, func(ob *v1alpha1.NotificationOutbox) { ob.Status.ObservedCorrectionTime = nil })
	env.StartManager()
	env.Consistently("nothing is sent again", 7*time.Second, func() error {
		if n := len(provider.Calls()); n != 1 {
			return fmt.Errorf("there are %d requests", n)
		}
		return nil
	})
}

// The receiver recovers, which the operator cannot detect.
func TestRetryNowAnnotationRetriesImmediately(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", deliverytest.AlwaysStatus(403), slowRetry)
	env.StartManager()
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.Item("another", wrappers.Notify("ops"))
	env.Eventually("the provider's status mentions the annotation", framework.Soon, func() error {
		if c := providerReady(env); c.Reason != "Forbidden" || !strings.Contains(c.Message, v1alpha1.AnnotationRetryNow) {
			return errUnexpected(c)
		}
		return nil
	})
	rejected := len(provider.Calls())
	provider.SetScript(ok)
	requestRetryNow(env)
	env.AwaitCalls(provider, rejected+2)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.AwaitReported("another", v1alpha1.NotificationSent, 1)
	if c := providerReady(env); c.Status != metav1.ConditionTrue {
		t.Errorf("the provider is %+v", c)
	}
}

func TestAReplayEndsTheBackoff(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", failFirst(1, 429), slowRetry)
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	ob := env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "rejected", framework.Soon, hasOutcome)
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "there is room again", "jo")
	env.AwaitCalls(provider, 2)
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantDecision(env, awaitDecisionHandled(env, ob.Name), v1alpha1.DecisionReplay, "there is room again", "jo")
	// Repeating a decision that was already applied is not an error.
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "there is room again", "jo")
	awaitDecisionHandled(env, ob.Name)
	if rejected := eventsOn(env, v1alpha1.KindNotificationOutbox, ob.Name, "DecisionRefused"); len(rejected) != 0 {
		t.Errorf("an applied decision was rejected: %s", rejected[0].Note)
	}
	wantCalls(t, provider, 2, 1)
}

func TestAReplayTriesAProviderThatIsNotReady(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", failFirst(1, 403), slowRetry)
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.EventuallyOutbox(env.OutboxOf("report", "ops").Name, "rejected", framework.Soon, hasOutcome)
	env.Item("another", wrappers.Notify("ops"))
	ob := env.EventuallyOutbox(env.OutboxOf("another", "ops").Name, "blocked", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return deliveredCondition(ob).Reason == v1alpha1.ReasonProviderNotReady
	})
	env.Decide(ob.Name, v1alpha1.DecisionReplay, "the clock is right again", "jo")
	env.AwaitReported("another", v1alpha1.NotificationSent, 1)
	env.AwaitCalls(provider, 2)
}

// deliveredCondition returns the Delivered condition of an outbox.
func deliveredCondition(ob *v1alpha1.NotificationOutbox) metav1.Condition {
	return apiutil.DeliveredCondition(&ob.Status)
}

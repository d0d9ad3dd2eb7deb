// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	mocks "github.com/workitem-operator/workitem-operator/test/util/channels"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/providertest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The quota is a rolling window that outlasts the retry deadline, and then allows one message at a time.
func TestEmail_SenderQuotaPausesTheProviderAndLosesNothing(t *testing.T) {
	t.Parallel()
	env, clk := framework.New(t), newSkewedClock(0)
	var allowed, accepted atomic.Int32
	server := startMailServer(t, mocks.NoTLS, func(s *mocks.MailServer) {
		s.MessageReply = func(providertest.Arrival) string {
			if accepted.Load() >= allowed.Load() {
				return "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"
			}
			accepted.Add(1)
			return "250 ok"
		}
	})
	createProvider(env, "mail", `type: Email,
		email: {host: 127.0.0.1, port: %d, tls: {mode: None}, from: work@x.test, to: [ada@x.test]}`, server.Port())
	env.ChangeProvider("mail", func(p *v1alpha1.NotificationProvider) {
		// No claim or pause expires unless the test advances the clock.
		p.Spec.LeaseDuration.Duration, p.Spec.Retry.MaxBackoff.Duration = time.Hour, time.Hour
	})
	manager := env.StartManager(framework.WithClock(clk))
	awaitQuota := func(item string, attempts int32, waiting int) {
		t.Helper()
		env.EventuallyOutbox(env.OutboxOf(item, "mail").Name, "it exceeds the quota", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
			return ob.Status.Attempts >= attempts && framework.HasReason("QuotaExceeded")(ob)
		})
		env.Eventually("the provider is paused", framework.Soon, func() error {
			if c := readyOf(env, "mail"); c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, "raise the quota") {
				return errUnexpected(c)
			}
			return nil
		})
		manager.EventuallyUnnotified("the items wait for the provider", func(now metrics.UndeliveredStats) bool {
			return now.Items[metrics.UndeliveredLabels{Namespace: env.Namespace, Priority: "Normal", Reason: string(diagnosis.ObstacleProviderNotReady)}] == waiting
		})
	}
	// The manager's timers use the real time, so a new label takes their place.
	skipDay := func(quota int32) {
		t.Helper()
		for _, ob := range env.Outboxes() {
			manager.AwaitCached(&v1alpha1.NotificationOutbox{}, ob.Name) // The cached attempts decide which outbox probes next.
		}
		allowed.Store(quota)
		clk.Step(25 * time.Hour)
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"labels":{"example.com/time":"%d"}}}`, clk.Now().Unix()))
		for _, item := range []string{"renew", "report"} {
			if err := env.Client.Patch(t.Context(), env.OutboxOf(item, "mail"), patch); err != nil {
				t.Fatal(err)
			}
		}
	}

	env.Item("renew", wrappers.Notify("mail"))
	event := env.EventuallyEvent(v1alpha1.KindNotificationProvider, "mail", "QuotaExceeded")
	if event.Type != corev1.EventTypeWarning || !strings.Contains(event.Note, "554 5.2.0") || !strings.Contains(event.Note, "raise the quota") {
		t.Errorf("the Event is %s: %s", event.Type, event.Note)
	}
	awaitQuota("renew", 1, 1)
	env.Item("report", wrappers.Notify("mail"))
	env.EventuallyOutbox(env.OutboxOf("report", "mail").Name, "it waits", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Status.ExcusedSince != nil
	})
	skipDay(0)
	awaitQuota("report", 1, 2)
	skipDay(1)
	awaitQuota("report", 2, 1)
	skipDay(2)
	for _, item := range []string{"renew", "report"} {
		env.AwaitReported(item, v1alpha1.NotificationSent, 1)
	}
	env.Eventually("the provider has recovered", framework.Soon, func() error {
		if c := readyOf(env, "mail"); c.Status != metav1.ConditionTrue {
			return errUnexpected(c)
		}
		return nil
	})
}

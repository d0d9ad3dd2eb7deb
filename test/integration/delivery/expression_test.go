// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// withExpression sets a webhook's body expression.
func withExpression(body string) wrappers.ProviderChange {
	return func(p *v1alpha1.NotificationProvider) {
		p.Spec.Webhook.Format, p.Spec.Webhook.Body = v1alpha1.FormatExpression, body
	}
}

// A provider whose expression does not compile is not notified. After the fix it immediately receives the missed
// notification, even if the new expression fails for that event.
func TestDeliveryResumesWhenAnExpressionIsFixed(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Provider("ops", ok, withExpression("{'text': event.data.titel}"))
	env.StartManager()
	env.Item("report", wrappers.Notify("ops"))
	env.Eventually("the provider reports the cause", framework.Soon, func() error {
		if c := providerReady(env); c.Reason != v1alpha1.ReasonExpressionInvalid || !strings.Contains(c.Message, "undefined field 'titel'") {
			return errUnexpected(c)
		}
		return nil
	})
	env.Eventually("the item is overdue", framework.Soon, func() error {
		item := &v1alpha1.WorkItem{}
		if err := env.Client.Get(t.Context(), client.ObjectKey{Namespace: env.Namespace, Name: "report"}, item); err != nil {
			return err
		}
		if len(item.Status.Notifications) == 0 {
			return errors.New("it has no intent")
		}
		return nil
	})
	var outboxes v1alpha1.NotificationOutboxList
	if err := env.Client.List(t.Context(), &outboxes, client.InNamespace(env.Namespace)); err != nil || len(outboxes.Items) > 0 {
		t.Errorf("there are %d outboxes, %v", len(outboxes.Items), err)
	}
	wantCalls(t, hook, 0, 0)

	env.ChangeProvider("ops", withExpression("{'to': event.data.assignee.split('@')[1]}"))
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	wantCalls(t, hook, 1, 1)
	call := hook.Calls()[0]
	if kind := call.Header.Get("Content-Type"); !strings.HasPrefix(kind, "application/cloudevents+json") || !strings.Contains(string(call.Body), `"title":"Do report"`) {
		t.Errorf("it was sent %s: %s", kind, call.Body)
	}
	env.Eventually("the provider is Ready, and names the event", framework.Soon, func() error {
		if c := expressionFailed(env); c == nil || !strings.Contains(c.Message, call.Key) || providerReady(env).Status != metav1.ConditionTrue {
			return errors.New("the conditions do not match")
		}
		return nil
	})

	env.ChangeProvider("ops", withExpression("{'text': event.data.title}"))
	env.Eventually("the old expression's failure is cleared", framework.Soon, func() error {
		if c := expressionFailed(env); c != nil {
			return errUnexpected(*c)
		}
		return nil
	})
	env.Item("another", wrappers.Notify("ops"))
	env.AwaitReported("another", v1alpha1.NotificationSent, 1)
	if call := hook.Calls()[1]; string(call.Body) != `{"text":"Do another"}` || call.Header.Get("Content-Type") != "application/json" {
		t.Errorf("it was sent %s", call.Body)
	}
}

func expressionFailed(env *framework.Env) *metav1.Condition {
	p := &v1alpha1.NotificationProvider{}
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: "ops"}, p); err != nil {
		return nil
	}
	return meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionExpressionFailed)
}

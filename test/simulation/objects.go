// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	itemNamespace = "team"
	// sharedNamespace shares the PagerDuty provider.
	sharedNamespace = "platform"
	secretName      = "credentials"
)

func newSecret(namespace string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: secretName},
		Data:       map[string][]byte{"key": []byte("simulated-credential")},
	}
}

// newProvider returns a provider whose delays fit into oracle.Grace, and whose outboxes are collected during a run.
func newProvider(name string) *v1alpha1.NotificationProvider {
	url := "http://" + name + ".invalid"
	p := wrappers.MakeProvider(name, itemNamespace).URL(url).
		LeaseDuration(20*time.Second).Retry(24*time.Hour, 10*time.Second, 30*time.Second).TTL(10 * time.Minute).Obj()
	secret := v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: secretName, Key: "key"}}
	switch spec := &p.Spec; name {
	case oracle.Pager:
		selector := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"paged": "true"}}
		p.Namespace, spec.SharedWith = sharedNamespace, &v1alpha1.Sharing{NamespaceSelector: selector}
		spec.Type, spec.Webhook, spec.Headline = v1alpha1.ProviderPagerDuty, nil, oracle.Headline
		spec.PagerDuty = &v1alpha1.PagerDutyProvider{RoutingKeyFrom: secret, URL: url}
	case oracle.Chat:
		spec.Type, spec.Webhook, spec.Headline, spec.OnEnd = v1alpha1.ProviderSlack, nil, oracle.Headline, v1alpha1.EndTell
		spec.Slack = &v1alpha1.SlackProvider{TokenFrom: &secret, Channel: oracle.DefaultChannel, APIURL: url}
		spec.Recipients = map[string]v1alpha1.Recipient{}
		for assignee, channel := range oracle.Channels {
			spec.Recipients[assignee] = v1alpha1.Recipient(channel)
		}
	}
	return p
}

func newItem(a oracle.Action) *v1alpha1.WorkItem {
	item := &v1alpha1.WorkItem{
		ObjectMeta: metav1.ObjectMeta{Namespace: itemNamespace, Name: a.Subject},
		Spec: v1alpha1.WorkItemSpec{
			Title: a.Subject, DueTime: toTimestamp(a.Time), Assignee: a.Assignee, Notify: toTargets(a.Policy.Notify),
			Priority: v1alpha1.PriorityNormal, State: v1alpha1.StateActive,
		},
	}
	for _, lead := range a.Policy.Reminders {
		item.Spec.Reminders = append(item.Spec.Reminders, v1alpha1.Reminder{Before: formatMinutes(lead)})
	}
	for _, e := range a.Policy.Escalations {
		step := v1alpha1.EscalationStep{After: metav1.Duration{Duration: e.After}, Notify: toTargets(e.Notify)}
		item.Spec.Escalations = append(item.Spec.Escalations, step)
	}
	if a.Policy.RepeatEvery > 0 {
		item.Spec.RepeatEvery = formatMinutes(a.Policy.RepeatEvery)
	}
	return item
}

func toTargets(providers []string) []v1alpha1.NotifyTarget {
	var out []v1alpha1.NotifyTarget
	for _, name := range providers {
		if name == oracle.Pager {
			name = sharedNamespace + "/" + name
		}
		out = append(out, v1alpha1.NotifyTarget{ProviderName: name})
	}
	return out
}

func toTimestamp(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t}
}

func formatMinutes(d time.Duration) string { return fmt.Sprintf("%dm", d/time.Minute) }

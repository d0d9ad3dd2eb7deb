// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"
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
)

func newSecret(p *v1alpha1.NotificationProvider) *corev1.Secret {
	return &corev1.Secret{
		Namespace: p.Namespace, Name: p.Name,
		Data: map[string][]byte{"key": []byte("simulated-credential")},
	}
}

// newProvider returns a provider whose delays fit into oracle.Grace, and whose outboxes are collected during a run.
func newProvider(name string) *v1alpha1.NotificationProvider {
	url := "http://" + name + ".invalid"
	p := wrappers.MakeProvider(name, itemNamespace).URL(url).
		LeaseDuration(20*time.Second).Retry(24*time.Hour, 10*time.Second, 30*time.Second).TTL(10 * time.Minute).Obj()
	secret := v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: "key"}}
	switch spec := &p.Spec; name {
	case oracle.Pager:
		selector := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"paged": "true"}}
		p.Namespace, spec.SharedWith = sharedNamespace, &v1alpha1.Sharing{NamespaceSelector: selector}
		spec.Type, spec.Webhook, spec.Headline = v1alpha1.ProviderPagerDuty, nil, oracle.Headline
		spec.PagerDuty = &v1alpha1.PagerDutyProvider{RoutingKeyFrom: secret, URL: url}
	case oracle.Chat:
		spec.Type, spec.Webhook, spec.Headline, spec.OnEnd = v1alpha1.ProviderSlack, nil, oracle.Headline, v1alpha1.EndNotify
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
		Namespace: itemNamespace, Name: a.Subject,
		Spec: v1alpha1.WorkItemSpec{
			Title: a.Subject, DueTime: toTimestamp(a.Time), Assignee: a.Assignee,
			Priority: v1alpha1.PriorityNormal, State: v1alpha1.StateActive,
		},
	}
	writePolicy(&item.Spec, a.Policy)
	return item
}

// withWholeDay makes some items all-day. All times of a short sequence are on one day, so a manifest never reopens such an
// item. A ticket's title must show moves of a few minutes, so only long sequences have all-day tickets.
func withWholeDay(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	hasTracker := slices.Contains(item.Spec.Notify, v1alpha1.NotifyTarget{ProviderName: oracle.Tracker})
	if !hasTracker && item.Spec.DueTime.Minute()%2 == 1 {
		item.Spec.AllDay = true
		item.Spec.TimeZone = "Pacific/Kiritimati"
	}
	return item
}

func toTimestamp(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t}
}

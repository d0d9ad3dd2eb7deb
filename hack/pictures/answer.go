// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"net/http/httptest"
	"strings"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signedlink"
)

// singleItemReader is a client.Reader with a single item.
type singleItemReader struct{ item *v1alpha1.WorkItem }

// Get implements client.Reader.
func (o singleItemReader) Get(_ context.Context, _ client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	item, ok := obj.(*v1alpha1.WorkItem)
	if !ok {
		return errors.New("only WorkItems are supported")
	}
	o.item.DeepCopyInto(item)
	return nil
}

// List implements client.Reader.
func (singleItemReader) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return errors.New("List is not supported")
}

// newReleaseItem returns an unacknowledged item, five minutes after its due time.
func newReleaseItem(due time.Time) *v1alpha1.WorkItem {
	const uid = "5d0c3a52-8f0e-4f3b-9a53-0d6f3a1c9e10"
	at := func(after time.Duration) *metav1.Time { return &metav1.Time{Time: due.Add(after)} }
	sentIntent := func(provider string) v1alpha1.Intent {
		return v1alpha1.Intent{
			Transition:     v1alpha1.TransitionOverdue,
			ProviderName:   provider,
			TransitionTime: at(time.Second),
			Phase:          v1alpha1.NotificationSent,
			Occurrence:     1,
		}
	}
	return &v1alpha1.WorkItem{
		Namespace: "shop", Name: "approve-release-4-2", UID: uid, Generation: 1,
		Spec: v1alpha1.WorkItemSpec{
			Title:       "Approve release 4.2 of the shop",
			Description: "All checks have passed. The window closes at 18:00.",
			DueTime:     at(0),
			Assignee:    "ada",
			Priority:    v1alpha1.PriorityHigh,
			State:       v1alpha1.StateActive,
			Links:       []v1alpha1.Link{{Title: "Release notes", URL: "https://example.com/releases/4.2"}},
			Notify:      []v1alpha1.NotifyTarget{{ProviderName: "release-chat"}, {ProviderName: "mail"}},
			Escalations: []v1alpha1.EscalationStep{
				{After: v1alpha1.Duration{Duration: 30 * time.Minute}, Notify: []v1alpha1.NotifyTarget{{ProviderName: "head-of-shop"}}},
			},
		},
		Status: v1alpha1.WorkItemStatus{
			Phase: v1alpha1.PhaseOverdue, Occurrence: 1, OverdueTime: at(0), OccurrenceTime: at(time.Second), ObservedGeneration: 1,
			UID: uid, Assignee: "ada", Notifications: []v1alpha1.Intent{sentIntent("mail"), sentIntent("release-chat")},
		},
	}
}

// drawActionPage takes screenshots of the answer page.
func drawActionPage(tab context.Context) error {
	due := time.Date(2027, 3, 1, 16, 0, 0, 0, time.UTC)
	item := newReleaseItem(due)
	keys := signedlink.Keys{{Secret: []byte(strings.Repeat("k", 32))}}
	server := answers.Server{
		Keys: func() (signedlink.Keys, error) { return keys, nil }, ClusterName: "demo", Reader: singleItemReader{item},
		Clock: fixedClock{clock.RealClock{}, clocktesting.NewFakePassiveClock(due.Add(5 * time.Minute))}, Log: logr.Discard(),
	}
	served := httptest.NewServer(server.Handler())
	defer served.Close()
	grant := signedlink.Grant{
		Namespace: item.Namespace, Name: item.Name, UID: string(item.UID), Occurrence: 1, Provider: "mail", Since: due,
	}

	return savePhoneView(tab, served.URL+"/a/"+grant.Token(keys), "answer")
}

// fixedClock is a real clock, except that Now returns a fixed time.
type fixedClock struct {
	clock.WithTicker
	at clock.PassiveClock
}

// Now implements clock.PassiveClock.
func (c fixedClock) Now() time.Time { return c.at.Now() }

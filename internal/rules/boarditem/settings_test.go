// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package boarditem

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func remindVia(provider string, leads ...string) Settings {
	s := Settings{Notify: wrappers.Targets([]string{provider})}
	for _, lead := range leads {
		s.Reminders = append(s.Reminders, v1alpha1.Reminder{Before: lead})
	}
	return s
}

func TestOffersAreDistinctUsableAndSortedByUse(t *testing.T) {
	digest := newContract(remindVia("digest"))
	wrappers.Digest(digest)
	missing := newContract(remindVia("typo"))
	missing.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionProviderMissing, Status: metav1.ConditionTrue}}
	cancelled := newContract(remindVia("former"))
	cancelled.Spec.State = v1alpha1.StateCancelled
	escalating := newContract(Settings{RepeatEvery: "24h"})
	wrappers.Escalate(48*time.Hour, "pager", "chat")(escalating)

	var got [][]string
	for _, offer := range ListOffers([]*v1alpha1.WorkItem{
		digest, missing, newContract(remindVia("typo")), cancelled, newContract(Settings{RepeatEvery: "1d"}), escalating,
		newContract(remindVia("mail", "3mo", "14d")), newContract(remindVia("mail", "2w", "3mo")),
	}) {
		got = append(got, offer.Settings.Describe())
	}
	want := [][]string{
		{"3 months before: remind via mail", "14 days before: remind via mail", "When due: notify via mail"},
		{"2 days late: escalate via chat and pager", "While overdue: repeat every day"},
	}
	if !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFirstNotification(t *testing.T) {
	due := time.Date(2027, 3, 1, 9, 0, 0, 0, auckland)
	item := newContract(remindVia("mail", "7d"))
	for at, want := range map[time.Time]time.Time{now: due.AddDate(0, 0, -7), due.Add(time.Hour): due.Add(time.Hour)} {
		if first, _ := FindFirstNotification(item, at); !first.At.Equal(want) {
			t.Errorf("created at %v: got %+v, want the time %v", at, first, want)
		}
	}
}

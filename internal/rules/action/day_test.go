// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package action_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/internal/rules/action"
)

// The default is 10 January 2028 in Sydney, which is still the 9th for the user.
func TestNextDayIsNotMistakenForTheDefaultInTheUsersZone(t *testing.T) {
	t.Parallel()
	sydney := time.FixedZone("", 11*60*60)
	item := makeItem(t, ada)
	item.Spec.DueTime = new(metav1.Date(2027, time.January, 10, 9, 0, 0, 0, sydney))
	item.Spec.Renewal.TimeZone = "Australia/Sydney"
	want := time.Date(2028, time.January, 9, 9, 0, 0, 0, sydney)

	result := apply(item, ada, action.Complete{Next: &action.Date{Time: want, IsDay: true}})
	if result.NewDue == nil || !result.NewDue.Time.Equal(want) {
		t.Errorf("the item is next due %v, want %v", result.NewDue, want)
	}
}

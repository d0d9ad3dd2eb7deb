// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// ForecastSendTime returns when quiet hours allow the first attempt for one of an item's intents. quiet holds the quiet
// hours of the item's providers by name. ok is false if those of the intent's provider never end.
func ForecastSendTime(item *v1alpha1.WorkItem, in *v1alpha1.Intent, quiet map[string]*v1alpha1.QuietHours) (at time.Time, ok bool) {
	committed := in.TransitionTime.Time
	if quiet[in.ProviderName] == nil {
		return committed, true
	}
	ob := &v1alpha1.NotificationOutbox{Spec: v1alpha1.NotificationOutboxSpec{ProviderName: in.ProviderName, Occurrence: in.Occurrence}}
	earliest := findSendTime(Facts{Item: item, Outbox: ob, Quiet: quiet}, committed)
	return findQuietEnd(quiet[in.ProviderName], datetime.Later(committed, earliest))
}

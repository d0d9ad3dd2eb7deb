// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"cmp"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// TimeZone returns the time zone for the provider's messages: spec.timeZone, that of its quiet hours, or UTC. ok is false
// if spec.timeZone is unknown. The zone is then the default, because a typo must not block notifications.
func TimeZone(p *v1alpha1.NotificationProvider) (zone *time.Location, ok bool) {
	if zone, ok := datetime.LoadZone(p.Spec.TimeZone); ok {
		return zone, true
	}
	if p.Spec.Quiet != nil {
		zone, _ = datetime.LoadZone(p.Spec.Quiet.TimeZone)
	}
	return cmp.Or(zone, time.UTC), p.Spec.TimeZone == ""
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

func TestNewManifestDueTimeKeepsAnInheritedZone(t *testing.T) {
	t.Parallel()
	tokyo, _ := v1alpha1.LoadZone("Asia/Tokyo")
	for hour, wantInSpec := range map[int]string{9: "", 7: "Asia/Tokyo"} {
		item := &v1alpha1.WorkItem{Spec: v1alpha1.WorkItemSpec{DueDate: "2027-03-01"}}
		item.Status.Inherited = &v1alpha1.Inherited{TimeZoneFrom: v1alpha1.ZoneFromNamespace, TimeZone: "Asia/Tokyo"}
		due := metav1.Date(2027, time.March, 5, hour, 0, 0, 0, tokyo)
		deadline.SetManifestDueTime(item, &due)
		day := deadline.CalendarOf(item).Day(deadline.ManifestDueTime(item).Time)
		if day != "2027-03-05" || item.Spec.TimeZone != wantInSpec {
			t.Errorf("at %d: got %s and the zone %q in the spec, want 2027-03-05 and %q", hour, day, item.Spec.TimeZone, wantInSpec)
		}
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"testing"
)

func TestUnknownTimeZoneIsRejected(t *testing.T) {
	for _, tt := range []struct {
		kind         kind
		field, patch string
	}{
		{workItem, "spec.timeZone", `spec: {timeZone: %s}`},
		{workItem, "spec.renewal.timeZone", `spec: {renewal: {every: 1y, timeZone: %s}}`},
		{provider, "spec.timeZone", `spec: {timeZone: %s}`},
		{provider, "spec.quiet.timeZone", `spec: {quiet: {timeZone: %s, dates: ["2090-01-01"]}}`},
		{workSchedule, "spec.timeZone", `spec: {timeZone: %s}`},
		{workSchedule, "spec.template.spec.timeZone", `spec: {template: {spec: {timeZone: %s}}}`},
		{workSource, "spec.timeZone", `spec: {timeZone: %s}`},
		{workSource, "spec.template.spec.timeZone", `spec: {template: {spec: {timeZone: %s}}}`},
	} {
		if _, err := tt.kind.create(t, encode(t, tt.kind.withPatch(t, fmt.Sprintf(tt.patch, "Australia/Sydney"))), dryRun); err != nil {
			t.Errorf("%s: %v", tt.field, err)
		}
		for _, zone := range []string{"Australia/Sidney", "localtime"} {
			checkRejected(t, tt.kind, invalidCase{fmt.Sprintf(tt.patch, zone), tt.field, "must be an IANA time zone name"})
		}
	}
}

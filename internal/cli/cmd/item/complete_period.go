// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// describeLatePeriod warns if --next is a period, and a late renewal has thus shifted the item's day. For example, a contract
// that ran until 15 November is renewed by 1y in January, but ends next November.
func (o *completeOptions) describeLatePeriod(item *v1alpha1.WorkItem, result action.Result) []string {
	text := strings.TrimSpace(o.nextText)
	every, isPeriod := parseCalendarPeriod(text)
	if !isPeriod {
		return nil
	}
	if renewal := item.Spec.Renewal; renewal != nil && renewal.From == v1alpha1.RenewFromCompletion {
		return nil // This item is meant to count from today.
	}
	now := o.Clock.Now()
	zone := deadline.Zone(item, now.Location())
	due := result.OldDue.In(zone)
	fromDue := every.After(due, 1)
	for n := 2; !fromDue.After(now); n++ {
		fromDue = every.After(due, n)
	}
	if !fromDue.Before(datetime.StartOfDay(result.NewDue.In(zone), zone)) {
		return nil
	}
	other := formatDueTime(item, &metav1.Time{Time: fromDue}, now)
	command := apiutil.PluginCommand(item.Namespace, "reschedule "+item.Name+" --to "+fromDue.UTC().Format(time.RFC3339))
	return []string{
		"was due " + formatDueTime(item, result.OldDue, now) + ", but --next " + text + " counts from today. Counted from that " +
			"due time, it is next due " + other + ". If you meant that, run: " + command,
	}
}

// parseCalendarPeriod parses a period of whole days or months, such as 90d or 1y6mo.
func parseCalendarPeriod(text string) (period datetime.Interval, ok bool) {
	if months, ok := datetime.ParseMonths(text); ok {
		return months, true
	}
	period, err := datetime.ParseInterval(text)
	return period, err == nil
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"errors"
	"fmt"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// noNextDueTime is the value of --next that ignores spec.renewal.
const noNextDueTime = "none"

func (o *completeOptions) parseNext() (err error) {
	o.isFinal = strings.EqualFold(strings.TrimSpace(o.nextText), noNextDueTime)
	if o.isFinal {
		return nil
	}
	o.next, err = cmdutil.ParseFutureFlag("next", o.nextText, o.Clock.Now())
	if err != nil {
		return err
	}
	o.WarnAboutTimeRange(o.nextText)
	return nil
}

// completeOrRenew completes an item, and sets the next due time if --next or spec.renewal gives one.
func (o *completeOptions) completeOrRenew(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	now := o.Clock.Now()
	due := item.CurrentDueTime()
	next := keepTimeOfDay(o.next, o.nextText, item, now)
	isCurrent := o.deadline.seen == nil || lifecycle.IsCurrentDeadline(item, o.deadline.seen)
	if next == nil && !o.isFinal && isCurrent && lifecycle.IsActive(item) {
		next = deadline.DefaultNextDueTime(item, now)
	}
	isRepeated := o.deadline.seen == nil && lifecycle.IsActive(item) && lifecycle.WasJustRenewed(item, now)
	switch {
	case next == nil:
		return o.complete(item)
	case !deadline.CanReschedule(item):
		return resource.ChangeResult{}, errGeneratedDueTime
	case due == nil:
		return resource.ChangeResult{}, errors.New(`has no due time to complete; use "reschedule" to set one`)
	case item.Spec.State == v1alpha1.StateCancelled:
		return resource.ChangeResult{}, errors.New(`is Cancelled; use "reopen" first`)
	case apiutil.IsRenewed(item) && next.Equal(due), isRepeated && o.next == nil:
		return resource.ChangeResult{SkipReason: "is already renewed to " + printers.LocalTime(due, now) + o.deadline.suggestCurrent(item)}, nil
	case isRepeated:
		return resource.ChangeResult{}, fmt.Errorf(`is already renewed to %s; use "reschedule" to correct that time, or --due %s to complete it`,
			printers.LocalTime(due, now), printers.Timestamp(due))
	case !isCurrent:
		return resource.ChangeResult{}, fmt.Errorf(`is not due %s but %s; use "reschedule" to change that due time`,
			printers.Timestamp(o.deadline.seen), printers.Timestamp(due))
	case !due.Before(next) || !next.After(now):
		return resource.ChangeResult{}, fmt.Errorf(`is due %s, and its next due time %s is not after that; give a later time with --next, or `+
			`use "reschedule" to bring the deadline forward`, printers.LocalTime(due, now), printers.LocalTime(next, now))
	}
	result := resource.ChangeResult{Operation: "completed, next due " + printers.LocalTime(next, now)}
	if lifecycle.IsActive(item) { // The warning is about the completed due time, which a renewed item no longer has.
		completed := item.DeepCopy()
		completed.Spec.State = v1alpha1.StateCompleted
		completed.Spec.Completion = nil
		result.Warning = o.deadline.describeMove(completed)
	}
	lifecycle.Action{By: o.by, Note: o.note, Time: now}.Renew(item, next)
	result.Note = describePassedReminders(item, now)
	return result, nil
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// deadlineFlag is the --due flag, which binds an action to the deadline that the user saw.
type deadlineFlag struct {
	text string
	// verb is the action in messages, such as "snooze".
	verb string
	// day is the value if it has no time of day.
	day v1alpha1.Date
	// seen is the due time that the value means, or nil if the flag is not set.
	seen *metav1.Time
	// now has the user's time zone.
	now time.Time
}

func (r *requester) addDeadlineFlag(cmd *cobra.Command, verb string) {
	r.due = deadlineFlag{verb: verb}
	d := &r.due
	cmd.Flags().StringVar(&d.text, "due", "", "due `time` to "+verb+", such as 2026-12-01T09:00:00Z, or the day of an all-day item; "+
		"if the item has been rescheduled, its new due time stays active")
	cmdutil.AddFlagCheck(cmd, func() error { return d.parse(r.Clock.Now()) })
}

func (d *deadlineFlag) parse(now time.Time) error {
	d.now = now
	d.text = strings.TrimSpace(d.text)
	if d.text == "" {
		return nil
	}
	at, isDay, err := datetime.Parse(d.text, now.Location())
	if err != nil {
		return cmdutil.UsageErrorf(`invalid --due value %q: use the exact due time, such as 2026-12-01T09:00:00Z; `+
			`"list -o wide" shows it`, d.text)
	}
	if isDay {
		d.day = v1alpha1.DateOf(at)
		return nil
	}
	d.seen = apiutil.Timestamp(at)
	return nil
}

// resolveDay sets seen if the flag has a day, which only an all-day item can tell from its other due times.
func (d *deadlineFlag) resolveDay(item *v1alpha1.WorkItem, now time.Time) error {
	if d.day == "" {
		return nil
	}
	if !deadline.CalendarOf(item).IsAllDay {
		return errors.New(`is not an all-day item, so --due needs its exact due time; "list -o wide" shows it`)
	}
	d.seen = action.DueTimeOn(item, d.day, now)
	return nil
}

func (d *deadlineFlag) format(item *v1alpha1.WorkItem, due *metav1.Time) string {
	return formatDueTime(item, due, d.now)
}

func (d *deadlineFlag) unknownError(item *v1alpha1.WorkItem) error {
	current := "it has no due time"
	if due := deadline.CurrentDueTime(item); due != nil {
		current = "it is due " + d.format(item, due)
	}
	return fmt.Errorf("has no record of the due time %s; %s. Check --due for a typo", d.format(item, d.seen), current)
}

// ambiguityError asks which deadline the user means. Only "complete" can act on the former one, which has already ended.
func (d *deadlineFlag) ambiguityError(item *v1alpha1.WorkItem, former *metav1.Time) error {
	from, to := d.format(item, former), d.format(item, deadline.CurrentDueTime(item))
	choice := "The former due time sends no more notifications"
	if d.verb == "complete" {
		choice = "To complete the former and stay notified of the new one, use --due " + from
	}
	return fmt.Errorf("was moved from %s to %s, which no notification has named yet. %s. To %s the new one, use --due %s",
		from, to, choice, d.verb, to)
}

// skipOtherDeadline explains why an action that is not about the item's deadline changes nothing.
func (d *deadlineFlag) skipOtherDeadline(item *v1alpha1.WorkItem, refusal action.Refusal) resource.ChangeResult {
	if refusal == action.UnnotifiedSourceDate {
		reason := "was moved to " + d.format(item, deadline.CurrentDueTime(item)) + " by its source, and " +
			"no notification has named that due time yet" + d.suggestCurrent(item)
		return resource.ChangeResult{SkipReason: reason}
	}
	reason := "is not due " + d.format(item, d.seen)
	switch {
	case deadline.CurrentDueTime(item) == nil:
		reason += "; it has no due time"
	case deadline.Of(item).IsActive():
		reason += " but " + d.format(item, deadline.CurrentDueTime(item)) + d.suggestCurrent(item)
	default:
		reason += " but " + d.format(item, deadline.CurrentDueTime(item)) + ", and is " + string(item.Spec.State) + " for that due time"
	}
	return resource.ChangeResult{SkipReason: reason}
}

// suggestCurrent returns the end of a message about an action that left the item's current due time active.
func (d *deadlineFlag) suggestCurrent(item *v1alpha1.WorkItem) string {
	return "; it stays active for that due time. To " + d.verb + " it, use --due " + d.format(item, deadline.CurrentDueTime(item))
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"cmp"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// deadlineFlag is the --due flag, which binds an action to the deadline that the user saw.
type deadlineFlag struct {
	flags *pflag.FlagSet
	text  string
	// verb is the action in messages, such as "snooze".
	verb string
	// seen is the parsed value, or nil if the flag is not set.
	seen *metav1.Time
}

func addDeadlineFlag(f *cmdutil.Factory, cmd *cobra.Command, verb string) *deadlineFlag {
	d := &deadlineFlag{flags: cmd.Flags(), verb: verb}
	cmd.Flags().StringVar(&d.text, "due", "", "due `time` to "+verb+", such as 2026-12-01T09:00:00Z; "+
		"if the item has been rescheduled, its new due time stays active")
	cmdutil.AddFlagCheck(cmd, func() error { return d.parse(f.Clock.Now()) })
	return d
}

func (d *deadlineFlag) parse(now time.Time) error {
	d.text = strings.TrimSpace(d.text)
	if d.text == "" {
		return cmdutil.CheckNotEmpty(d.flags, "due")
	}
	at, isDay, err := datetime.Parse(d.text, now.Location())
	if err != nil || isDay {
		return cmdutil.UsageErrorf(`invalid --due value %q: use the exact due time, such as 2026-12-01T09:00:00Z; `+
			`"list -o wide" shows it`, d.text)
	}
	d.seen = apiutil.Timestamp(at)
	return nil
}

// guardTemporary is guard for an acknowledgement or a snooze. A source cannot apply those to an item's previous date, as it
// does with a completion, so they must not be written.
func (d *deadlineFlag) guardTemporary(change resource.ChangeFunc) resource.ChangeFunc {
	guarded := d.guard(change)
	return func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
		if d.seen == nil && lifecycle.IsActive(item) && lifecycle.HasUnnotifiedSourceDate(item) {
			reason := "was moved to " + printers.Timestamp(item.CurrentDueTime()) + " by its source, and " +
				"no notification has named that due time yet" + d.suggestCurrent(item)
			return resource.ChangeResult{SkipReason: reason}, nil
		}
		return guarded(item)
	}
}

// guard returns a ChangeFunc that leaves an item unchanged if --due names a deadline that it no longer has.
func (d *deadlineFlag) guard(change resource.ChangeFunc) resource.ChangeFunc {
	return func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
		if d.seen != nil && !lifecycle.IsCurrentDeadline(item, d.seen) {
			return d.skipOutdated(item), nil
		}
		hadDueTime := item.CurrentDueTime() != nil // A snooze sets a missing one.
		result, err := change(item)
		if hadDueTime {
			result.Warning = cmp.Or(d.describeMove(item), result.Warning)
		}
		return result, err
	}
}

// skipOutdated explains why an action for another deadline changes nothing.
func (d *deadlineFlag) skipOutdated(item *v1alpha1.WorkItem) resource.ChangeResult {
	reason := "is not due " + printers.Timestamp(d.seen)
	switch {
	case item.CurrentDueTime() == nil:
		reason += "; it has no due time"
	case lifecycle.IsActive(item):
		reason += " but " + printers.Timestamp(item.CurrentDueTime()) + d.suggestCurrent(item)
	default:
		reason += " but " + printers.Timestamp(item.CurrentDueTime()) + ", and is " + string(item.Spec.State) + " for that due time"
	}
	return resource.ChangeResult{SkipReason: reason}
}

// suggestCurrent returns the end of a message about an action that left the item's current due time active.
func (d *deadlineFlag) suggestCurrent(item *v1alpha1.WorkItem) string {
	return "; it stays active for that due time. To " + d.verb + " it, use --due " + printers.Timestamp(item.CurrentDueTime())
}

// describeMove returns a warning if an action that was just applied to item may affect another deadline than the user
// expects, and "" otherwise.
func (d *deadlineFlag) describeMove(item *v1alpha1.WorkItem) string {
	due := printers.Timestamp(item.CurrentDueTime())
	hasMoved := lifecycle.HasMovedSinceNotification(item)
	undo := ", and this action applies to the new due time. To undo it, run: " +
		apiutil.PluginCommand(item.Namespace, "reopen "+item.Name)
	// A source keeps the cancellation of an item that never had a notification.
	isFinished := item.Wanted() == v1alpha1.StateCompleted || (item.Spec.State == v1alpha1.StateCancelled && hasMoved)
	if isFinished && lifecycle.HasUnnotifiedSourceDate(item) {
		return "was moved to " + due + " by its source, which applies this action to the previous date and creates a new item " +
			"for the new one"
	}
	if d.seen != nil {
		return "" // The user has named the deadline with --due.
	}
	if hasMoved {
		return "was moved to " + due + " after its last notification" + undo
	}
	if isFinished && lifecycle.FindUncompletedDueTime(item) != nil {
		return "was moved to " + due + " before it was completed" + undo
	}
	return ""
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// NewReopenCommand returns the "reopen" command.
func NewReopenCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "reopen NAME...",
		SuggestFor: []string{"open", "undo", "unsnooze"},
		Short:      "Undo a completion, renewal, cancellation, snooze or acknowledgement",
		Long: `Reopen work items that are completed, cancelled, snoozed or acknowledged. A renewed item returns to the due
time that was completed, unless the next one has passed or is snoozed or acknowledged.

If the due time has passed, the item becomes overdue again immediately. The operator notifies its providers,
including those of every escalation step whose delay has elapsed. To avoid this, use --for or --until to snooze
the item as you reopen it. Before the due time, a reminder that an onEnd follow-up has cleared is sent again.`,
		Example: `  # Reopen an item
  kubectl workitem reopen renew-ingress-certificate

  # Reopen an item and snooze it for two days
  kubectl workitem reopen renew-ingress-certificate --for 2d`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil)}
	timeFlags := cmdutil.AddTimeFlags(cmd)
	action := addNoteFlag(cmd, v1alpha1.ActionReopened)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = timeFlags.ConsumeArgs(args, f.Clock.Now())
		until, err := timeFlags.Resolve(f.Clock.Now())
		if err != nil {
			return err
		}
		f.WarnAboutTimeRange(timeFlags.UntilText())
		return action.changeItems(f, cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			return reopen(item, until, f.Clock.Now()), nil
		})
	}
	return cmd
}

// reopen reopens an item, and snoozes it if until is set.
func reopen(item *v1alpha1.WorkItem, until *metav1.Time, now time.Time) resource.ChangeResult {
	canUndoRenewal := lifecycle.CanUndoRenewal(item, now)
	wasActive := lifecycle.IsActive(item)
	hasNoCompletionToUndo := item.Spec.State == v1alpha1.StateActive || (apiutil.IsRenewed(item) && !canUndoRenewal)
	if until == nil && hasNoCompletionToUndo && !apiutil.IsSnoozedAt(item, now) {
		item.Spec.Acknowledgement = nil
		return resource.ChangeResult{Operation: "reopened"} // Keep an expired snooze: escalations count from its end.
	}
	hasMovedOn := wasActive && !canUndoRenewal && !apiutil.IsSnoozedAt(item, now)
	lifecycle.Action{Time: now}.Reopen(item)
	item.Spec.Acknowledgement = nil
	if until != nil {
		result := snooze(item, until, now)
		if result.SkipReason != "" {
			return resource.ChangeResult{Operation: "reopened", Note: result.SkipReason}
		}
		result.Operation = "reopened, " + result.Operation
		return result
	}
	result := resource.ChangeResult{Operation: "reopened"}
	if canUndoRenewal {
		result.Operation += ", due " + printers.LocalTime(item.CurrentDueTime(), now)
	}
	if at := item.CurrentDueTime(); !at.IsZero() && !at.After(now) {
		result.Note = "was due " + display.RelativeTime(at, now) + ", so it becomes overdue again now" +
			describeEscalation(item, now)
	} else if hasMovedOn {
		result.Note = "stays due " + printers.LocalTime(at, now) + ", which spec.dueTime sets; change it there to return to an earlier deadline"
	}
	return result
}

// describeEscalation describes which providers are notified immediately when an overdue item is reopened, and which are
// next. Escalation steps count from the due time, so steps whose time has passed fire immediately.
func describeEscalation(item *v1alpha1.WorkItem, now time.Time) string {
	fresh := item.DeepCopy()
	// A new occurrence has no notifications yet.
	fresh.Status = v1alpha1.WorkItemStatus{OverriddenReschedule: item.Status.OverriddenReschedule}
	fresh.Spec.RepeatEvery = ""
	fresh.Spec.Acknowledgement = nil
	d := lifecycle.Evaluate(fresh, nil, now)
	var names []string
	for _, fired := range d.Fired {
		names = append(names, providerNames(fired.Notify)...)
	}
	slices.Sort(names)
	text := ""
	if providers := slices.Compact(names); len(providers) > 0 {
		text = " and notifies " + strings.Join(providers, ", ")
	}
	if d.Level > 0 {
		text += ". " + apiutil.Pluralize(int(d.Level), "escalation step fires", "escalation steps fire") + " immediately"
	}
	if !d.NextCheck.IsZero() {
		next := providerNames(item.Spec.Escalations[d.Level].Notify)
		text += ". The next step, " + display.RelativeTime(&metav1.Time{Time: d.NextCheck}, now) + ", notifies " + strings.Join(next, ", ")
	}
	return text
}

func providerNames(targets []v1alpha1.NotifyTarget) []string {
	names := make([]string, 0, len(targets))
	for _, target := range targets {
		names = append(names, target.ProviderName)
	}
	return names
}

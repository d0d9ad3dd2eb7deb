// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// NewReopenCommand returns the "reopen" command.
func NewReopenCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "reopen NAME...",
		SuggestFor: []string{"open", "undo", "unsnooze"},
		Short:      "Undo a completion, renewal, cancellation, snooze or acknowledgement",
		Long: `Undo the latest completion, renewal, cancellation, snooze or acknowledgement of work items. A renewed item
returns to the due time that was completed, unless the next one has passed. The item gets back the snooze or
acknowledgement that it had. Each run undoes one action, so run the command again to end those too.

Otherwise, an item whose due time has passed becomes overdue again immediately, and notifies its providers.
Escalations that have arrived are sent again only to reopen a resolved incident. To notify no one yet, use --for or
--until to snooze the item as you reopen it. Before the due time, a reminder that an onEnd follow-up has cleared is
sent again.`,
		Example: `  # Reopen an item
  kubectl workitem reopen renew-ingress-certificate

  # Reopen an item and snooze it for two days
  kubectl workitem reopen renew-ingress-certificate --for 2d`,
		Args:              cmdutil.RequireNames(v1alpha1.KindWorkItem),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil)}
	timeFlags := cmdutil.AddTimeFlags(cmd)
	r := &requester{Factory: f}
	r.addNoteFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = timeFlags.ConsumeArgs(args, f.Clock.Now())
		now := f.Clock.Now()
		if err := timeFlags.Check(now); err != nil {
			return err
		}
		f.WarnAboutTimeRange(timeFlags.UntilText())
		return r.changeItems(cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			until, err := timeFlags.ResolveFor(item, now)
			if err != nil {
				return resource.ChangeResult{}, err
			}
			return r.reopen(item, until)
		})
	}
	return cmd
}

// reopen reopens an item, and snoozes it if until is set.
func (r *requester) reopen(item *v1alpha1.WorkItem, until *metav1.Time) (resource.ChangeResult, error) {
	wasActive := deadline.Of(item).IsActive()
	result := r.apply(item, action.Reopen{SnoozeUntil: until})
	if err := r.findInputError(item, result); err != nil {
		return resource.ChangeResult{}, err
	}
	if result.IsAlreadyApplied() {
		return r.skipApplied("reopened"), nil
	}
	return r.describeReopening(item, result, until, wasActive), nil
}

func (r *requester) describeReopening(
	item *v1alpha1.WorkItem, result action.Result, until *metav1.Time, wasActive bool,
) resource.ChangeResult {
	now := r.Clock.Now()
	d := deadline.Of(item)
	output := r.report(item, result, "reopened")
	output.Notes = describeUndone(item, result, now)
	if result.Undone == v1alpha1.UndoneRenewal {
		output.Operation += ", due " + formatDueTime(item, d.Due, now) + " (renewal undone)"
	}
	if until != nil {
		if result.OldDue != nil && !until.Equal(d.SnoozeEnd) {
			output.Notes = append(output.Notes, describeIneffectiveSnooze(item, now))
			return output
		}
		operation, notes := describeSnooze(item, result, until, now)
		output.Operation += ", " + operation
		output.Notes = append(output.Notes, notes...)
		return output
	}

	if note := describeSilence(item, now); note != "" {
		output.Notes = append(output.Notes, note)
		return output
	}
	wasNotifying := result.Undone == v1alpha1.UndoneAcknowledgement || result.Undone == v1alpha1.UndoneNothing
	if d.StateAt(now) == deadline.Missed && !wasNotifying {
		note := "was due " + display.RelativeTime(d.Due, now) + ", so it becomes overdue again now"
		if deadline.CalendarOf(item).IsDueToday(d.Due.Time, now) {
			note = "is due today, so it returns to the phase Overdue now"
		}
		output.Notes = append(output.Notes, note+describeEscalation(item, now))
	} else if wasActive && result.Undone == v1alpha1.UndoneCompletion && d.Origin == deadline.FromManifest {
		output.Notes = append(output.Notes,
			"stays due "+formatDueTime(item, d.Due, now)+", which spec."+deadline.ManifestField(item)+" sets; "+
				"change it there to return to an earlier deadline")
	}
	return output
}

// describeUndone returns a note that names what was undone, unless "reopened" says it all.
func describeUndone(item *v1alpha1.WorkItem, result action.Result, now time.Time) []string {
	var note string
	switch result.Undone {
	case v1alpha1.UndoneRenewal:
		flags := " --due " + formatDueTime(item, deadline.CurrentDueTime(item), now) + " --next " + formatDueTime(item, result.OldDue, now)
		renew := apiutil.PluginCommand(item.Namespace, "complete "+item.Name+flags)
		return []string{"is no longer renewed to " + formatDueTime(item, result.OldDue, now) + ". To renew it again, run: " + renew}
	case v1alpha1.UndoneAcknowledgement:
		note = "is no longer acknowledged"
	case v1alpha1.UndoneSnooze:
		if deadline.Of(item).IsSnoozedAt(now) {
			return nil // The command has replaced the snooze.
		}
		note = "is no longer snoozed"
	case v1alpha1.UndoneCompletion, v1alpha1.UndoneCancellation, v1alpha1.UndoneNothing:
		return nil
	}
	if action.FindUndoable(item, now) == v1alpha1.UndoneRenewal {
		note += "; to undo its renewal too, run the command again"
	}
	return []string{note}
}

// describeSilence returns a note if a reopened item is still snoozed or acknowledged, and otherwise "".
func describeSilence(item *v1alpha1.WorkItem, now time.Time) string {
	if d := deadline.Of(item); d.IsSnoozedAt(now) {
		return "is still snoozed until " + formatDueTime(item, d.SnoozeEnd, now) + "; to end the snooze, run the command again"
	}
	if action.FindUndoable(item, now) == v1alpha1.UndoneAcknowledgement {
		return "is still acknowledged; to release the acknowledgement, run the command again"
	}
	return ""
}

// describeEscalation describes which providers are notified immediately when an overdue item is reopened, and which are
// next. Escalation steps count from the due time, so those that have become due in the meantime fire immediately.
func describeEscalation(item *v1alpha1.WorkItem, now time.Time) string {
	d, providers := lifecycle.PredictUndo(item, now)
	steps := map[int32]bool{}
	for _, fired := range d.Fired {
		if fired.Transition == v1alpha1.TransitionEscalated {
			steps[fired.Level] = true
		}
	}
	text := ""
	if len(providers) > 0 {
		text = " and notifies " + strings.Join(providers, ", ")
	}
	if len(steps) > 0 {
		text += ". " + apiutil.Pluralize(len(steps), "escalation step fires", "escalation steps fire") + " immediately"
	}
	if int(d.Level) < len(item.Settings().Escalations) {
		next := item.Settings().Escalations[d.Level]
		at := metav1.NewTime(deadline.EscalationStart(item).Add(next.After.Duration))
		text += ". The next step, " + display.RelativeTime(&at, now) + ", notifies " + strings.Join(providerNames(next.Notify), ", ")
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

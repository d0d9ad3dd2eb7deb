// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// NewAckCommand returns the "ack" command.
func NewAckCommand(f *cmdutil.Factory) *cobra.Command {
	a := &ackOptions{Factory: f, seen: map[types.UID]lifecycle.Period{}}
	cmd := &cobra.Command{
		Use:        "ack NAME... [--for DURATION | --until TIME]",
		Aliases:    []string{"acknowledge"},
		SuggestFor: []string{"take", "claim", "own"},
		Short:      "Acknowledge work items and pause escalation",
		Long: `Acknowledge work items to show that you are working on them. While an item is acknowledged, the operator sends
no reminders, repeats or escalations for it.

The acknowledgement of an overdue item expires after 24 hours, unless you use --for or --until. If the item is
not due yet, the acknowledgement expires at the due time at the latest, and the overdue notification is sent
as usual.

To remove an acknowledgement, use "reopen".`,
		Example: `  # Acknowledge an item for four hours
  kubectl workitem ack renew-ingress-certificate --for 4h

  # Acknowledge an item and leave a note
  kubectl workitem ack renew-ingress-certificate --note "waiting for the CA"`,
		Args:                  cmdutil.RequireNames(v1alpha1.KindWorkItem),
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&a.note, "note", "", "note to record with the acknowledgement")
	cmd.Flags().BoolVar(&a.takeOver, "take-over", false, "replace another user's acknowledgement")
	flags := resource.ChangeFlags{Output: printers.AddObjectOutput(cmd, nil)}
	timeFlags := cmdutil.AddTimeFlags(cmd)
	a.addDeadlineFlag(cmd, "acknowledge")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = timeFlags.ConsumeArgs(args, f.Clock.Now())
		now := f.Clock.Now()
		if err := timeFlags.Check(now); err != nil {
			return err
		}
		f.WarnAboutTimeRange(timeFlags.UntilText())
		return a.changeItems(cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			until, err := timeFlags.ResolveFor(item, now)
			if err != nil {
				return resource.ChangeResult{}, err
			}
			return a.acknowledge(item, until)
		})
	}
	return cmd
}

// ackOptions holds the parameters of one "ack" command.
type ackOptions struct {
	requester

	takeOver bool
	// seen is the state of each item when it was first read, to detect a phase change between retries.
	seen map[types.UID]lifecycle.Period
}

func (a *ackOptions) acknowledge(item *v1alpha1.WorkItem, until *metav1.Time) (resource.ChangeResult, error) {
	now := a.Clock.Now()
	old := item.Spec.Acknowledgement
	observed := lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence)
	result := a.apply(item, action.Acknowledge{Period: observed, Until: until, TakeOver: a.takeOver})
	if err := a.findInputError(item, result); err != nil {
		return resource.ChangeResult{}, err
	}
	if result.Target == action.TargetOther {
		return a.due.skipOtherDeadline(item, result.Refusal), nil
	}
	if result.Refusal == action.Finished {
		return resource.ChangeResult{}, a.inactiveError(item)
	}
	if before, known := a.seen[item.UID]; known && before != observed {
		return resource.ChangeResult{}, fmt.Errorf("became %s during the update; run the command again to acknowledge it", observed.Phase)
	}
	a.seen[item.UID] = observed
	if result.Refusal == action.DoneByAnotherUser {
		return resource.ChangeResult{}, fmt.Errorf("was already acknowledged by %s%s; use --take-over to replace the "+
			"acknowledgement", display.UserName(old.By), formatTimeAndNote(old.Time, old.Note, now))
	}
	if result.IsAlreadyApplied() {
		return resource.ChangeResult{SkipReason: "was already acknowledged by you" + formatTimeAndNote(old.Time, old.Note, now)}, nil
	}

	output := a.report(item, result, "acknowledged")
	end, note := a.findEnd(item, observed.Phase)
	if end != nil {
		output.Operation += " until " + formatDueTime(item, end, now)
	}
	if note != "" {
		output.Notes = []string{note}
	}
	return output, nil
}

// findEnd returns when the item's new acknowledgement ends, and a note if the user may not expect that.
func (a *ackOptions) findEnd(item *v1alpha1.WorkItem, phase v1alpha1.WorkItemPhase) (end *metav1.Time, note string) {
	until := item.AcknowledgedUntil()
	now := a.Clock.Now()
	alertTime := deadline.Of(item).AlertTime
	if phase == v1alpha1.PhaseOverdue || alertTime == nil {
		return until, ""
	}
	if !alertTime.After(now) { // The operator's clock decides when the item is overdue, not ours.
		return until, "was due " + display.RelativeTime(alertTime, now) + " but is not marked Overdue yet; acknowledge it again once it is"
	}
	if until == nil || until.After(alertTime.Time) {
		return alertTime, "is due " + formatDueTime(item, alertTime, now) +
			"; the overdue notification is still sent unless you complete it by then"
	}
	return until, ""
}

// inactiveError explains that the item is already completed or cancelled.
func (a *ackOptions) inactiveError(item *v1alpha1.WorkItem) error {
	if done := deadline.Of(item).Completion; done != nil {
		return fmt.Errorf("%s, so it cannot be acknowledged", describeCompletion(done, a.Clock.Now()))
	}
	return fmt.Errorf("is %s, so it cannot be acknowledged", item.Spec.State)
}

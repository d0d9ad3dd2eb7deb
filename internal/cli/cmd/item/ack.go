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

Use --for or --until to make the acknowledgement expire. Otherwise, the acknowledgement of an overdue item does
not expire. If the item is not due yet, the acknowledgement expires at the due time at the latest, and the
overdue notification is sent as usual.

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
	deadline := addDeadlineFlag(f, cmd, "acknowledge")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		args = timeFlags.ConsumeArgs(args, f.Clock.Now())
		a.until, err = timeFlags.Resolve(f.Clock.Now())
		if err != nil {
			return err
		}
		f.WarnAboutTimeRange(timeFlags.UntilText())
		a.by, err = lookUpUser(cmd.Context(), f)
		if err != nil {
			return err
		}
		return resource.ChangeItems(f, cmd, args, flags, deadline.guardTemporary(a.acknowledge))
	}
	return cmd
}

// ackOptions holds the parameters of one "ack" command.
type ackOptions struct {
	*cmdutil.Factory

	by, note string
	until    *metav1.Time
	takeOver bool
	// seen is the state of each item when it was first read, to detect a phase change between retries.
	seen map[types.UID]lifecycle.Period
}

func (a *ackOptions) acknowledge(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
	if !lifecycle.IsActive(item) {
		return resource.ChangeResult{}, a.inactiveError(item)
	}
	observed := lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence)
	if before, known := a.seen[item.UID]; known && before != observed {
		return resource.ChangeResult{}, fmt.Errorf("became %s during the update; run the command again to acknowledge it", observed.Phase)
	}
	a.seen[item.UID] = observed
	old := item.Spec.Acknowledgement
	if lifecycle.Evaluate(item, nil, a.Clock.Now()).IsAcknowledged {
		switch isSameUser := old.By == a.by; {
		case isSameUser && a.until == nil && a.note == "":
			return resource.ChangeResult{SkipReason: "was already acknowledged by you" +
				formatTimeAndNote(old.Time, old.Note, a.Clock.Now())}, nil
		case !isSameUser && !a.takeOver:
			return resource.ChangeResult{}, fmt.Errorf("was already acknowledged by %s%s; use --take-over to replace the "+
				"acknowledgement", display.UserName(old.By), formatTimeAndNote(old.Time, old.Note, a.Clock.Now()))
		}
	}
	lifecycle.Action{By: a.by, Note: a.note, Time: a.Clock.Now()}.Acknowledge(item, observed, a.until)
	end := a.until
	result := resource.ChangeResult{Operation: "acknowledged"}
	switch due := item.DueAt(); {
	case observed.Phase == v1alpha1.PhaseOverdue || due == nil:
	case !due.After(a.Clock.Now()): // The operator's clock decides when the item is overdue, not ours.
		result.Note = "was due " + display.RelativeTime(due, a.Clock.Now()) + " but is not marked Overdue yet; acknowledge it again once it is"
	case end == nil || end.After(due.Time):
		end = due
		result.Note = "is due " + printers.LocalTime(due, a.Clock.Now()) +
			"; the overdue notification is still sent unless you complete it by then"
	}
	if end != nil {
		result.Operation += " until " + printers.LocalTime(end, a.Clock.Now())
	} else if result.Note == "" {
		result.Note = "has an acknowledgement that does not expire, so its notifications stay paused; to set an expiry, " +
			"run the command again with --for or --until"
	}
	return result, nil
}

// inactiveError explains that the item is already completed or cancelled.
func (a *ackOptions) inactiveError(item *v1alpha1.WorkItem) error {
	if done := item.Spec.Completion; done != nil && item.Spec.State == v1alpha1.StateCompleted {
		return fmt.Errorf("%s, so it cannot be acknowledged", describeCompletion(done, a.Clock.Now()))
	}
	return fmt.Errorf("is %s, so it cannot be acknowledged", item.Spec.State)
}

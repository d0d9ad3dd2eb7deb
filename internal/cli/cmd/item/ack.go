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
)

// NewAckCommand returns the "ack" command.
func NewAckCommand(f *cmdutil.Factory) *cobra.Command {
	var note string
	var takeOver bool
	cmd := &cobra.Command{
		Use:        "ack NAME... [--for DURATION | --until TIME]",
		Aliases:    []string{"acknowledge"},
		SuggestFor: []string{"take", "claim", "own", "assign"},
		Short:      "Say that you have work items",
		Long: `Say that you have work items that are not done yet. Others can see it, and are not told again meanwhile: no
reminder, no repetition and no further step of the escalations is sent.

This ends with --for or --until. Before the due time it also ends there, and people are told that the item is overdue.
"reopen" takes it back.`,
		Example: `  kubectl workitem ack renew-ingress-certificate --for 4h
  kubectl workitem ack renew-ingress-certificate --note "waiting for the CA"`,
		Args:                  cmdutil.RequireNames(v1alpha1.KindWorkItem),
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	cmd.Flags().StringVar(&note, "note", "", "what there is to say about it")
	cmd.Flags().BoolVar(&takeOver, "take-over", false, "also take items that somebody else has")
	output := printers.AddObjectOutput(cmd, nil)
	timeFlags := cmdutil.AddTimeFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args = timeFlags.ConsumeArgs(args, f.Clock.Now())
		until, err := timeFlags.Resolve(f.Clock.Now())
		if err != nil {
			return err
		}
		c, err := f.Client()
		if err != nil {
			return err
		}
		// The user name is optional: failing to look it up does not block the acknowledgement.
		by, err := cmdutil.CurrentUser(cmd.Context(), c)
		f.Warn("your user name is not recorded", err)
		a := ackOptions{Factory: f, by: by, note: note, until: until, takeOver: takeOver, seen: map[types.UID]lifecycle.Period{}}
		return resource.ChangeItems(f, cmd, args, output, a.acknowledge)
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
		return resource.ChangeResult{}, fmt.Errorf("is %s since this moment: if you have it all the same, repeat the command", observed.Phase)
	}
	a.seen[item.UID] = observed
	if old := item.Spec.Acknowledgement; lifecycle.Evaluate(item, nil, a.Clock.Now()).IsAcknowledged {
		switch isSameUser := old.By == a.by; {
		case isSameUser && a.until == nil && a.note == "":
			return resource.ChangeResult{SkipReason: "is yours already: you said so" + formatTimeAndNote(old.Time, old.Note, a.Clock.Now())}, nil
		case !isSameUser && !a.takeOver:
			return resource.ChangeResult{}, fmt.Errorf("was acknowledged by %s%s; --take-over makes it yours", displayName(old.By), formatTimeAndNote(old.Time, old.Note, a.Clock.Now()))
		}
	}
	lifecycle.Action{By: a.by, Note: a.note, Time: a.Clock.Now()}.Acknowledge(item, observed, a.until)
	end, result := a.until, resource.ChangeResult{Operation: "acknowledged"}
	switch due := item.Spec.DueAt(); {
	case observed.Phase == v1alpha1.PhaseOverdue || due == nil:
	case !due.After(a.Clock.Now()): // The operator's clock decides when the item is overdue, not ours.
		result.Note = "was due " + printers.RelativeTime(due, a.Clock.Now()) + ", and becomes overdue when the operator looks: acknowledge it again then"
	case end == nil || end.After(due.Time):
		end, result.Note = due, "is due "+printers.LocalTime(due, a.Clock.Now())+": if it is not completed by then, people are told all the same"
	}
	if end != nil {
		result.Operation += " until " + printers.LocalTime(end, a.Clock.Now())
	}
	return result, nil
}

// inactiveError explains that the item is already completed or cancelled.
func (a *ackOptions) inactiveError(item *v1alpha1.WorkItem) error {
	if done := item.Spec.Completion; done != nil && item.Spec.State == v1alpha1.StateCompleted {
		return fmt.Errorf("%s: nothing is left to do", describeCompletion(done, a.Clock.Now()))
	}
	return fmt.Errorf("is %s: nothing is left to do", item.Spec.State)
}

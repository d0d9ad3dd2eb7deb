// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// NewSnoozeCommand returns the "snooze" command.
func NewSnoozeCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "snooze (NAME... | --overdue) (--for DURATION | --until TIME)",
		SuggestFor: []string{"postpone", "defer", "delay"},
		Short:      "Put work items off",
		Long: `Put work items off. Until then they are not overdue, and nobody is told that they are. Then everybody is told, and
the steps of their escalations count from that time.

The due time stays, and an item that is due later than that is left as it is. "reopen" ends a snooze.`,
		Example: `  kubectl workitem snooze renew-ingress-certificate 2h
  kubectl workitem snooze renew-ingress-certificate --until "monday 14:00"
  kubectl workitem snooze --overdue -l team=sre --until tomorrow`,
		DisableFlagsInUseLine: true,
		ValidArgsFunction:     cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 0),
	}
	output := printers.AddObjectOutput(cmd, nil)
	timeFlags := cmdutil.AddTimeFlags(cmd)
	timeFlags.Required = true
	overdue := &overdueSelector{}
	cmd.Flags().BoolVar(&overdue.all, "overdue", false, "instead of names: all items of the namespace that are overdue")
	cmd.Flags().StringVarP(&overdue.selector, "selector", "l", "", "with --overdue: those with these `labels` only, as in team=sre")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		args, err := overdue.consumeArgs(timeFlags, args, f.Clock.Now())
		if err != nil {
			return err
		}
		until, err := timeFlags.Resolve(f.Clock.Now())
		if err != nil {
			return err
		}
		if until == nil {
			return cmdutil.UsageErrorf("say for how long, as in --for 2h, or until when, as in --until 17:30")
		}
		if overdue.all {
			if args, err = overdue.listNames(cmd.Context(), f); err != nil || len(args) == 0 {
				return err
			}
		}
		return resource.ChangeItems(f, cmd, args, output, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
			if !lifecycle.IsActive(item) {
				return resource.ChangeResult{}, fmt.Errorf(`is %s: "reopen" takes that back, and has --for and --until too`, item.Spec.State)
			}
			return snooze(item, until, f.Clock.Now()), nil
		})
	}
	return cmd
}

// overdueSelector holds the flags --overdue and -l, which select items instead of naming them.
type overdueSelector struct {
	all      bool
	selector string
}

// consumeArgs moves a trailing time argument into m and returns the remaining names. It checks that items are either
// named or selected with --overdue.
func (l *overdueSelector) consumeArgs(m *cmdutil.TimeFlags, args []string, now time.Time) ([]string, error) {
	if !l.all {
		if args = m.ConsumeArgs(args, now); l.selector != "" {
			return nil, cmdutil.UsageErrorf("-l selects items that are overdue: add --overdue")
		}
		if err := cmdutil.RequireNames(v1alpha1.KindWorkItem)(nil, args); err != nil {
			return nil, cmdutil.UsageErrorf("%w, and --overdue takes all that are overdue", err)
		}
		return args, nil
	}
	if args = m.ConsumeArgs(append([]string{""}, args...), now)[1:]; len(args) > 0 {
		return nil, cmdutil.UsageErrorf("name items, or take all with --overdue, not both")
	}
	return nil, nil
}

// listNames returns the names of the overdue items in the namespace that match the selector.
func (l *overdueSelector) listNames(ctx context.Context, f *cmdutil.Factory) ([]string, error) {
	selector, err := labels.Parse(l.selector)
	if err != nil {
		return nil, cmdutil.UsageErrorf("the selector cannot be read: %w", err)
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	var names []string
	err = resource.ForEachPage(ctx, c, &v1alpha1.WorkItemList{}, func(l *v1alpha1.WorkItemList) {
		for i := range l.Items {
			if item := &l.Items[i]; item.Status.Phase == v1alpha1.PhaseOverdue && lifecycle.IsActive(item) {
				names = append(names, item.Name)
			}
		}
	}, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector})
	if err == nil && len(names) == 0 {
		fmt.Fprintf(f.MessageWriter(), "Nothing is overdue in namespace %s.\n", namespace)
	}
	return names, err
}

// snooze sets spec.snoozedUntil. It does not change the due time, which is often owned by a manifest that is applied
// repeatedly. Only an item without a due time is given one.
func snooze(item *v1alpha1.WorkItem, until *metav1.Time, now time.Time) resource.ChangeResult {
	switch due := item.Spec.DueTime; {
	case due.IsZero():
		item.Spec.DueTime = until
		return resource.ChangeResult{Operation: "due " + printers.LocalTime(until, now), Note: "had no due time: it has one now"}
	case !lifecycle.CanSnooze(item, until.Time):
		return resource.ChangeResult{SkipReason: "is due " + printers.LocalTime(due, now) + ", which is not before that: a snooze brings no due time forward"}
	}
	lifecycle.Action{Time: now}.Snooze(item, lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence), until)
	return resource.ChangeResult{Operation: "snoozed until " + printers.LocalTime(until, now)}
}

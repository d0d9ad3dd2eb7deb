// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

func newListCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list [WORKITEM]",
		Aliases: []string{"ls"},
		Short:   "List notifications and their delivery status",
		Long: `List the notifications in a namespace, or those of one work item. Notifications that need manual action come
first, then pending notifications, then the rest.

Dormant notifications, which resolve an incident or close a ticket if its work item is deleted, are listed only with
--reason AwaitingDeletion and without a work item name.`,
		Example: `  # List the notifications in all namespaces
  kubectl workitem outbox list -A

  # List a provider's dead-lettered notifications
  kubectl workitem outbox list --provider ops-webhook --phase DeadLettered

  # List an item's notifications with their status messages
  kubectl workitem outbox list renew-ingress-certificate -o wide`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			return cmdutil.RequireOneName(v1alpha1.KindWorkItem)(cmd, args)
		},
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItem, 1),
	}
	l := resource.NewListing(f, cmd, outboxTable(f))
	s := &filter{}
	s.addFlags(cmd, "reason")
	l.Filter = s.matches
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := s.validate(); err != nil {
			return err
		}
		if len(args) > 0 {
			if err := filterByItem(cmd.Context(), f, l, args); err != nil {
				return err
			}
		}
		outboxes := &v1alpha1.NotificationOutboxList{}
		return l.Print(cmd.Context(), outboxes, func() { slices.SortFunc(outboxes.Items, compareOutboxes) })
	}
	return cmd
}

// filterByItem restricts l to the outboxes of the work item named in args.
func filterByItem(ctx context.Context, f *cmdutil.Factory, l *resource.Listing, args []string) error {
	if l.AllNamespaces {
		return cmdutil.UsageErrorf("a work item name cannot be combined with -A; use -n to select its namespace")
	}
	item := &v1alpha1.WorkItem{}
	if _, err := resource.Get(ctx, f, v1alpha1.KindWorkItem, args, item); err != nil {
		return err
	}
	selector := v1alpha1.LabelWorkItemUID + "=" + string(item.UID)
	if l.Selector != "" {
		selector += "," + l.Selector
	}
	l.Selector = selector
	return nil
}

func outboxTable(f *cmdutil.Factory) *printers.Table {
	return &printers.Table{
		Columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Phase"},
			{Name: "Reason"},
			{Name: "Provider"},
			{Name: "Attempts"},
			{Name: "Next"},
			{Name: "Age"},
			{Name: "Guarantee", Priority: 1},
			{Name: "Work item", Priority: 1},
			{Name: "Message", Priority: 1},
		},
		Droppable: []string{"Age", "Next", "Attempts", "Reason", "Provider"},
		Cells: printers.CellsOf(func(ob *v1alpha1.NotificationOutbox) []any {
			c := apiutil.DeliveredCondition(&ob.Status)
			return []any{
				ob.Name,
				string(phaseOf(ob)),
				printers.OrNone(c.Reason),
				ob.Spec.ProviderName,
				fmt.Sprint(ob.Status.Attempts),
				display.RelativeTime(ob.Status.NextAttemptTime, f.Clock.Now()),
				printers.Age(ob.CreationTimestamp, f.Clock.Now()),
				printers.OrNone(ob.Status.Guarantee),
				ob.Spec.WorkItemRef.Name,
				printers.OrNone(c.Message),
			}
		}),
	}
}

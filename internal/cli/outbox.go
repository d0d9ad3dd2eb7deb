// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

func newOutboxCommand(f *factory) *cobra.Command {
	return newGroup("outbox", "See notifications, and decide about those that are stuck",
		newOutboxListCommand(f), newReplayCommand(f), newResolveCommand(f))
}

func newOutboxListCommand(f *factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list [WORKITEM]",
		Aliases: []string{"ls"},
		Short:   "List notifications, those first that wait for a person",
		Long: `List notifications, of one work item or of all: first those that wait for a person, then those on their way, then
the rest.`,
		Example: `  kubectl workitem outbox list -A
  kubectl workitem outbox list --provider ops-webhook --phase DeadLettered
  kubectl workitem outbox list renew-ingress-certificate -o wide`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			return oneName(v1alpha1.KindWorkItem)(cmd, args)
		},
		ValidArgsFunction: completeNames(f, v1alpha1.KindWorkItem, 1),
	}
	l, s := addListing(f, cmd, outboxTable(f)), &selection{}
	s.addFlags(cmd, "reason")
	l.wanted = s.selects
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
		return l.print(cmd.Context(), outboxes, func() { slices.SortFunc(outboxes.Items, compareOutboxes) })
	}
	return cmd
}

// filterByItem narrows a list of outboxes to those of one work item.
func filterByItem(ctx context.Context, f *factory, l *listing, args []string) error {
	if l.all {
		return usagef("a work item is in one namespace: name it with -n, or leave out -A")
	}
	item := &v1alpha1.WorkItem{}
	if _, err := getObject(ctx, f, v1alpha1.KindWorkItem, args, item); err != nil {
		return err
	}
	its := v1alpha1.LabelWorkItemUID + "=" + string(item.UID)
	if l.selector != "" {
		its += "," + l.selector
	}
	l.selector = its
	return nil
}

// outboxTable is how notifications are listed.
func outboxTable(f *factory) *table {
	return &table{
		columns: []metav1.TableColumnDefinition{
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
		spare: []string{"Age", "Next", "Attempts", "Reason", "Provider"},
		cells: func(obj runtime.Object) []any {
			ob, ok := obj.(*v1alpha1.NotificationOutbox)
			if !ok {
				return nil
			}
			c := apiutil.DeliveredCondition(&ob.Status)
			return []any{
				ob.Name, string(phaseOf(ob)), orNone(c.Reason), ob.Spec.ProviderName, fmt.Sprint(ob.Status.Attempts), relativeTime(ob.Status.NextAttemptTime, f.clock.Now()),
				age(ob.CreationTimestamp, f.clock.Now()), orNone(ob.Status.Guarantee), ob.Spec.WorkItemRef.Name, orNone(c.Message),
			}
		},
	}
}

// phaseOf is the phase of an outbox; one without a phase is Pending.
func phaseOf(ob *v1alpha1.NotificationOutbox) v1alpha1.OutboxPhase {
	return cmp.Or(ob.Status.Phase, v1alpha1.OutboxPending)
}

// urgency is the order in which phases ask for attention.
var urgency = []v1alpha1.OutboxPhase{
	v1alpha1.OutboxHeld, v1alpha1.OutboxDeadLettered, v1alpha1.OutboxPending, v1alpha1.OutboxSuperseded, v1alpha1.OutboxSent,
}

// compareOutboxes puts first what needs a person, and of that what has waited longest.
func compareOutboxes(a, b v1alpha1.NotificationOutbox) int {
	return cmp.Or(
		cmp.Compare(slices.Index(urgency, phaseOf(&a)), slices.Index(urgency, phaseOf(&b))),
		a.CreationTimestamp.Compare(b.CreationTimestamp.Time),
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Name, b.Name),
	)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

func newRunNowCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:        "run-now NAME",
		SuggestFor: []string{"run", "trigger", "start"},
		Short:      "Create a schedule's next work items now",
		Long: `Create the work items for a schedule's next due time now, for example to check the template or to start the work
early. The items keep their scheduled due time, and the schedule does not create them again. This also works on
a suspended schedule.

For a schedule with spec.digest, this command only shows the digest, as "schedule preview" does. The operator
creates each digest at its due time, so that the list is current.`,
		Example: `  # Create the next items ahead of schedule
  kubectl workitem schedule run-now access-review`,
		Args:              cmdutil.RequireOneName(v1alpha1.KindWorkItemSchedule),
		ValidArgsFunction: cmdutil.CompleteNames(f, v1alpha1.KindWorkItemSchedule, 1),
	}
	output := printers.AddObjectOutput(cmd, nil)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s := &v1alpha1.WorkItemSchedule{}
		c, err := resource.Get(cmd.Context(), f, v1alpha1.KindWorkItemSchedule, args, s)
		if err != nil {
			return err
		}
		if s.Spec.Digest != nil {
			defer f.Notef("nothing was created or sent, because the operator creates each digest at its due time")
			if output.Format() != "" {
				return nil // Scripts expect only the created items.
			}
			return printDigest(cmd.Context(), f, c, s)
		}
		return createNextItems(cmd.Context(), f, c, s, output)
	}
	return cmd
}

// createNextItems creates and prints the items of a schedule's next due time.
func createNextItems(
	ctx context.Context, f *cmdutil.Factory, c client.Client, s *v1alpha1.WorkItemSchedule, output *printers.ObjectOutput,
) error {
	due, err := recurrence.UpcomingDueTime(s, f.Clock.Now())
	if err != nil {
		return fmt.Errorf("schedule %s cannot create items: %w", s.Name, err)
	}
	if due.IsZero() {
		return fmt.Errorf("schedule %s has no more due times; to continue it, shorten spec.recurrence.exclude", s.Name)
	}
	labelOf := func(name string) string {
		var item v1alpha1.WorkItem
		// The error is ignored, because the user may be allowed only to create items.
		_ = c.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, &item)
		return item.Labels[v1alpha1.LabelSchedule]
	}
	var errs []error
	for _, entry := range recurrence.Entries(s) {
		item := recurrence.NewItem(s, entry, due)
		item.Name = recurrence.NewItemNames(s.Name, entry.Name, due).Choose(labelOf)
		operation, err := createIfMissing(ctx, c, item)
		if err == nil {
			err = output.Print(f, operation, item)
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}
		if state := deadline.Wanted(item); state != v1alpha1.StateActive {
			f.Notef("%[1]s already exists and is %[2]s; to use it again, run: kubectl workitem -n %[3]s reopen %[1]s",
				item.Name, state, item.Namespace)
		}
	}
	if len(errs) == 0 {
		f.Notef("due %s", printers.Timestamp(&metav1.Time{Time: due}))
	}
	return utilerrors.NewAggregate(errs)
}

// createIfMissing creates an item, or reads the existing one into it.
func createIfMissing(ctx context.Context, c client.Client, item *v1alpha1.WorkItem) (operation string, err error) {
	err = c.Create(ctx, item)
	if apierrors.IsAlreadyExists(err) {
		return "unchanged", c.Get(ctx, client.ObjectKeyFromObject(item), item)
	}
	return "created", err
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
)

// NewCommand returns the "source" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	return cmdutil.NewGroup("source", "List sources", newListCommand(f))
}

func newListCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls", "get"},
		Short:   "List sources and their state",
		Long: `List the cluster's WorkItemSources, which create work items from dates in other objects.

OBJECTS counts the selected objects, UNDATED those without a date, and FAILED those whose item could not be created
or updated. OPEN counts the items that are neither completed nor cancelled.

STATE shows Ready, Suspended or the reason for a problem. Use -o wide to see the full message.`,
		Example: `  # List the sources with their status messages
  kubectl workitem source list -o wide`,
		Args: cobra.NoArgs,
	}
	l := resource.NewClusterListing(f, cmd, newSourceTable(f))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		sources := &v1alpha1.WorkItemSourceList{}
		return l.Print(cmd.Context(), sources, func() {
			slices.SortFunc(sources.Items, func(a, b v1alpha1.WorkItemSource) int { return cmp.Compare(a.Name, b.Name) })
		})
	}
	return cmd
}

func newSourceTable(f *cmdutil.Factory) *printers.Table {
	return &printers.Table{
		Columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Resource"},
			{Name: "Objects"},
			{Name: "Undated"},
			{Name: "Failed"},
			{Name: "Open"},
			{Name: "State"},
			{Name: "Age"},
			{Name: "Message", Priority: 1},
		},
		Droppable: []string{"Age", "Undated", "Objects", "Resource"},
		Cells: printers.CellsOf(func(s *v1alpha1.WorkItemSource) []any {
			state, message := describeState(s)
			watched := schema.GroupResource{Group: s.Spec.Resource.Group, Resource: s.Spec.Resource.Resource}.String()
			if s.Spec.Prometheus != nil {
				watched = "Prometheus"
			}
			return []any{
				s.Name, watched, fmt.Sprint(s.Status.Objects), fmt.Sprint(s.Status.Undated), fmt.Sprint(s.Status.Failed),
				fmt.Sprint(s.Status.OpenItems), state, printers.Age(s.CreationTimestamp, f.Clock.Now()), message,
			}
		}),
	}
}

func describeState(s *v1alpha1.WorkItemSource) (state, message string) {
	state, message = printers.DescribeReadiness(s, s.Status.Conditions, s.Spec.Suspend)
	if state != v1alpha1.ConditionReady {
		return state, message
	}
	for _, kind := range []string{v1alpha1.ConditionDegraded, v1alpha1.ConditionSeriesMissing} {
		problem := meta.FindStatusCondition(s.Status.Conditions, kind)
		if problem == nil {
			continue
		}
		isInFailedColumn := problem.Reason == v1alpha1.ConditionObjectsFailed || problem.Reason == v1alpha1.ConditionLimitReached
		if !isInFailedColumn {
			return problem.Reason, problem.Message
		}
	}
	return state, message
}

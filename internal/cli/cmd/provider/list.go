// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
)

func newListCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls", "get"},
		Short:   "List notification providers and their state",
		Long: `List notification providers and their state.

STATE shows Ready, Suspended or the reason for a problem. Use -o wide to see the full message. SHARED shows
whether the provider has spec.sharedWith; use -A to find the providers of other namespaces.`,
		Example: `  # List the providers in all namespaces with their status messages
  kubectl workitem provider list -A -o wide`,
		Args: cobra.NoArgs,
	}
	l := resource.NewListing(f, cmd, newProviderTable(f))
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		providers := &v1alpha1.NotificationProviderList{}
		return l.Print(cmd.Context(), providers, func() {
			slices.SortFunc(providers.Items, func(a, b v1alpha1.NotificationProvider) int {
				return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
			})
		})
	}
	return cmd
}

func newProviderTable(f *cmdutil.Factory) *printers.Table {
	return &printers.Table{
		Columns: []metav1.TableColumnDefinition{
			{Name: "Name"},
			{Name: "Type"},
			{Name: "State"},
			{Name: "Guarantee"},
			{Name: "Shared"},
			{Name: "Age"},
			{Name: "Message", Priority: 1},
		},
		Droppable: []string{"Age", "Guarantee", "Shared"},
		Cells: printers.CellsOf(func(p *v1alpha1.NotificationProvider) []any {
			state, message := printers.DescribeReadiness(p, p.Status.Conditions, p.Spec.Suspend)
			return []any{
				p.Name, string(p.Spec.Type), state, printers.OrNone(p.Status.Guarantee), strconv.FormatBool(p.Spec.SharedWith != nil),
				printers.Age(p.CreationTimestamp, f.Clock.Now()), message,
			}
		}),
	}
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
)

// newSuspendCommand configures cmd to set or remove spec.suspend.
func newSuspendCommand(f *cmdutil.Factory, cmd *cobra.Command, suspend bool) *cobra.Command {
	cmd.Args, cmd.ValidArgsFunction = cmdutil.RequireNames(v1alpha1.KindWorkItemSchedule), cmdutil.CompleteNames(f, v1alpha1.KindWorkItemSchedule, 0)
	output := printers.AddObjectOutput(cmd, nil)
	// Resuming removes the field instead of setting it to false, so that the next apply of a manifest leaves it alone.
	patch, operation := `{"spec":{"suspend":null}}`, "resumed"
	if suspend {
		patch, operation = `{"spec":{"suspend":true}}`, "suspended"
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if _, err := output.Printer(f, ""); err != nil {
			return err
		}
		c, namespace, err := f.ClientAndNamespace()
		if err != nil {
			return err
		}
		return output.ForEach(f, v1alpha1.KindWorkItemSchedule, args, func(name string) (runtime.Object, string, error) {
			s := &v1alpha1.WorkItemSchedule{}
			if err := c.Get(cmd.Context(), client.ObjectKey{Namespace: namespace, Name: name}, s); err != nil {
				return nil, "", err
			}
			if s.Spec.Suspend == suspend {
				return s, "unchanged", nil
			}
			return s, operation, c.Patch(cmd.Context(), s, client.RawPatch(types.MergePatchType, []byte(patch)))
		})
	}
	return cmd
}

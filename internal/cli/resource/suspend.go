// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// Suspendable describes a kind that has spec.suspend.
type Suspendable struct {
	Kind string
	// New returns an empty object and a pointer to its spec.suspend.
	New func() (client.Object, *bool)
}

// NewSuspendCommand configures cmd to set or remove spec.suspend.
func NewSuspendCommand(f *cmdutil.Factory, target Suspendable, suspend bool, cmd *cobra.Command) *cobra.Command {
	cmd.Args = cmdutil.RequireNames(target.Kind)
	cmd.ValidArgsFunction = cmdutil.CompleteNames(f, target.Kind, 0)
	output := printers.AddObjectOutput(cmd, nil)
	s := suspension{Suspendable: target, factory: f, dryRun: cmdutil.AddDryRunFlag(cmd), suspend: suspend}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, namespace, err := f.ClientAndNamespace()
		if err != nil {
			return err
		}
		return output.ForEach(f, target.Kind, args, func(name string) (client.Object, string, error) {
			obj, operation, err := s.apply(cmd.Context(), s.dryRun.WrapClient(c), apiutil.ProviderKey(namespace, name))
			return obj, s.dryRun.FormatOperation(operation), err
		})
	}
	return cmd
}

// suspension is one run of a suspend or resume command.
type suspension struct {
	Suspendable
	factory *cmdutil.Factory
	dryRun  *cmdutil.DryRun
	suspend bool
}

// apply suspends or resumes one object, and returns it with the operation to print.
func (s suspension) apply(ctx context.Context, c client.Client, key client.ObjectKey) (client.Object, string, error) {
	obj, field := s.New()
	if err := c.Get(ctx, key, obj); err != nil {
		return nil, "", err
	}
	owners := snapshot.ListOwners(obj, "spec", "suspend")
	operation := "suspended"
	patch := `{"spec":{"suspend":true}}`
	if !s.suspend {
		// Resuming removes the field instead of setting it to false, so that the next apply of a manifest leaves it alone.
		operation = "resumed"
		patch = `{"spec":{"suspend":null}}`
	}
	if *field == s.suspend {
		operation = "unchanged"
	}

	var err error
	switch {
	case s.dryRun.IsClient():
		*field = s.suspend
	case *field != s.suspend:
		err = c.Patch(ctx, obj, client.RawPatch(types.MergePatchType, []byte(patch)))
	case s.suspend && slices.ContainsFunc(owners, isRevertedByFlux):
		// The object is already suspended, but by a command such as "kubectl patch", which Flux would revert.
		err = s.shareOwnership(ctx, c, obj)
	}
	if err != nil {
		return obj, operation, err
	}
	if i := slices.IndexFunc(owners, snapshot.IsManifestManager); i >= 0 {
		fmt.Fprintf(s.factory.MessageWriter(), "Warning: %s gets spec.suspend from a manifest (field manager %s), which overrides "+
			"this command when it is applied; change or remove the field there\n", key.Name, owners[i])
	}
	return obj, operation, nil
}

// isRevertedByFlux reports whether Flux takes over the fields of a manager, and then removes those that are not in Git.
func isRevertedByFlux(manager string) bool {
	return strings.HasPrefix(manager, "kubectl") || manager == "before-first-apply"
}

// shareOwnership makes the plugin an owner of a spec.suspend that is already true. Only server-side apply records the
// owner of a value that does not change.
func (s suspension) shareOwnership(ctx context.Context, c client.Client, obj client.Object) error {
	patch := fmt.Appendf(nil, `{"apiVersion":%q,"kind":%q,"metadata":{"name":%q,"uid":%q},"spec":{"suspend":true}}`,
		v1alpha1.GroupVersion, s.Kind, obj.GetName(), obj.GetUID())
	return c.Patch(ctx, obj, client.RawPatch(types.ApplyPatchType, patch), client.ForceOwnership)
}

// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/server/board"
)

// NewCommand returns the "board" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	var all bool
	var selector string
	var port uint16
	cmd := &cobra.Command{
		Use:        "board",
		SuggestFor: []string{"dashboard", "ui", "serve", "proxy", "web"},
		Short:      "Serve a read-only web dashboard of work items",
		Long: `Serve a read-only web dashboard of overdue and upcoming work, including the work that schedules will create.
You can search, filter and sort the items, and see how many are due in each month. The page for
each item shows its description, history and notifications.

The command prints the URL of the board and runs until you interrupt it. It reads the cluster with your
credentials and updates the page automatically.

The board listens on 127.0.0.1 only. Its URL contains a random token, so other users of this machine cannot open
it. To give a whole team a board with single sign-on, deploy "team-board".`,
		Example: `  # Serve the board for the current namespace
  kubectl workitem board

  # Show one team's items from all namespaces on a fixed port
  kubectl workitem board -A -l team=sre --port 8001`,
		Args: cobra.NoArgs,
	}
	cmd.Flags().BoolVarP(&all, "all-namespaces", "A", false, "show work items from all namespaces")
	cmd.Flags().StringVarP(&selector, "selector", "l", "", "filter by label `selector`, such as team=sre")
	cmd.Flags().Uint16Var(&port, "port", 0, "local `port` to listen on; 0 picks a free port")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		labelSelector, err := labels.Parse(selector)
		if err != nil {
			return cmdutil.UsageErrorf("invalid label selector: %w", err)
		}
		c, namespace, err := f.ClientAndNamespace()
		if err != nil {
			return err
		}
		o := board.LocalOptions{
			Options:  newOptions(f, c),
			Selector: labelSelector,
			Port:     port,
			Out:      f.Out,
			Messages: f.MessageWriter(),
		}
		if all {
			o.Namespace = metav1.NamespaceAll
			o.Scope = "All namespaces"
		} else {
			if err := checkNamespace(cmd.Context(), f, c, namespace); err != nil {
				return err
			}
			o.Namespace = namespace
			o.Scope = "Namespace " + namespace
		}
		if o.APIServer.Context != "" {
			o.Scope += ", context " + o.APIServer.Context // Distinguishes the boards of several clusters.
		}
		if selector != "" {
			o.Scope += ", " + selector
		}
		return board.ServeLocal(cmd.Context(), o)
	}
	return cmd
}

// newOptions returns the options that both boards have.
func newOptions(f *cmdutil.Factory, c client.WithWatch) board.Options {
	return board.Options{Client: c, Clock: f.Clock, APIServer: f.APIServer(), Warn: f.Warn}
}

// checkNamespace returns an error if the namespace does not exist. A misspelled one would otherwise look like one with nothing
// overdue. Users who cannot read namespaces are assumed to know the name of theirs.
func checkNamespace(ctx context.Context, f *cmdutil.Factory, c client.Reader, namespace string) error {
	err := c.Get(ctx, client.ObjectKey{Name: namespace}, &corev1.Namespace{})
	if apierrors.IsNotFound(err) {
		return err
	}
	if !apierrors.IsForbidden(err) {
		f.Warn("could not check that the namespace exists", err)
	}
	return nil
}

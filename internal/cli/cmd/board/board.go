// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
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
You can search, filter and sort the items, and see how many are due in each of the next 12 months. The page for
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
		b := &server{Factory: f, client: c, scope: "Namespace " + namespace, token: rand.Text(), itemPages: map[client.ObjectKey]*itemPage{}}
		if !all {
			// A misspelled namespace would otherwise look like one with nothing overdue. Users who cannot read
			// namespaces are assumed to know the name of theirs.
			if err := c.Get(cmd.Context(), client.ObjectKey{Name: namespace}, &corev1.Namespace{}); apierrors.IsNotFound(err) {
				return err
			} else if !apierrors.IsForbidden(err) {
				f.Warn("could not check that the namespace exists", err)
			}
		} else {
			b.allNamespaces, b.scope, namespace = true, "All namespaces", metav1.NamespaceAll
		}
		if context := f.APIServer().Context; context != "" {
			b.scope += ", context " + context // Distinguishes the boards of several clusters.
		}
		if selector != "" {
			b.scope += ", " + selector
		}
		if err := b.startMirrors(cmd.Context(), &client.ListOptions{Namespace: namespace, LabelSelector: labelSelector}); err != nil {
			return err
		}
		b.startOutboxMirror(cmd.Context(), namespace)
		return b.serve(cmd.Context(), port)
	}
	return cmd
}

// startMirrors starts caching the items and the schedules. Only failing to list the items
// is an error.
func (b *server) startMirrors(ctx context.Context, options *client.ListOptions) error {
	items := &lister.ListWatcher{Client: b.client, List: &v1alpha1.WorkItemList{}, Options: options}
	b.items = resource.NewMirror(items, &v1alpha1.WorkItem{}, b.Clock, func(item *v1alpha1.WorkItem) {
		item.Status.History = nil // An item's page reads the whole item.
	})
	b.selector = options.LabelSelector
	schedules := &lister.ListWatcher{
		Client: b.client, List: &v1alpha1.WorkItemScheduleList{}, Options: &client.ListOptions{Namespace: options.Namespace},
	}
	b.schedules = resource.NewMirror(schedules, &v1alpha1.WorkItemSchedule{}, b.Clock, func(*v1alpha1.WorkItemSchedule) {})
	if err := b.items.Start(ctx); err != nil {
		return err
	}
	_ = b.schedules.Start(ctx) // The page reports the error for as long as it lasts.
	return ctx.Err()
}

// startOutboxMirror starts caching the unfinished outboxes.
func (b *server) startOutboxMirror(ctx context.Context, namespace string) {
	outboxes := &lister.ListWatcher{
		Client:  lister.SelectorFallbackClient{WithWatch: b.client},
		List:    &v1alpha1.NotificationOutboxList{},
		Options: &client.ListOptions{Namespace: namespace, FieldSelector: inspect.UnfinishedOutboxes},
	}
	b.outboxes = resource.NewMirror(outboxes, &v1alpha1.NotificationOutbox{}, b.Clock, func(ob *v1alpha1.NotificationOutbox) {
		ob.Spec.Payload = v1alpha1.Payload{Format: ob.Spec.Payload.Format}
	})
	b.Warn(inspect.IncompleteStatusWarning, b.outboxes.Start(ctx))
}

// serve serves the board on the loopback interface until ctx is done.
func (b *server) serve(ctx context.Context, port uint16) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp4", net.JoinHostPort("127.0.0.1", strconv.Itoa(int(port))))
	if err != nil {
		return fmt.Errorf("starting the board server: %w", err)
	}
	httpServer := &http.Server{Handler: b, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: time.Minute}
	context.AfterFunc(ctx, func() { _ = httpServer.Close() })
	fmt.Fprintln(b.MessageWriter(), "Serving the board at this URL. Press Ctrl-C to stop.")
	fmt.Fprintf(b.Out, "http://%s/%s/\n", listener.Addr(), b.token)
	if err := httpServer.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serving the board: %w", err)
	}
	return ctx.Err()
}

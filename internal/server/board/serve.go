// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// TeamOptions configures the team board.
type TeamOptions struct {
	Options
	// Address is the address to listen on.
	Address string
	// Metrics serves the metrics on another port. It may be nil.
	Metrics metricsserver.Server
	// ClusterName is shown on the pages. It may be empty.
	ClusterName string
	// AcknowledgeFor is how long an acknowledgement lasts. Zero selects 24 hours.
	AcknowledgeFor time.Duration
	// Sessions signs users in.
	Sessions *signin.Server
	// SessionKey is the secret that all replicas share.
	SessionKey []byte
	// Reviewer checks the permissions of users.
	Reviewer *auth.Reviewer
	Log      logr.Logger
}

// ServeTeam serves the team board until ctx is done. It responds to probes at once, and to users when it has cached the items of
// all namespaces.
func ServeTeam(ctx context.Context, o TeamOptions) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", o.Address)
	if err != nil {
		return fmt.Errorf("starting the board server: %w", err)
	}
	t := newTeamBoard(o)
	group, ctx := errgroup.WithContext(ctx)
	probes := &health{loaded: make(chan struct{}), stopping: ctx.Done()}
	handler := probes.wrap(measureRequests(o.Clock, o.Sessions.Protect(t.serveUser)))

	group.Go(func() error { return answers.Serve(ctx, listener, handler) })
	group.Go(func() error {
		if err := t.startMirrors(logr.NewContext(ctx, o.Log), &client.ListOptions{LabelSelector: labels.Everything()}); err != nil {
			return err
		}
		if err := o.Sessions.LoadSignOuts(ctx); err != nil {
			return err
		}
		close(probes.loaded)
		o.Log.Info("Serving the board", "address", listener.Addr().String())
		if o.Metrics == nil {
			return nil
		}
		// The metrics start last, so that a replica that never loads its items counts as absent.
		return t.serveMetrics(ctx, o.Metrics)
	})
	return group.Wait()
}

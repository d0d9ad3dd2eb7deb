// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/kube/auth"
	"github.com/workitem-operator/workitem-operator/internal/server/answers"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// TeamOptions configures the team board.
type TeamOptions struct {
	Options
	// Address is the address to listen on.
	Address string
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

// ServeTeam loads the items of all namespaces into a cache, and then serves the team board until ctx is done.
func ServeTeam(ctx context.Context, o TeamOptions) error {
	t := newTeamBoard(o)
	if err := t.startMirrors(ctx, &client.ListOptions{LabelSelector: labels.Everything()}); err != nil {
		return err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", o.Address)
	if err != nil {
		return fmt.Errorf("starting the board server: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.Handle("/", o.Sessions.Protect(t.serveUser))
	o.Log.Info("Serving the board", "address", listener.Addr().String())
	return answers.Serve(ctx, listener, mux)
}
